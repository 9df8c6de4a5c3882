// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/point-tables.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;

constexpr std::size_t MOST_HEAT_MAPS = 6;
/// The most rows, and the most columns, that a heat map has.
constexpr std::size_t MOST_HEAT = 25;

/// A table of the metric with a parameter down and another one across. Larger values are darker.
ReportPart
HeatMap(const SweepView& view,
        const std::string& choice,
        const std::vector<const ReportedPoint*>& points)
{
    const auto across = view.free[0];
    const auto down = view.free[1];
    std::map<std::pair<Json, Json>, MeanInterval> means;
    for (const auto* point : points)
    {
        means[{point->values[down], point->values[across]}] = MetricAt(*point, view.metric);
    }
    const auto least = MetricAt(*view.least, view.metric).mean;
    const auto span = MetricAt(*view.most, view.metric).mean - least;
    Json rows = Json::array(
        {Json::array({view.sweep.parameters[down] + " \\ " + view.sweep.parameters[across]})});
    Json heat = Json::array();
    const auto columns = DistinctValues(view.sweep, across);
    std::transform(columns.begin(), columns.end(), std::back_inserter(rows[0]), ValueText);
    for (const auto& value : DistinctValues(view.sweep, down))
    {
        auto& row = rows.emplace_back(Json::array({ValueText(value)}));
        auto& shades = heat.emplace_back(Json::array({0}));
        for (const auto& column : columns)
        {
            const auto mean = means[{value, column}];
            row.push_back(mean.count > 0 ? Json(mean.mean) : Json());
            shades.push_back(mean.count > 0 && span > 0 ? (mean.mean - least) / span : 0);
        }
    }
    auto table =
        TablePart(rows, view.sweep.metrics[view.metric] + (choice.empty() ? "" : ", " + choice));
    table["heat"] = heat;
    return table;
}

/// Whether some point has at least so many runs with a metric.
bool
HasRuns(const ReportedSweep& sweep, std::size_t metric, std::size_t count)
{
    return std::any_of(sweep.points.begin(), sweep.points.end(), [&](const auto& point) {
        return point.metrics[metric].size() >= count;
    });
}

/// Whether each run that is ok has the metric.
bool
AllHave(const ReportedSweep& sweep, std::size_t metric)
{
    return std::all_of(sweep.points.begin(), sweep.points.end(), [metric](const auto& point) {
        return point.metrics[metric].size() == point.ok;
    });
}

/// @param cell gives the cell of a point
void
AddPointColumn(Json& rows, const ReportedSweep& sweep, const std::string& name, const auto& cell)
{
    rows[0].push_back(name);
    for (std::size_t i = 0; i < sweep.points.size(); ++i)
    {
        rows[i + 1].push_back(cell(sweep.points[i]));
    }
}

void
AddMetricColumns(Json& rows, const ReportedSweep& sweep, std::size_t metric)
{
    const auto add =
        [&](const std::string& name, double MeanInterval::*figure, std::size_t fewest) {
            if (HasRuns(sweep, metric, fewest))
            {
                AddPointColumn(rows, sweep, name, [=](const ReportedPoint& point) {
                    const auto mean = MetricAt(point, metric);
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

} // namespace

std::vector<ReportPart>
HeatMaps(const SweepView& view)
{
    if (view.free.size() < 2 || DistinctValues(view.sweep, view.free[0]).size() > MOST_HEAT)
    {
        return {};
    }
    const auto groups = PointsBy(view, OtherParameters(view, {view.free[0], view.free[1]}));
    if (groups.size() > MOST_HEAT_MAPS)
    {
        return {};
    }
    std::vector<ReportPart> maps;
    for (const auto& [choice, points] : groups)
    {
        maps.push_back(HeatMap(view, choice, points));
    }
    return maps;
}

ReportPart
PointsTable(const ReportedSweep& sweep)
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
    const auto free = FreeParameters(sweep);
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
    auto table = TablePart(rows, "points");
    table["searchable"] = true;
    return table;
}

} // namespace etcdlab
