// SPDX-License-Identifier: GPL-2.0-only
// What a layout must achieve. Every objective is a bound on a metric, and "survive X" is one on the
// share of the failures X that leave a quorum.
#pragma once

#include "analysis/study/metrics/readings.h"
#include "analysis/study/review/failures.h"

namespace etcdlab::study
{

/// Metrics of a whole layout, which no single run has. Their paths are their names.
inline constexpr const char* SINGLES_SURVIVED = "single_failures_survived";
inline constexpr const char* DOUBLES_SURVIVED = "double_failures_survived";
inline constexpr const char* DOWNTIME = "downtime_min"; //!< Of the API.
inline constexpr const char* ETCD_DOWNTIME = "etcd_downtime_min";

/// One of those, the share of a kind of failure that is survived, or a metric of the table.
/// @throws InputError
MetricInfo ReviewMetric(const std::string& name);

bool IsDowntime(const MetricInfo& metric);

/// Whether a metric is one of SurvivalReadings.
bool IsSurvival(const MetricInfo& metric);

struct SurvivalCount
{
    std::size_t total = 0;
    std::size_t survived = 0;
};

/// @param counts for each of FailureKinds
std::map<std::string, Reading> SurvivalReadings(const std::vector<SurvivalCount>& counts);

struct Objective
{
    MetricInfo metric;
    double bound = 0; //!< In the metric's unit. It is a minimum if more is better.
    bool isStrict = false;
    bool isImplied = false; //!< Whether it follows from the others.

    bool IsMetBy(const Reading& reading) const;
};

/// The objectives of all scenarios apply to each of them, with the strictest bound on each metric.
/// @param options as for --objective. They replace the scenarios' bounds on the same metrics
/// @throws InputError
std::vector<Objective> ObjectivesOf(const std::vector<Scenario>& scenarios,
                                    const std::vector<std::string>& options);

/// For ordering: the worst reading has the largest.
inline auto
Badness(const Reading& reading, const MetricInfo& metric)
{
    const double passing = reading.value - reading.lasting;
    return std::pair(reading.severity, metric.moreIsBetter ? -passing : passing);
}

/// Unset if there is none.
std::optional<Reading> WorstReading(const std::vector<Reading>& readings, const MetricInfo& metric);

} // namespace etcdlab::study
