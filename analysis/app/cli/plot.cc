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
    auto* command =
        AddCommand(app,
                   {"plot",
                    "Draw a sweep's results as a figure for print",
                    {{"", "etcdlab sweep leader-or-proxy"},
                     {"", "etcdlab plot results/leader-or-proxy.db --panels leader"}},
                    "Each combination of the other parameters is a line, and error bars are 95 % "
                    "confidence intervals over the replications. It writes a PDF and an SVG, the "
                    "data as CSV, and the gnuplot script."});
    auto& choice = options->choice;
    command->add_option("sweep", options->sweep, "The results of a sweep")
        ->type_name("FILE")
        ->required();
    command
        ->add_option(
            "-o,--out", options->out, "The figure's path without an extension [that of the sweep]")
        ->type_name("FILE");
    command
        ->add_option(
            "--x", choice.x, "The column on the x axis [the numeric one with the most values]")
        ->type_name("COLUMN");
    command->add_option("--y", choice.metrics, "The metrics, with a panel for each [the first]")
        ->type_name("COLUMN...");
    command
        ->add_option("--panels",
                     choice.panels,
                     "Draw a panel for each combination of these columns [automatic]")
        ->type_name("COLUMN,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    command->add_flag("--own-scales", choice.ownScales, "Give each panel its own scale");
    AddRepeatable(*command, "--only", options->only, "Draw only the points with this value")
        ->type_name("COLUMN=VALUE");
    Choices(command->add_option("--log", options->log, "The axes with a logarithmic scale"),
            {"x", "y", "xy"});
    command->add_option(
        "--x-label", choice.xLabel, "The label of the x axis [from the column's name]");
    command->add_option(
        "--y-label", choice.yLabel, "The label of the y axis [from the metric's name]");
    command
        ->add_option("--width",
                     choice.width,
                     "Width in mm [85, a journal's column; 175 for more than three panels]")
        ->check(CLI::Range(40, 1000));
    command->add_option("--height", choice.height, "Height in mm [depends on the number of panels]")
        ->check(CLI::Range(30, 1000));
    command->callback([options] { Plot(*options); });
}

} // namespace etcdlab::app
