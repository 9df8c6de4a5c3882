// SPDX-License-Identifier: GPL-2.0-only
// etcdlab plot: draws the results of a sweep or of runs for print.
#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/output/figure.h"
#include "analysis/output/text.h"
#include "analysis/report/run/run-plots.h"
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
    std::vector<std::string> results;
    std::string out; //!< without ending; empty: beside the results
    std::optional<std::string> title;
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

/// A figure, and what is printed before its files.
struct ExplainedFigure
{
    output::SweepPlot figure;
    output::Document text = {};
    nlohmann::ordered_json warnings = nlohmann::ordered_json::array();
};

output::Document
TextOfFigure(const study::ReportedSweep& shown,
             const output::PlotChoice& asked,
             const output::SweepPlot& figure,
             const std::optional<study::SweepComparison>& comparison)
{
    if (comparison && !comparison->variants.empty())
    {
        if (comparison->free.empty())
        {
            return {.headline = report::SweepHeadline(shown)};
        }
        return {.headline = report::SweepVerdict(*comparison),
                .parts = report::VerdictTables(*comparison)};
    }
    const auto& drawn = figure.choice.metrics;
    if (!asked.metrics.empty() || drawn.size() != 1 || shown.metrics.size() < 2)
    {
        return {};
    }
    auto others = shown.metrics;
    std::erase(others, drawn.front());
    return {
        .parts = {output::TextPart(fmt::format("The figure shows only {}. --y can also show {}.",
                                               drawn.front(),
                                               SpokenList(others)))}};
}

ExplainedFigure
PlotOfSweep(const study::ReportedSweep& stored,
            const output::PlotChoice& choice,
            const study::KeptRequests& requests)
{
    const auto sweep = study::WithColumnsFor(study::InWrittenOrder(stored), choice);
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
    const auto comparison =
        choice.baseline ? std::optional(study::ComparisonOfPlot(shown, choice)) : std::nullopt;
    auto figure = study::MakePlot(sweep, choice, requests, comparison ? &*comparison : nullptr);
    if (comparison && !(figure.choice.cdf.empty() && figure.choice.heatMap.empty()))
    {
        figure.title = report::VerdictTitle(*comparison);
    }
    std::ranges::for_each(figure.warnings, warn);
    auto columns = figure.choice.metrics;
    columns.push_back(figure.choice.x);
    const auto ofRuns = report::WarningsOfRuns(shown, columns);
    for (const auto& [code, message] : ofRuns)
    {
        PrintWarning(fmt::format("{} [{}]", message, code));
    }
    return {figure,
            TextOfFigure(shown, choice, figure, comparison),
            report::SweepWarningsJson(warnings, ofRuns)};
}

ExplainedFigure
PlotOfRuns(const std::vector<std::string>& results, const output::PlotChoice& choice)
{
    std::vector<report::ReportedRun> runs;
    std::ranges::transform(results, std::back_inserter(runs), report::ReadReportedRun);
    runs = report::JoinReplications(runs);
    const bool isOfPoints = choice.baseline || !choice.cdf.empty() || !choice.heatMap.empty();
    if (choice.x == report::TIME_AXIS && (isOfPoints || !choice.only.empty()))
    {
        throw InputError("--x time",
                         "shows each run by itself, so it cannot compare or select them");
    }
    if (choice.x == report::TIME_AXIS || (runs.size() == 1 && choice.x.empty() && !isOfPoints))
    {
        return {report::PlotOverTime(runs, choice)};
    }
    return PlotOfSweep(report::SweepOfRuns(runs), choice, [&runs](auto point, const auto& take) {
        take(runs[point].requests);
    });
}

ExplainedFigure
PlotOfResults(const PlotOptions& options)
{
    const auto choice = ChoiceOf(options);
    const auto& first = options.results.front();
    if (options.results.size() > 1 || fs::is_directory(first))
    {
        return PlotOfRuns(options.results, choice);
    }
    const auto database = study::OpenSweep(first);
    return PlotOfSweep(study::ReadReportedSweep(first), choice, [&](auto point, const auto& take) {
        study::ReadKeptRequests(database, point, take);
    });
}

fs::path
StemOfFigure(const PlotOptions& options)
{
    fs::path first = options.results.front();
    if (!options.out.empty() || !fs::is_directory(first))
    {
        return (options.out.empty() ? first : fs::path(options.out)).replace_extension();
    }
    return options.results.size() == 1 ? first / "figure"
                                       : (first / "../comparison").lexically_normal();
}

void
Plot(const PlotOptions& options)
{
    auto [figure, text, warnings] = PlotOfResults(options);
    figure.title = options.title.value_or(figure.title);
    if (options.json)
    {
        PrintJson({{"rows", output::PlotTable(figure)}, {"warnings", warnings}});
        return;
    }
    const auto drawn = output::DrawPlot(figure, StemOfFigure(options));
    std::cerr << drawn.warnings;
    if (!text.parts.empty() || !text.headline.sentence.empty())
    {
        Print(text);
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
                    "Draw results as a figure for print",
                    {{"", "etcdlab sweep leader-or-proxy"},
                     {"", "etcdlab plot results/leader-or-proxy.db --panels leader"},
                     {"How many times as long a write takes without the proxy",
                      "etcdlab plot results/leader-or-proxy.db --ratio-to 'route=leader proxy'"},
                     {"A run's latency and throughput over time", "etcdlab plot results/cluster"}},
                    "Each combination of the other parameters is a line, and error bars are 95 % "
                    "confidence intervals over the replications. It writes a PDF and an SVG, the "
                    "data as CSV, and the gnuplot script."});
    auto& choice = options->choice;
    command
        ->add_option(
            "results", options->results, "The results of a sweep, or the directories of runs")
        ->type_name("FILE")
        ->required();
    AddOutputOption(*command,
                    "-o,--out",
                    options->out,
                    "The figure's path without an extension [beside the results]",
                    "FILE");
    AddForceOption(*command);
    auto* x = command
                  ->add_option("--x",
                               choice.x,
                               "The parameter or metric on the x axis, or `time` for runs [the "
                               "numeric parameter with the most values]")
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
    command
        ->add_option("--difference-from",
                     options->differenceFrom,
                     "Subtract the results of this value from those of the parameter's others")
        ->type_name("COLUMN=VALUE")
        ->excludes(ratio);
    auto* cdf = command
                    ->add_option("--cdf",
                                 choice.cdf,
                                 "Draw the distribution of a metric or of its ratio, or that of "
                                 "the requests' latency")
                    ->type_name("METRIC|latency")
                    ->excludes(x)
                    ->excludes(y);
    command
        ->add_option(
            "--heat-map", choice.heatMap, "Draw a heat map with this parameter on the y axis")
        ->type_name("COLUMN")
        ->excludes(cdf);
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
        "--title", options->title, "The title [the result of a comparison's CDF or heat map]");
    command->add_option(
        "--x-label", choice.xLabel, "The label of the x axis [from the column's name]");
    command->add_option(
        "--y-label", choice.yLabel, "The label of the y axis [from the metric's name]");
    command
        ->add_option(
            "--width", choice.width, "Width in mm [85, a journal's column; 175 for larger figures]")
        ->check(CLI::Range(40, 1000));
    command->add_option("--height", choice.height, "Height in mm [depends on the number of panels]")
        ->check(CLI::Range(30, 1000));
    command->add_flag(
        "--json", options->json, "Print the figure's data as JSON instead of drawing it");
    command->callback([options] { Plot(*options); });
}

} // namespace etcdlab::app
