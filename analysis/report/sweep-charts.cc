// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep-charts.h"

#include "analysis/report/bars.h"
#include "analysis/report/chart.h"
#include "analysis/study/sweep/metric-words.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

/// A chart has at most as many lines as there are distinct colours.
constexpr std::size_t MOST_LINES_OF_CHART = 8;
/// So many bars fit on a page.
constexpr std::size_t MOST_BARS_OF_POINTS = 30;

/// A metric over a parameter.
ChartSeries
SeriesOf(const SweepView& view,
         const std::string& name,
         const std::vector<const ReportedPoint*>& points,
         std::size_t parameter)
{
    std::multimap<double, MeanInterval> means;
    for (const auto* point : points)
    {
        if (const auto mean = MetricAt(*point, view.metric); mean.count > 0)
        {
            means.emplace(point->values[parameter].get<double>(), mean);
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
MarksChart(const SweepView& view)
{
    const auto few = [&](auto parameter) {
        return DistinctValues(view.sweep, parameter).size() <= MOST_LINES_OF_CHART;
    };
    auto order = ParametersByShare(view);
    const auto numbers = NumericParameters(view);
    const auto along = few(order[0]) ? numbers[0] : *std::ranges::find_first_of(order, numbers);
    std::erase_if(order, [&](auto parameter) { return parameter == along || !few(parameter); });
    order.resize(std::min<std::size_t>(order.size(), 1));
    Chart chart;
    chart.kind = Chart::Kind::POINTS;
    chart.x = view.sweep.parameters[along];
    chart.text = "Each mark is a point of the sweep.";
    for (const auto& [choice, points] : PointsBy(view, order))
    {
        chart.series.push_back(SeriesOf(view, choice, points, along));
        chart.series.back().halfWidths.clear();
    }
    return chart;
}

Chart
ChartOverNumber(const SweepView& view, std::size_t along)
{
    const auto groups = PointsBy(view, OtherParameters(view, {along}));
    if (groups.size() > MOST_LINES_OF_CHART || groups.size() == view.sweep.points.size())
    {
        return MarksChart(view);
    }
    Chart chart;
    chart.x = view.sweep.parameters[along];
    for (const auto& [choice, points] : groups)
    {
        chart.series.push_back(SeriesOf(view, choice, points, along));
        if (!chart.series.back().halfWidths.empty())
        {
            chart.text = "The bars are 95 % intervals.";
        }
    }
    return chart;
}

/// The runs of the only point, each a mark.
Chart
SeedsChart(const SweepView& view)
{
    Chart chart;
    chart.kind = Chart::Kind::POINTS;
    chart.x = "run";
    chart.text = "Each mark is a run with a seed of its own.";
    auto& marks = chart.Series("").points;
    for (const double value : view.least->metrics[view.metric])
    {
        marks.emplace_back(static_cast<double>(marks.size() + 1), value);
    }
    return chart;
}

/// A bar for each point. Those of a group differ in the parameter that matters most.
ReportPart
PointBars(const SweepView& view)
{
    const auto first = ParametersByShare(view).front();
    const bool all = view.sweep.points.size() <= MOST_BARS_OF_POINTS;
    Bars bars{MetricWords(view).unit,
              view.sweep.metrics[view.metric] + " by " + ParameterName(view.sweep, first) +
                  (all ? "." : ": the least and the most.")};
    for (const auto& [choice, points] : PointsBy(view, OtherParameters(view, {first})))
    {
        BarGroup group{choice, ""};
        for (const auto* point : points)
        {
            const auto mean = view.At(point);
            if (mean.count > 0 && (all || point == view.least || point == view.most))
            {
                group.bars.push_back(
                    {ParameterValue(*point, first),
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

} // namespace

ReportPart
SweepChart(const SweepView& view)
{
    const auto numbers = NumericParameters(view);
    if (numbers.empty() && !view.free.empty())
    {
        return PointBars(view);
    }
    auto chart = numbers.empty() ? SeedsChart(view) : ChartOverNumber(view, numbers.front());
    chart.y = view.sweep.metrics[view.metric];
    chart.title = chart.y + " by " + chart.x;
    std::erase_if(chart.series, [](const auto& series) { return series.points.empty(); });
    for (auto& series : chart.series)
    {
        series.name = series.name.empty() ? chart.y : series.name;
    }
    return ChartPart(chart);
}

ReportPart
VarianceBars(const SweepView& view)
{
    if (view.free.size() < 2 || view.least == view.most)
    {
        return {};
    }
    BarGroup group{"What " + view.sweep.metrics[view.metric] + " depends on", ""};
    for (const auto parameter : ParametersByShare(view))
    {
        group.bars.push_back(
            {ParameterName(view.sweep, parameter), 100 * view.shares.at(parameter)});
    }
    return BarsPart({"%",
                     "The share of the variance between points that goes with each parameter. "
                     "What is missing to 100 % is due to parameters together.",
                     {group}});
}

} // namespace etcdlab
