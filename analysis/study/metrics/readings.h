// SPDX-License-Identifier: GPL-2.0-only
// What one run shows of each metric: its value, and how much of that may be chance or lasts.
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

/// Why a longer run would have a larger value. It then meets no bound.
enum class Unbounded
{
    NO,
    LASTING, //!< Harm that goes on until a repair. See Harm.
    OVERLOADED,
    FAILED, //!< An install that never finished, or a latency that failed requests decide.
};

struct Reading
{
    double value = 0;
    double below = 0; //!< How much lower another seed with the same leaders may find it.
    double above = 0;

    Unbounded unbounded = Unbounded::NO;
    double severity = 0;       //!< If it is unbounded: the share that is affected.
    double severityMargin = 0; //!< Like `below` and `above`.
    double since = 0;          //!< If it is lasting: from when, in seconds of the load.
    double lasting = 0;        //!< Likewise: the part of the value that its share accounts for.

    bool standsIn =
        false; //!< It is the healthy latency of a run without faults, in place of a later phase's.
    double failedShare = 0; //!< Of the requests behind a latency.
    double basis = 0;       //!< A setting that defines it, and must be equal on both sides.
    double workers = 0;     //!< Of the Kubernetes cluster behind a latency.

    std::vector<std::string> leaders = {}; //!< Those on which it depends.
    bool hasRandomLeader = false;          //!< Whether chance chose one of them.
    double leaderEffect = 0;               //!< By how much other leaders could change it, at most.

    bool IsBounded() const
    {
        return unbounded == Unbounded::NO;
    }
};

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

struct RunReadings
{
    std::map<std::string, Reading> byPath = {};
    std::vector<MetricInfo> registered = {}; //!< The values of the scenario's `metrics`.
    RunFacts facts = {};
};

/// The runs of one variant, by replication. Equal numbers make a pair.
using Runs = std::map<std::uint64_t, RunReadings>;

/// Read the metrics of the table, the registered ones and further ones, as far as the run has them.
RunReadings ReadingsOf(const Summary& run, const std::vector<MetricInfo>& further = {});

/// Those of the runs that have the metric.
std::vector<Reading> ReadingsIn(const Runs& runs, const MetricInfo& metric);

/// Whether a metric means something in a comparison of these variants.
bool IsInScope(const MetricInfo& metric, const std::vector<const Runs*>& variants);

} // namespace etcdlab::study
