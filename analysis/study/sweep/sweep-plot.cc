// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-plot.h"

#include "analysis/output/text.h"
#include "analysis/results/numbers/headline.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/study/sweep/map-plot.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/plot-baseline.h"
#include "analysis/study/sweep/sweep-view.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace etcdlab::study
{

namespace
{

/// The first metric other than x that some run has as a number; the very first if there is none.
std::string
DefaultMetric(const ReportedSweep& sweep, const std::string& x)
{
    for (std::size_t metric = 0; metric < sweep.metrics.size(); ++metric)
    {
        const auto has = [metric](const auto& point) { return !point.metrics[metric].empty(); };
        if (sweep.metrics[metric] != x && std::ranges::any_of(sweep.points, has))
        {
            return sweep.metrics[metric];
        }
    }
    return sweep.metrics.front();
}

/// Whether the points differ in more than the figure shows, so that no line should join them.
bool
IsScattered(const ReportedSweep& sweep)
{
    return std::ranges::any_of(sweep.sampled,
                               [&](auto each) { return IsNumericParameter(sweep, each); }) ||
           std::ranges::any_of(sweep.generated,
                               [&](auto each) { return DistinctValues(sweep, each).size() > 1; });
}

/// Name the parameters that change together with one that the figure shows.
void
DescribeAxes(const ReportedSweep& sweep, const PlotAxes& axes, output::SweepPlot& figure)
{
    const auto x = axes.x.value_or(0);
    auto shown = axes.lines;
    shown.insert(shown.end(), axes.panels.begin(), axes.panels.end());
    shown.push_back(x);
    for (std::size_t i = 0; sweep.sampled.empty() && figure.joined && i < sweep.parameters.size();
         ++i)
    {
        const auto with =
            std::ranges::find_if(shown, [&](auto each) { return Determines(sweep, each, i); });
        if (with != shown.end() && std::ranges::count(shown, i) == 0 &&
            !sweep.derived.contains(i) && DistinctValues(sweep, i).size() > 1)
        {
            figure.caveats.push_back(ParameterName(sweep, i) + " changes with " +
                                     ParameterName(sweep, *with));
        }
    }
}

/// Add a row for each point and metric, in the order of the parameter that the lines follow.
void
AddMeans(ReportedSweep sweep, output::SweepPlot& figure)
{
    auto& choice = figure.choice;
    const bool isMetricOnX = Contains(sweep.metrics, choice.x);
    if (!isMetricOnX && !choice.along.empty())
    {
        throw InputError("--along", Mismatch("a metric as --x", Quoted(choice.x)));
    }
    if (!isMetricOnX && !choice.x.empty())
    {
        FindParameter(sweep, choice.x, sweep.metrics);
    }
    auto& along = isMetricOnX ? choice.along : choice.x;
    std::optional<BaselinePoints> baseline;
    if (choice.baseline)
    {
        baseline.emplace(sweep, *choice.baseline);
        along = along.empty() && FreeParameters(sweep).empty() ? choice.baseline->parameter : along;
    }
    const auto axes = ChooseAxes(sweep, choice, along);
    const auto parameter = axes.x.value_or(0);
    along = sweep.parameters[parameter];
    figure.joined = !IsScattered(sweep);
    DescribeAxes(sweep, axes, figure);
    const auto xs = ValueTexts(sweep, parameter);
    figure.words =
        isMetricOnX || IsNumericParameter(sweep, parameter) ? std::vector<std::string>() : xs;
    for (const auto& name : choice.metrics)
    {
        const auto metric = FindMetric(sweep, name);
        for (const auto& point : sweep.points)
        {
            const auto y = baseline ? baseline->Compare(point, metric) : PlainMean(point, metric);
            const auto x = isMetricOnX ? PlainMean(point, FindMetric(sweep, choice.x)) : y;
            if (y.count == 0 || x.count == 0)
            {
                continue;
            }
            auto& row = figure.rows.emplace_back(RowOfPoint(sweep, point, axes));
            row.panel = choice.metrics.size() > 1
                            ? name + (row.panel.empty() ? "" : ", " + row.panel)
                            : row.panel;
            row.order = static_cast<std::size_t>(std::ranges::find(xs, row.x) - xs.begin());
            row.x = isMetricOnX ? ValueText(x.estimate) : row.x;
            row.xHalfWidth = isMetricOnX ? x.high - x.estimate : 0;
            row.SetValue(y.estimate, y.low, y.high, y.count);
            row.requests = point.requests[metric];
            row.metric = name;
        }
    }
    if (baseline)
    {
        baseline->Describe(sweep.points.size() * choice.metrics.size(), figure);
    }
    else if (isMetricOnX && figure.joined)
    {
        figure.summary = "Each line follows " + ParameterName(sweep, parameter) + ".";
    }
}

/// Say which runs the figure lacks: in all of the sweep, and among the points that it shows.
void
AddOmissions(const ReportedSweep& all, const ReportedSweep& shown, output::SweepPlot& figure)
{
    if (const auto unfinished = UnfinishedText(all); !unfinished.empty())
    {
        figure.caveats.insert(figure.caveats.begin(), "unfinished sweep: " + unfinished);
    }
    std::size_t runs = 0;
    std::size_t failed = 0;
    std::map<std::string, std::size_t> lacking; // The runs without a number, by the reason.
    for (const auto& point : shown.points)
    {
        runs += point.ok + point.failed;
        failed += point.failed;
        for (std::size_t i = 0; i < shown.metrics.size(); ++i)
        {
            const auto& name = shown.metrics[i];
            if (name != figure.choice.x && !Contains(figure.choice.metrics, name))
            {
                continue;
            }
            const auto lasting = point.lasting.contains(i) ? point.lasting.at(i) : 0;
            lacking["no end of " + name + " before a repair"] += lasting;
            lacking["no " + name] += point.ok - point.metrics[i].size() - lasting;
        }
    }
    const auto ofAll = " of " + SpokenCount(runs, "run");
    if (failed > 0)
    {
        figure.caveats.push_back(fmt::format("{}{} failed", failed, ofAll));
    }
    static const std::map<std::string, std::string> STAMPS = {
        {"failed-requests", "latency omits failed requests"},

        {"overloaded", "overloaded"}};
    auto columns = figure.choice.metrics;
    columns.push_back(figure.choice.x);
    for (const auto& [code, count] : shown.warnings)
    {
        if (STAMPS.contains(code) && !figure.choice.metrics.empty() &&
            (KindOfWarning(code).affects & GroupsOfColumns(shown, columns)) != 0)
        {
            figure.caveats.push_back(fmt::format("{} in {}{}", STAMPS.at(code), count, ofAll));
        }
    }
    std::erase_if(lacking, [](const auto& each) { return each.second == 0; });
    for (const auto& [reason, count] : lacking)
    {
        figure.caveats.push_back(fmt::format("{} in {}{}", reason, count, ofAll));
        figure.warnings.push_back("There is " + figure.caveats.back() +
                                  ", so the figure shows only the others.");
    }
}

void
WarnOfLogScale(output::SweepPlot& figure)
{
    const auto hidden = std::ranges::count_if(figure.rows, [&figure](const output::PlotRow& row) {
        return (figure.choice.logY && row.mean <= 0) ||
               (figure.choice.logX && figure.words.empty() && std::stod(row.x) <= 0);
    });
    if (hidden > 0)
    {
        const auto points = SpokenCount(static_cast<std::uint64_t>(hidden), "point");
        figure.caveats.push_back(points + " at or below zero not shown");
        figure.warnings.push_back("A logarithmic axis cannot show " + points +
                                  " at or below zero.");
    }
    const auto clipped = std::ranges::count_if(figure.rows, [&figure](const output::PlotRow& row) {
        const double x = figure.choice.logX && row.xHalfWidth > 0 ? std::stod(row.x) : 0;
        return (figure.choice.logY && row.mean > 0 && row.low <= 0) ||
               (x > 0 && x <= row.xHalfWidth);
    });
    if (clipped > 0)
    {
        const auto bars = SpokenCount(static_cast<std::uint64_t>(clipped), "error bar");
        figure.caveats.push_back(bars + " cut off");
        figure.warnings.push_back("A logarithmic axis cuts off " + bars +
                                  " with a lower limit at or below zero.");
    }
}

/// List the panels and the lines as they first appear, and sort the rows by them.
void
ArrangeRows(output::SweepPlot& figure)
{
    const auto place = [](std::vector<std::string>& texts, const std::string& text) {
        return std::ranges::find(texts, text) - texts.begin();
    };
    for (const auto& row : figure.rows)
    {
        for (auto [texts, text] :
             {std::pair(&figure.panels, &row.panel), std::pair(&figure.lines, &row.line)})
        {
            if (!Contains(*texts, *text))
            {
                texts->push_back(*text);
            }
        }
    }
    std::ranges::stable_sort(figure.rows, {}, [&](const auto& row) {
        return std::tuple(
            place(figure.panels, row.panel), place(figure.lines, row.line), row.order);
    });
}

bool
IsLatencyCdf(const ReportedSweep& sweep, const output::PlotChoice& choice)
{
    return (choice.cdf == "latency" || choice.cdf == "latency_ms") &&
           !Contains(sweep.metrics, choice.cdf);
}

bool
SelectsOperation(const ReportedSweep& sweep,
                 const output::PlotChoice& choice,
                 const std::string& name)
{
    return IsLatencyCdf(sweep, choice) && name == "operation" && !Contains(sweep.parameters, name);
}

/// A sweep over topologies has no natural x axis, so it shows a distribution.
output::PlotChoice
WithDefaults(const ReportedSweep& sweep, output::PlotChoice choice)
{
    if (choice.metrics.empty() && !IsLatencyCdf(sweep, choice))
    {
        choice.metrics = {choice.cdf.empty() ? DefaultMetric(sweep, choice.x) : choice.cdf};
    }
    const bool isDistribution = !sweep.generated.empty() && IsScattered(sweep) &&
                                choice.x.empty() && choice.heatMap.empty() && choice.cdf.empty();
    if ((isDistribution || !choice.heatMap.empty()) && choice.metrics.size() > 1)
    {
        throw InputError("--y", Mismatch("one metric for a CDF or a heat map", "several"));
    }
    choice.cdf = isDistribution ? choice.metrics.front() : choice.cdf;
    if (choice.baseline && choice.metrics.empty())
    {
        throw InputError("--cdf", Mismatch("a metric to compare with the baseline", "latency"));
    }
    return choice;
}

void
AddRows(const ReportedSweep& sweep,
        const KeptRequests& requests,
        const SweepComparison* comparison,
        output::SweepPlot& figure)
{
    const auto& choice = figure.choice;
    if (choice.cdf.empty() && choice.heatMap.empty())
    {
        AddMeans(sweep, figure);
        return;
    }
    std::optional<SweepComparison> own;
    if (choice.baseline && comparison == nullptr)
    {
        comparison = &own.emplace(ComparisonOfPlot(sweep, choice));
    }
    if (!choice.heatMap.empty())
    {
        AddHeatMaps(sweep, comparison, figure);
        return;
    }
    if (comparison != nullptr)
    {
        AddComparisonCdfs(*comparison, figure);
        return;
    }
    std::set<std::string> operations;
    for (const auto& [name, wanted] : choice.only)
    {
        if (SelectsOperation(sweep, choice, name))
        {
            operations.insert(wanted);
        }
    }
    AddCdfs(sweep, requests, operations, figure);
}

} // namespace

ReportedSweep
WithColumnsFor(ReportedSweep sweep, const output::PlotChoice& choice)
{
    auto names = choice.metrics;
    names.push_back(IsLatencyCdf(sweep, choice) ? "" : choice.cdf);
    names.push_back(Contains(MetricTableNames(), choice.x) && !Contains(sweep.parameters, choice.x)
                        ? choice.x
                        : "");
    std::erase(names, "");
    for (const auto& name : names)
    {
        EnsureColumn(sweep, name);
    }
    return sweep;
}

ReportedSweep
SelectPoints(ReportedSweep sweep, const output::PlotChoice& choice)
{
    std::map<std::size_t, std::set<std::string>> wanted;
    for (const auto& [name, value] : choice.only)
    {
        if (!SelectsOperation(sweep, choice, name))
        {
            wanted[FindParameter(sweep, name)].insert(FindValue(sweep, name, value));
        }
    }
    if (wanted.empty())
    {
        return sweep;
    }
    std::erase_if(sweep.points, [&wanted](const ReportedPoint& point) {
        return std::ranges::any_of(wanted, [&point](const auto& each) {
            return !each.second.contains(ValueText(point.values[each.first]));
        });
    });
    if (sweep.points.empty())
    {
        throw InputError("--only", "no point has this combination of values");
    }
    sweep.warnings.clear();
    sweep.failures = {{0, RunStatus::VIOLATED, "", ""}};
    for (const auto& point : sweep.points)
    {
        sweep.failures.front().runs += point.violated;
        for (const auto& [code, count] : point.warnings)
        {
            sweep.warnings[code] += count;
        }
    }
    return sweep;
}

SweepComparison
ComparisonOfPlot(const ReportedSweep& shown, const output::PlotChoice& choice)
{
    return CompareSweep(shown,
                        FindBaseline(shown, choice.baseline.value()),
                        FindMetric(shown, WithDefaults(shown, choice).metrics.front()));
}

output::SweepPlot
MakePlot(const ReportedSweep& all,
         output::PlotChoice choice,
         const KeptRequests& requests,
         const SweepComparison* comparison)
{
    const bool isLatency = IsLatencyCdf(all, choice);
    const auto sweep = SelectPoints(all, choice);
    output::SweepPlot figure{.choice = WithDefaults(sweep, std::move(choice)),
                             .rows = {},
                             .panels = {},
                             .lines = {},
                             .words = {}};
    if (const auto& baseline = figure.choice.baseline)
    {
        figure.comparison = ComparisonWords(sweep, *baseline);
    }
    AddRows(sweep, requests, comparison, figure);
    if (Contains(sweep.parameters, figure.choice.x))
    {
        figure.xScale = LabelParameter(sweep, FindParameter(sweep, figure.choice.x), figure);
    }
    if (figure.rows.empty())
    {
        const bool ok =
            std::ranges::any_of(sweep.points, [](const auto& point) { return point.ok > 0; });
        throw InputError(
            !ok ? "expected successful runs, found none: see the column \"message\" for the reason"
            : isLatency ? "expected successful requests, found none"
            : figure.choice.baseline
                ? "expected results to compare in the column " + figure.choice.metrics.front() +
                      ", found none. A ratio needs bounded values, and a baseline other than zero"
                : "expected runs with numbers in the column " + figure.choice.metrics.front() +
                      (figure.choice.along.empty() ? "" : " and in " + figure.choice.x) +
                      ", found none");
    }
    for (std::size_t column = 0; column < sweep.metrics.size(); ++column)
    {
        if (const auto metric = ColumnMetric(sweep, column); metric.label != metric.name)
        {
            figure.labels[metric.name] = {metric.label, metric.unit};
        }
    }
    AddOmissions(all, sweep, figure);
    WarnOfLogScale(figure);
    ArrangeRows(figure);
    if (figure.choice.width == 0)
    {
        const bool hasNames =
            !figure.maps.empty() && output::AreNames(figure.maps.begin()->second.rows);
        figure.choice.width = hasNames || figure.panels.size() > (figure.maps.empty() ? 3 : 1)
                                  ? output::PAGE_WIDTH_MM
                                  : output::COLUMN_WIDTH_MM;
    }
    return figure;
}

} // namespace etcdlab::study
