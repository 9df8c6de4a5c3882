// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-metrics.h"

#include "analysis/study/batch/shorthand.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/sweep-view.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"

#include <algorithm>
#include <tuple>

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
    const auto metric = MetricNamed(name, true);
    for (auto& point : sweep.points)
    {
        const auto runs = RunsAt(sweep, point);
        auto& values = point.metrics.emplace_back();
        auto& replications = point.replications.emplace_back();
        point.requests.push_back(0);
        for (const auto& [replication, run] : runs)
        {
            const auto found = run.byPath.find(metric.path);
            if (found == run.byPath.end() || found->second.unbounded == Unbounded::FAILED)
            {
                continue;
            }
            if (IsLastingTime(metric, found->second))
            {
                ++point.lasting[sweep.metrics.size()];
                continue;
            }
            values.push_back(found->second.value);
            replications.push_back(replication);
        }
    }
    sweep.metrics.push_back(name);
    sweep.paths.push_back(metric.path);
    return sweep.metrics.size() - 1;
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
IndependentParameters(const ReportedSweep& sweep)
{
    std::vector<std::size_t> independent;
    for (const auto parameter : FreeParameters(sweep))
    {
        if (std::ranges::none_of(independent,
                                 [&](auto other) { return Determines(sweep, other, parameter); }))
        {
            independent.push_back(parameter);
        }
    }
    return independent;
}

std::optional<std::size_t>
VariantParameter(const ReportedSweep& sweep)
{
    constexpr std::size_t MOST_VARIANTS = 25; // each meets each, and a sentence may name them all
    auto parameters = IndependentParameters(sweep);
    std::erase_if(parameters, [&sweep](std::size_t each) {
        return DistinctValues(sweep, each).size() > MOST_VARIANTS;
    });
    if (parameters.empty() || !sweep.sampled.empty())
    {
        return std::nullopt;
    }
    return std::ranges::min(parameters, {}, [&sweep](auto each) {
        const auto name = ParameterName(sweep, each);
        return std::tuple(name.starts_with(VARIED_FAULT) || name.starts_with("workload."),
                          IsNumericParameter(sweep, each),
                          DistinctValues(sweep, each).size());
    });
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
