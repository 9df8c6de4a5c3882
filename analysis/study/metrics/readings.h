// SPDX-License-Identifier: GPL-2.0-only
// Reads the metrics of a repetition from its summary. A repetition is one seed, averaged over the leaders.
#pragma once

#include "analysis/results/summary.h"
#include "analysis/study/metrics/metric-table.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// Whether the number that a summary.json has for a metric means anything. It does not if the run was
/// stopped before it had settled, or for the time of a failover that did not happen.
bool
HasValue(const auto& summary, const MetricInfo& metric)
{
    if (metric.path == "/outcomes/failover_ms" && summary.contains("outcomes") &&
        !summary["outcomes"].contains("failover"))
    {
        return false;
    }
    return (metric.group & metric_group::AVAILABILITY) == 0 || !summary.contains("warnings") ||
           std::ranges::none_of(summary["warnings"],
                                [](const auto& each) { return each["code"] == UNSETTLED_CODE; });
}

/// Whether a time goes on until a repair, and so has no number. A count of requests keeps its own.
inline bool
IsLastingTime(const MetricInfo& metric, const Reading& reading)
{
    return reading.unbounded == Unbounded::LASTING && (metric.unit == "s" || metric.unit == "ms");
}

struct RunReadings
{
    std::map<std::string, Reading> byPath = {};
    std::vector<MetricInfo> registered = {}; //!< The values of the scenario's `metrics`.
    RunFacts facts = {};
};

/// The runs of one variant, by replication. Equal numbers make a pair.
using Runs = std::map<std::uint64_t, RunReadings>;

/// Read the metrics of the table, the registered ones and further ones, as far as the run has them.
/// It ignores the runs with other leaders.
RunReadings ReadingsOfRun(const Summary& run, const std::vector<MetricInfo>& further = {});

/// ReadingsOfRun, but with the means over the leaders if the summary has several.
RunReadings ReadingsOf(const Summary& run, const std::vector<MetricInfo>& further = {});

/// The key of a metric in LeaderReadings::metrics.
std::string KeyOfMetric(const std::string& path);

/// The summary with the mean over its leaders in place of each value that they record.
Summary AveragedOverLeaders(const Summary& run);

/// The repetitions as they would be if each leader were the only one, by leader.
std::map<std::string, Runs> RunsByLeader(const Runs& runs);

/// Those of the runs that have the metric.
std::vector<Reading> ReadingsIn(const Runs& runs, const MetricInfo& metric);

/// The mean over those of the runs that have the metric, if any does.
std::optional<Reading> MeanIn(const Runs& runs, const MetricInfo& metric);

/// Whether a metric means something in a comparison of these variants.
bool IsInScope(const MetricInfo& metric, const std::vector<const Runs*>& variants);

} // namespace etcdlab::study
