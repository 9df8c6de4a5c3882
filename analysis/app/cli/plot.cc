// SPDX-License-Identifier: GPL-2.0-only
// etcdlab plot: draws a sweep's results for print.
#include "analysis/app/cli/commands.h"
#include "analysis/output/figure.h"
#include "analysis/study/sweep/store.h"
#include "analysis/study/sweep/sweep-plot.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

namespace fs = std::filesystem;

struct PlotOptions
{
    std::string sweep;
    std::string out; //!< without ending; empty: beside the sweep
    output::PlotChoice choice = {.width = 0};
    std::vector<std::string> only;
    std::string log;
};

void
Plot(PlotOptions& options)
{
    for (const auto& each : options.only)
    {
        const auto equals = each.find('=');
        if (equals == std::string::npos)
        {
            throw InputError("--only " + each, "expected COLUMN=VALUE, as in leader=e2");
        }
        options.choice.only.emplace_back(each.substr(0, equals), each.substr(equals + 1));
    }
    options.choice.logX = options.log.find('x') != std::string::npos;
    options.choice.logY = options.log.find('y') != std::string::npos;
    const auto figure = study::MakePlot(study::ReadReportedSweep(options.sweep), options.choice);

    const auto stem = options.out.empty() ? fs::path(options.sweep).replace_extension()
                                          : fs::path(options.out).replace_extension();
    TryPlace(stem.string() + ".pdf", MissingDirectories::MADE);
    const auto drawn = output::DrawPlot(figure, stem);
    std::cerr << drawn.warnings;
    std::cout << drawn.files;
}

} // namespace

void
AddPlotCommand(CLI::App& app)
{
    auto options = std::make_shared<PlotOptions>();
    auto* command = app.add_subcommand("plot", "A figure for print of a sweep's results");
    auto& choice = options->choice;
    command->add_option("sweep", options->sweep, "file of the sweep")->required();
    command->add_option(
        "-o,--out", options->out, "the figure, without ending [beside the sweep's file]");
    command->add_option("--x", choice.x, "column along the axis [the number with the most values]");
    command->add_option("--y", choice.metrics, "metrics, a panel for each [the first]");
    command
        ->add_option(
            "--panels", choice.panels, "columns with a panel for each choice of values [chosen]")
        ->delimiter(',')
        ->allow_extra_args(false);
    command->add_flag(
        "--own-scales", choice.ownScales, "each panel has the scale of its own points");
    command->add_option("--only", options->only, "points with this value alone: COLUMN=VALUE")
        ->type_name("COLUMN=VALUE")
        ->take_all()
        ->expected(1);
    command->add_option("--log", options->log, "axes with a logarithmic scale: x, y or xy")
        ->check(CLI::IsMember({"x", "y", "xy"}));
    command->add_option("--x-label", choice.xLabel, "text at the axis [from the column's name]");
    command->add_option("--y-label", choice.yLabel, "text at the axis [from the metric's name]");
    command
        ->add_option(
            "--width", choice.width, "mm [85, a journal's column; 175 for over three panels]")
        ->check(CLI::Range(40, 1000));
    command->add_option("--height", choice.height, "mm [by the number of panels]")
        ->check(CLI::Range(30, 1000));
    command->footer("The other parameters make the lines. Bars are 95 % intervals over "
                    "replications.\nWrites a PDF and an SVG with their fonts, the data as CSV, and "
                    "gnuplot's script.\n\n"
                    "  etcdlab sweep leader-or-proxy\n"
                    "  etcdlab plot results/leader-or-proxy.db --panels leader");
    command->callback([options] { Plot(*options); });
}

} // namespace etcdlab::app
