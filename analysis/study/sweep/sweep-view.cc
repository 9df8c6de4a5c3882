// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-view.h"

#include "analysis/output/text.h"
#include "analysis/study/sweep/plan-value.h"

#include <algorithm>

namespace etcdlab::study
{

SweepView
ViewOfMetric(const ReportedSweep& sweep, std::size_t metric)
{
    SweepView view{sweep, metric, ColumnMetric(sweep, metric), VaryingParameters(sweep), {}};
    std::stable_sort(view.free.begin(), view.free.end(), [&](auto a, auto b) {
        return DistinctValues(sweep, a).size() > DistinctValues(sweep, b).size();
    });
    for (const auto parameter : view.free)
    {
        view.shares[parameter] = ShareOfVariance(sweep, parameter, metric);
    }
    const auto mean = [&](const ReportedPoint* point) { return MetricAt(*point, metric).mean; };
    for (const auto& point : sweep.points)
    {
        if (MetricAt(point, metric).count > 0)
        {
            view.least = !view.least || mean(&point) < mean(view.least) ? &point : view.least;
            view.most = !view.most || mean(&point) > mean(view.most) ? &point : view.most;
        }
    }
    return view;
}

std::optional<SweepView>
LeadingView(const ReportedSweep& sweep)
{
    std::optional<SweepView> first;
    for (std::size_t metric = 0; metric < sweep.metrics.size(); ++metric)
    {
        auto view = ViewOfMetric(sweep, metric);
        if (view.least != view.most && ContrastOfExtremes(view).outcome != Contrast::SAME)
        {
            return view;
        }
        if (view.least && !first)
        {
            first.emplace(view);
        }
    }
    return first;
}

std::vector<std::size_t>
NumericParameters(const SweepView& view)
{
    auto numbers = view.free;
    std::erase_if(numbers, [&view](auto parameter) {
        return std::any_of(
            view.sweep.points.begin(), view.sweep.points.end(), [parameter](const auto& point) {
                return !point.values[parameter].is_number();
            });
    });
    return numbers;
}

std::vector<std::size_t>
OtherParameters(const SweepView& view, const std::vector<std::size_t>& taken)
{
    auto others = view.free;
    std::erase_if(others, [&](auto parameter) {
        return std::find(taken.begin(), taken.end(), parameter) != taken.end();
    });
    std::sort(others.begin(), others.end());
    return others;
}

std::vector<std::size_t>
ParametersByShare(const SweepView& view)
{
    auto parameters = view.free;
    std::ranges::stable_sort(parameters, {}, [&](auto each) { return -view.shares.at(each); });
    return parameters;
}

std::string
ParameterName(const ReportedSweep& sweep, std::size_t parameter)
{
    return (sweep.names.empty() ? sweep.parameters : sweep.names)[parameter];
}

std::string
ParameterValue(const ReportedPoint& point, std::size_t parameter)
{
    return point.texts.empty() ? ValueText(point.values[parameter]) : point.texts[parameter];
}

ParameterUnit
UnitOfParameter(const ReportedSweep& sweep, std::size_t parameter)
{
    for (const auto& point : sweep.points)
    {
        const auto& cell = point.values[parameter];
        const auto text = ParameterValue(point, parameter);
        const auto unit = text.substr(text.find_last_of("0123456789 ") + 1);
        if (cell.is_number() && cell != 0 && !unit.empty())
        {
            return {unit == "m" ? "min" : unit, 1 / CellOf(ValueOfText("1" + unit)).get<double>()};
        }
    }
    return {};
}

std::string
ChoiceText(const ReportedSweep& sweep,
           const ReportedPoint& point,
           const std::vector<std::size_t>& parameters)
{
    return output::Join(parameters, ", ", [&](const auto parameter) {
        return ParameterName(sweep, parameter) + "=" + ParameterValue(point, parameter);
    });
}

std::vector<std::pair<std::string, std::vector<const ReportedPoint*>>>
PointsBy(const SweepView& view, const std::vector<std::size_t>& parameters)
{
    std::vector<std::pair<std::string, std::vector<const ReportedPoint*>>> groups;
    std::map<std::string, std::size_t> places;
    for (const auto& point : view.sweep.points)
    {
        const auto choice = ChoiceText(view.sweep, point, parameters);
        const auto [place, added] = places.emplace(choice, groups.size());
        if (added)
        {
            groups.push_back({choice, {}});
        }
        groups[place->second].second.push_back(&point);
    }
    return groups;
}

Contrast
ContrastOfExtremes(const SweepView& view)
{
    const auto points = static_cast<double>(view.sweep.points.size());
    const double pairs = std::max(1.0, points * (points - 1) / 2);
    return ContrastOf(RunsAt(view.sweep, *view.least),
                      RunsAt(view.sweep, *view.most),
                      view.info,
                      1 - (1 - CONFIDENCE_LEVEL) / pairs);
}

} // namespace etcdlab::study
