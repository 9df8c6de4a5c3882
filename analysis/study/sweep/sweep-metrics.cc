// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-metrics.h"

#include "analysis/study/batch/shorthand.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/sweep-view.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab::study
{

MetricInfo
ColumnMetric(const ReportedSweep& sweep, std::size_t column)
{
    return WithPhase(MetricAtPath((sweep.paths.empty() ? sweep.metrics : sweep.paths)[column],
                                  sweep.metrics[column]));
}

MetricGroups
GroupsOfColumns(const ReportedSweep& sweep, const std::vector<std::string>& names)
{
    MetricGroups groups = metric_group::NONE;
    for (std::size_t column = 0; column < sweep.metrics.size(); ++column)
    {
        if (names.empty() || Contains(names, sweep.metrics[column]))
        {
            groups |= ColumnMetric(sweep, column).group;
        }
    }
    return groups == metric_group::NONE ? metric_group::OVERALL_LATENCY : groups;
}

std::size_t
EnsureColumn(ReportedSweep& sweep, const std::string& name)
{
    if (Contains(sweep.metrics, name))
    {
        return FindMetric(sweep, name);
    }
    if (auto known = MetricTableNames();
        !Contains(known, name) && name.find('.') == std::string::npos)
    {
        known.insert(known.begin(), sweep.metrics.begin(), sweep.metrics.end());
        throw InputError(Unknown("metric", name, known));
    }
    return AddColumn(sweep, MetricNamed(name, true));
}

std::size_t
AddColumn(ReportedSweep& sweep, const MetricInfo& metric)
{
    const auto column = sweep.metrics.size();
    sweep.metrics.push_back(metric.name);
    sweep.paths.push_back(metric.path);
    for (auto& point : sweep.points)
    {
        auto& values = point.metrics.emplace_back();
        auto& replications = point.replications.emplace_back();
        point.requests.push_back(0);
        const auto runs = RunsAt(sweep, point);
        for (const auto& [replication, run] : runs)
        {
            const auto found = run.byPath.find(metric.path);
            if (found == run.byPath.end() || found->second.unbounded == Unbounded::FAILED)
            {
                continue;
            }
            if (IsLastingTime(metric, found->second))
            {
                ++point.lasting[column];
                continue;
            }
            values.push_back(found->second.value);
            replications.push_back(replication);
        }
    }
    return column;
}

Runs
RunsAt(const ReportedSweep& sweep, const ReportedPoint& point)
{
    std::vector<MetricInfo> columns;
    for (std::size_t column = 0; column < sweep.metrics.size(); ++column)
    {
        columns.push_back(ColumnMetric(sweep, column));
    }
    Runs runs;
    for (const auto& [replication, summary] :
         sweep.summariesAt ? sweep.summariesAt(point) : std::map<std::uint64_t, Summary>())
    {
        runs[replication] = ReadingsOf(summary, columns);
    }
    for (std::size_t column = 0; column < columns.size(); ++column)
    {
        for (std::size_t i = 0; i < point.metrics[column].size(); ++i)
        {
            const auto replication = point.replications.empty() ? i : point.replications[column][i];
            runs[replication].byPath.emplace(columns[column].path,
                                             Reading{point.metrics[column][i]});
        }
    }
    return runs;
}

std::vector<std::size_t>
VaryingParameters(const ReportedSweep& sweep)
{
    auto varying = FreeParameters(sweep);
    for (const auto parameter : sweep.sampled)
    {
        if (!std::ranges::contains(varying, parameter) &&
            DistinctValues(sweep, parameter).size() > 1)
        {
            varying.push_back(parameter);
        }
    }
    return varying;
}

std::vector<std::size_t>
IndependentParameters(const ReportedSweep& sweep)
{
    std::vector<std::size_t> independent;
    for (const auto parameter : VaryingParameters(sweep))
    {
        if (sweep.sampled.contains(parameter) || std::ranges::none_of(independent, [&](auto other) {
                return Determines(sweep, other, parameter);
            }))
        {
            independent.push_back(parameter);
        }
    }
    return independent;
}

std::vector<Contender>
ContendersAt(const ReportedSweep& sweep,
             const std::vector<const ReportedPoint*>& points,
             const std::vector<std::size_t>& parameters)
{
    std::vector<Contender> all;
    for (const auto* point : points)
    {
        std::vector<std::pair<std::string, std::string>> settings;
        std::ranges::transform(parameters, std::back_inserter(settings), [&](auto each) {
            return std::pair(ParameterName(sweep, each), ParameterValue(*point, each));
        });
        all.emplace_back(ContenderWith(settings)).runs = RunsAt(sweep, *point);
    }
    std::erase_if(all, [](const Contender& each) { return each.runs.empty(); });
    if (!all.empty() && all.front().keys == VARIED_FAULT)
    {
        ShareHealthyLatency(all);
    }
    return all;
}

} // namespace etcdlab::study
