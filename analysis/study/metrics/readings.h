// SPDX-License-Identifier: GPL-2.0-only
// What one run shows of each metric: its value, and how much of that may be chance or the run's length.
#pragma once

#include "analysis/results/summary.h"
#include "analysis/study/metrics/metric-table.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// Why a value only shows how long the run went on. It is then worse than any other.
enum class Unbounded
{
    NO,
    DOWN_AT_END,
    OVERLOADED,
    FAILED, //!< An install that never finished.
};

struct Reading
{
    double value = 0;
    double below = 0; //!< How much lower another seed with the same leaders may find it.
    double above = 0;

    Unbounded unbounded = Unbounded::NO;
    double severity = 0;       //!< If it is unbounded: the share that is affected.
    double severityMargin = 0; //!< Like `below` and `above`.
    double since = 0;          //!< If it is down at the end: from when, in seconds of the load.
    bool isLowerBound = false; //!< A longer load would raise it, by an unknown amount.
    bool isUncertain = false;  //!< A longer load could raise or lower it, by an unknown amount.

    bool standsIn =
        false; //!< It is the healthy latency of a run without faults, in place of a later phase's.
    double failedShare = 0; //!< Of the requests behind a latency.
    double basis = 0;       //!< A setting that defines it, and must be equal on both sides.
    double silent = 0;      //!< The senders that are missing, and so change it. Likewise.
    double workers = 0;     //!< Of the Kubernetes cluster behind a latency.

    std::vector<std::string> leaders = {}; //!< Those on which it depends.
    bool hasRandomLeader = false;          //!< Whether chance chose one of them.
    double leaderEffect = 0;               //!< By how much other leaders could change it, at most.

    /// Whether a longer load would find the same value, apart from chance.
    bool IsFinal() const
    {
        return unbounded == Unbounded::NO && !isLowerBound && !isUncertain;
    }
};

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
