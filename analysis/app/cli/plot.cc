// SPDX-License-Identifier: GPL-2.0-only
// etcdlab plot: draws a sweep's results for print.
#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/output/figure.h"
#include "analysis/output/text.h"
#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-verdict.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/store.h"
#include "analysis/study/sweep/stored-sweep.h"
#include "analysis/study/sweep/sweep-plot.h"
#include "model/base/errors.h"

#include <iostream>
#include <memory>
#include <unistd.h>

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
    std::string ratioTo;
    std::string differenceFrom;
    std::string log;
    bool json = false;
};

std::pair<std::string, std::string>
ColumnAndValue(const std::string& option, const std::string& text)
{
    const auto equals = text.find('=');
    if (equals == std::string::npos)
    {
        throw InputError(option + " " + text, "expected COLUMN=VALUE, as in leader=e2");
    }
    return {text.substr(0, equals), text.substr(equals + 1)};
}

output::PlotChoice
ChoiceOf(const PlotOptions& options)
{
    auto choice = options.choice;
    for (const auto& each : options.only)
    {
        choice.only.push_back(ColumnAndValue("--only", each));
    }
    if (const bool isRatio = !options.ratioTo.empty(); isRatio || !options.differenceFrom.empty())
    {
        const auto [column, value] =
            isRatio ? ColumnAndValue("--ratio-to", options.ratioTo)
                    : ColumnAndValue("--difference-from", options.differenceFrom);
        choice.baseline = {column, value, isRatio};
    }
    choice.logX = options.log.find('x') != std::string::npos;
    choice.logY = options.log.find('y') != std::string::npos;
    return choice;
}

void
Plot(const PlotOptions& options)
{
    const auto choice = ChoiceOf(options);
    const auto sweep = study::WithColumnsFor(
        study::InWrittenOrder(study::ReadReportedSweep(options.sweep)), choice);
    std::vector<std::string> warnings;
    const auto warn = [&warnings](const std::string& text) {
        if (!text.empty())
        {
            PrintWarning(warnings.emplace_back(text));
        }
    };
    warn(report::UnfinishedCaveat(sweep)); // also if there is nothing to draw
    const auto shown = study::SelectPoints(sweep, choice);
    std::ranges::for_each(report::FailureCaveats(shown), warn);
    const auto database = study::OpenSweep(options.sweep);
    const auto figure = study::MakePlot(sweep, choice, [&](std::size_t point, const auto& take) {
        study::ReadKeptRequests(database, point, take);
    });
    std::ranges::for_each(figure.warnings, warn);
    auto columns = figure.choice.metrics;
    columns.push_back(figure.choice.x);
    const auto ofRuns = report::WarningsOfRuns(shown, columns);
    for (const auto& [code, message] : ofRuns)
    {
        PrintWarning(fmt::format("{} [{}]", message, code));
    }
    if (options.json)
    {
        PrintJson({{"rows", output::PlotTable(figure)},
                   {"warnings", report::SweepWarningsJson(warnings, ofRuns)}});
        return;
    }
    const auto stem =
        fs::path(options.out.empty() ? options.sweep : options.out).replace_extension();
    const auto drawn = output::DrawPlot(figure, stem);
    std::cerr << drawn.warnings;
    if (const auto verdict =
            choice.baseline ? report::SweepVerdict(
                                  shown, study::FindParameter(shown, choice.baseline->parameter))
                            : std::nullopt)
    {
        Print({.headline = *verdict,
               .parts = {output::TextPart(
                   fmt::format("That verdict covers all primary metrics. The figure and the lines "
                               "below cover only {}; --y chooses another metric.",
                               SpokenList(figure.choice.metrics)))}});
    }
    else if (choice.metrics.empty() && figure.choice.metrics.size() == 1 &&
             shown.metrics.size() > 1)
    {
        auto others = shown.metrics;
        std::erase(others, figure.choice.metrics.front());
        Print({.parts = {
                   output::TextPart(fmt::format("The figure shows only {}. --y can also show {}.",
                                                figure.choice.metrics.front(),
                                                SpokenList(others)))}});
    }
    std::cout << output::Wrapped(figure.summary, StyleOf(STDOUT_FILENO).width)
              << (figure.summary.empty() ? "" : "\n\n") << drawn.files;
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
                     {"", "etcdlab plot results/leader-or-proxy.db --panels leader"},
                     {"How many times as long a write takes without the proxy",
                      "etcdlab plot results/leader-or-proxy.db --ratio-to 'route=leader proxy'"}},
                    "Each combination of the other parameters is a line, and error bars are 95 % "
                    "confidence intervals over the replications. It writes a PDF and an SVG, the "
                    "data as CSV, and the gnuplot script."});
    auto& choice = options->choice;
    command->add_option("sweep", options->sweep, "The results of a sweep")
        ->type_name("FILE")
        ->required();
    AddOutputOption(*command,
                    "-o,--out",
                    options->out,
                    "The figure's path without an extension [that of the sweep]",
                    "FILE");
    AddForceOption(*command);
    auto* x = command
                  ->add_option("--x",
                               choice.x,
                               "The parameter or metric on the x axis [the numeric parameter with "
                               "the most values]")
                  ->type_name("COLUMN");
    auto* y =
        command
            ->add_option(
                "--y",
                choice.metrics,
                "Columns or names from `etcdlab list metrics`, with a panel for each [the first]")
            ->type_name("COLUMN...");
    command
        ->add_option("--along",
                     choice.along,
                     "If x is a metric, the parameter that each line follows [as for --x]")
        ->type_name("COLUMN")
        ->needs(x);
    auto* ratio =
        command
            ->add_option("--ratio-to",
                         options->ratioTo,
                         "Divide the results of the parameter's other values by those of this one")
            ->type_name("COLUMN=VALUE");
    auto* difference =
        command
            ->add_option("--difference-from",
                         options->differenceFrom,
                         "Subtract the results of this value from those of the parameter's others")
            ->type_name("COLUMN=VALUE")
            ->excludes(ratio);
    command
        ->add_option(
            "--cdf",
            choice.cdf,
            "Draw the distribution of a metric over the runs, or that of the requests' latency")
        ->type_name("METRIC|latency")
        ->excludes(x)
        ->excludes(y)
        ->excludes(ratio)
        ->excludes(difference);
    command
        ->add_option("--panels",
                     choice.panels,
                     "Draw a panel for each combination of these columns [automatic]")
        ->type_name("COLUMN,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    command->add_flag("--own-scales", choice.ownScales, "Give each panel its own scale");
    AddRepeatable(*command, "--only", options->only, "Draw only the points with these values")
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
    command->add_flag(
        "--json", options->json, "Print the figure's data as JSON instead of drawing it");
    command->callback([options] { Plot(*options); });
}

} // namespace etcdlab::app
