// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-charts.h"

#include "analysis/report/parts.h"
#include "analysis/study/sweep/sweep-plot.h"
#include "analysis/study/sweep/sweep-view.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::report
{

namespace
{

using Json = nlohmann::json;

/// A chart has at most as many lines as there are distinct colours.
constexpr std::size_t MOST_LINES_OF_CHART = 8;
/// So many bars fit on a page.
constexpr std::size_t MOST_BARS_OF_POINTS = 30;

/// With the unit in which the plan writes it.
std::string
AxisOfParameter(const study::ReportedSweep& sweep, std::size_t parameter)
{
    const auto unit = study::UnitOfParameter(sweep, parameter).name;
    return study::ParameterName(sweep, parameter) + (unit.empty() ? "" : " (" + unit + ")");
}

/// A metric over a parameter.
ChartSeries
SeriesOf(const study::SweepView& view,
         const std::string& name,
         const std::vector<const study::ReportedPoint*>& points,
         std::size_t parameter)
{
    const auto perCell = study::UnitOfParameter(view.sweep, parameter).perCell;
    std::multimap<double, MeanInterval> means;
    for (const auto* point : points)
    {
        if (const auto mean = study::MetricAt(*point, view.metric); mean.count > 0)
        {
            means.emplace(point->values[parameter].get<double>() * perCell, mean);
        }
    }
    ChartSeries series{.name = name};
    for (const auto& [x, mean] : means)
    {
        series.points.emplace_back(x, mean.mean);
        series.halfWidths.push_back(std::isfinite(mean.halfWidth) ? mean.halfWidth : 0);
    }
    if (std::all_of(series.halfWidths.begin(), series.halfWidths.end(), [](double half) {
            return half == 0;
        }))
    {
        series.halfWidths.clear();
    }
    return series;
}

/// A mark for each point. Of the parameters that matter most, one is the axis and one the colour.
Chart
MarksChart(const study::SweepView& view)
{
    const auto few = [&](auto parameter) {
        return study::DistinctValues(view.sweep, parameter).size() <= MOST_LINES_OF_CHART;
    };
    auto order = study::ParametersByShare(view);
    const auto numbers = study::NumericParameters(view);
    const auto along = few(order[0]) ? numbers[0] : *std::ranges::find_first_of(order, numbers);
    std::erase_if(order, [&](auto parameter) { return parameter == along || !few(parameter); });
    order.resize(std::min<std::size_t>(order.size(), 1));
    Chart chart;
    chart.kind = Chart::Kind::POINTS;
    chart.x = AxisOfParameter(view.sweep, along);
    chart.text = "Each marker is a point of the sweep.";
    for (const auto& [choice, points] : study::PointsBy(view, order))
    {
        chart.series.push_back(SeriesOf(view, choice, points, along));
        chart.series.back().halfWidths.clear();
    }
    return chart;
}

Chart
ChartOverNumber(const study::SweepView& view, std::size_t along)
{
    const auto groups = study::PointsBy(view, study::OtherParameters(view, {along}));
    if (groups.size() > MOST_LINES_OF_CHART || groups.size() == view.sweep.points.size())
    {
        return MarksChart(view);
    }
    Chart chart;
    chart.x = AxisOfParameter(view.sweep, along);
    for (const auto& [choice, points] : groups)
    {
        chart.series.push_back(SeriesOf(view, choice, points, along));
        if (!chart.series.back().halfWidths.empty())
        {
            chart.text = "Error bars are 95 % confidence intervals.";
        }
    }
    return chart;
}

/// The runs of the only point, each a mark.
Chart
SeedsChart(const study::SweepView& view)
{
    Chart chart;
    chart.kind = Chart::Kind::POINTS;
    chart.x = "run";
    chart.text = "Each marker is a run with a different seed.";
    auto& marks = chart.Series("").points;
    for (const double value : view.least->metrics[view.metric])
    {
        marks.emplace_back(static_cast<double>(marks.size() + 1), value);
    }
    return chart;
}

/// A bar for each point. Those of a group differ in the parameter that matters most.
Part
PointBars(const study::SweepView& view)
{
    const auto first = study::ParametersByShare(view).front();
    const bool all = view.sweep.points.size() <= MOST_BARS_OF_POINTS;
    Bars bars{view.info.unit,
              view.info.label + " by " + study::ParameterName(view.sweep, first) +
                  (all ? "." : ": the minimum and the maximum.")};
    for (const auto& [choice, points] :
         study::PointsBy(view, study::OtherParameters(view, {first})))
    {
        BarGroup group{choice, ""};
        for (const auto* point : points)
        {
            const auto mean = view.At(point);
            if (mean.count > 0 && (all || point == view.least || point == view.most))
            {
                group.bars.push_back(
                    {study::ParameterValue(*point, first),
                     mean.mean,
                     mean.count > 1 ? std::optional(mean.halfWidth) : std::nullopt});
            }
        }
        if (!group.bars.empty())
        {
            bars.groups.push_back(group);
        }
    }
    return BarsPart(bars);
}

constexpr std::size_t MOST_HEAT_MAPS = 6;
/// The most rows, and the most columns, that a heat map has.
constexpr std::size_t MOST_HEAT = 25;

/// A table of the metric with a parameter down and another one across. Larger values are darker.
Part
HeatMap(const study::SweepView& view,
        const std::string& choice,
        const std::vector<const study::ReportedPoint*>& points)
{
    const auto across = view.free[0];
    const auto down = view.free[1];
    std::map<std::pair<Json, Json>, MeanInterval> means;
    for (const auto* point : points)
    {
        means[{point->values[down], point->values[across]}] = study::MetricAt(*point, view.metric);
    }
    const auto least = study::MetricAt(*view.least, view.metric).mean;
    const auto span = study::MetricAt(*view.most, view.metric).mean - least;
    Json rows = Json::array(
        {Json::array({view.sweep.parameters[down] + " \\ " + view.sweep.parameters[across]})});
    Json heat = Json::array();
    const auto columns = study::DistinctValues(view.sweep, across);
    std::transform(columns.begin(), columns.end(), std::back_inserter(rows[0]), study::ValueText);
    for (const auto& value : study::DistinctValues(view.sweep, down))
    {
        auto& row = rows.emplace_back(Json::array({study::ValueText(value)}));
        auto& shades = heat.emplace_back(Json::array({0}));
        for (const auto& column : columns)
        {
            const auto mean = means[{value, column}];
            row.push_back(mean.count > 0 ? Json(mean.mean) : Json());
            shades.push_back(mean.count > 0 && span > 0 ? (mean.mean - least) / span : 0);
        }
    }
    return {output::Table{.rows = rows,
                          .caption = view.sweep.metrics[view.metric] +
                                     (choice.empty() ? "" : ", " + choice),
                          .heat = heat}};
}

/// Whether some point has at least so many runs with a metric.
bool
HasRuns(const study::ReportedSweep& sweep, std::size_t metric, std::size_t count)
{
    return std::any_of(sweep.points.begin(), sweep.points.end(), [&](const auto& point) {
        return point.metrics[metric].size() >= count;
    });
}

/// Whether each run that is ok has the metric.
bool
AllHave(const study::ReportedSweep& sweep, std::size_t metric)
{
    return std::all_of(sweep.points.begin(), sweep.points.end(), [metric](const auto& point) {
        return point.metrics[metric].size() == point.ok;
    });
}

/// @param cell gives the cell of a point
void
AddPointColumn(Json& rows,
               const study::ReportedSweep& sweep,
               const std::string& name,
               const auto& cell)
{
    rows[0].push_back(name);
    for (std::size_t i = 0; i < sweep.points.size(); ++i)
    {
        rows[i + 1].push_back(cell(sweep.points[i]));
    }
}

void
AddMetricColumns(Json& rows, const study::ReportedSweep& sweep, std::size_t metric)
{
    const auto add =
        [&](const std::string& name, double MeanInterval::*figure, std::size_t fewest) {
            if (HasRuns(sweep, metric, fewest))
            {
                AddPointColumn(rows, sweep, name, [=](const study::ReportedPoint& point) {
                    const auto mean = study::MetricAt(point, metric);
                    return mean.count >= fewest && std::isfinite(mean.*figure) ? Json(mean.*figure)
                                                                               : Json();
                });
            }
        };
    add(sweep.metrics[metric], &MeanInterval::mean, 1);
    add("+-", &MeanInterval::halfWidth, 2);
    if (HasRuns(sweep, metric, 1) && !AllHave(sweep, metric))
    {
        AddPointColumn(rows, sweep, "runs with " + sweep.metrics[metric], [=](const auto& point) {
            return point.metrics[metric].size();
        });
    }
}

Part
RatioMap(const study::SweepComparison& comparison, output::PlotChoice choice)
{
    const auto& sweep = comparison.sweep;
    auto axes = comparison.free;
    std::ranges::stable_sort(axes, {}, [&](auto each) { return each != comparison.along; });
    choice.x = sweep.parameters[axes[0]];
    choice.heatMap = sweep.parameters[axes[1]];
    const auto figure = study::MakePlot(sweep, choice, {}, &comparison);
    return DrawingPart(output::HeatMapSvg(figure.maps.begin()->second,
                                          figure.Colours(),
                                          {AxisOfParameter(sweep, axes[0]),
                                           AxisOfParameter(sweep, axes[1]),
                                           figure.ValueLabel(comparison.metric.name, ", ")}));
}

Part
RatioCdf(const study::SweepComparison& comparison, output::PlotChoice choice)
{
    choice.cdf = comparison.metric.name;
    const auto figure = study::MakePlot(comparison.sweep, choice, {}, &comparison);
    Chart chart{.title = "The distribution of the ratio over the points",
                .kind = Chart::Kind::STEPS,
                .x = figure.ValueLabel(choice.cdf, ", "),
                .y = "points with at most this ratio (%)",
                .series = {},
                .text = "At a ratio of 1, both sides are equal."};
    for (const auto& row : figure.rows)
    {
        auto& points = chart.Series(row.line).points;
        points.insert(points.end(), points.empty() ? 1 : 0, {std::stod(row.x), 0});
        points.emplace_back(std::stod(row.x), 100 * row.mean);
    }
    return ChartPart(chart);
}

} // namespace

std::vector<Part>
ComparisonCharts(const study::SweepComparison& comparison)
{
    const auto& [sweep, compared, column, metric, free, along, variants] = comparison;
    const bool isGrid = sweep.sampled.empty() && sweep.generated.empty();
    const auto lacksRatios = [](const auto& variant) { return variant.ByRatio().empty(); };
    if ((isGrid && free.size() == 1) || std::ranges::all_of(variants, lacksRatios))
    {
        return {};
    }
    const output::PlotChoice choice{
        .metrics = {metric.name},
        .baseline = output::PlotBaseline{sweep.parameters[compared.parameter], compared.baseline}};
    const bool hasMap = isGrid && free.size() == 2 && variants.size() == 1;
    std::vector parts = {RatioCdf(comparison, choice)};
    if (hasMap)
    {
        parts.insert(parts.begin(), RatioMap(comparison, choice));
    }
    return parts;
}

Part
SweepChart(const study::SweepView& view)
{
    const auto numbers = study::NumericParameters(view);
    if (numbers.empty() && !view.free.empty())
    {
        return PointBars(view);
    }
    auto chart = numbers.empty() ? SeedsChart(view) : ChartOverNumber(view, numbers.front());
    chart.y = view.info.AxisLabel();
    chart.title = view.info.label + " by " + chart.x;
    std::erase_if(chart.series, [](const auto& series) { return series.points.empty(); });
    for (auto& series : chart.series)
    {
        series.name = series.name.empty() ? chart.y : series.name;
    }
    return ChartPart(chart);
}

Part
VarianceBars(const study::SweepView& view)
{
    if (view.free.size() < 2 || view.least == view.most)
    {
        return {};
    }
    BarGroup group{"What " + view.sweep.metrics[view.metric] + " depends on", ""};
    for (const auto parameter : study::ParametersByShare(view))
    {
        group.bars.push_back(
            {study::ParameterName(view.sweep, parameter), 100 * view.shares.at(parameter)});
    }
    return BarsPart({"%",
                     "The bars show the share of the variance between points that each parameter "
                     "explains. The remainder is due to interactions between parameters.",
                     {group}});
}

std::vector<Part>
HeatMaps(const study::SweepView& view)
{
    if (view.free.size() < 2 || study::DistinctValues(view.sweep, view.free[0]).size() > MOST_HEAT)
    {
        return {};
    }
    const auto groups =
        study::PointsBy(view, study::OtherParameters(view, {view.free[0], view.free[1]}));
    if (groups.size() > MOST_HEAT_MAPS)
    {
        return {};
    }
    std::vector<Part> maps;
    for (const auto& [choice, points] : groups)
    {
        maps.push_back(HeatMap(view, choice, points));
    }
    return maps;
}

Part
PointsTable(const study::ReportedSweep& sweep)
{
    if (sweep.points.empty())
    {
        return {};
    }
    Json rows = Json::array({Json::array({"point"})});
    for (std::size_t i = 0; i < sweep.points.size(); ++i)
    {
        rows.push_back(Json::array({sweep.points[i].number.value_or(i)}));
    }
    const auto addParameter = [&](std::size_t parameter) {
        AddPointColumn(rows, sweep, sweep.parameters[parameter], [=](const auto& point) {
            return point.values[parameter];
        });
    };
    const auto free = study::FreeParameters(sweep);
    std::ranges::for_each(free, addParameter);
    for (std::size_t metric = 0; metric < sweep.metrics.size(); ++metric)
    {
        AddMetricColumns(rows, sweep, metric);
    }
    AddPointColumn(rows, sweep, "ok", [](const auto& point) { return point.ok; });
    for (std::size_t parameter = 0; parameter < sweep.parameters.size(); ++parameter)
    {
        if (std::ranges::count(free, parameter) == 0)
        {
            addParameter(parameter);
        }
    }
    return {output::Table{.rows = rows, .caption = "points", .searchable = true}};
}

} // namespace etcdlab::report
