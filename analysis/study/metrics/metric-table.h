// SPDX-License-Identifier: GPL-2.0-only
// The table of metrics, from which comparisons, sweeps, figures, reports and the web app take their names,
// labels and units. To add a metric, give summary.json its value, and add a row in metric-table.cc.
#pragma once

#include "analysis/results/warnings/metric-group.h"

#include <string>
#include <vector>

namespace etcdlab::study
{

/// What kind of value a metric is, which decides how it is read. See readings.cc.
enum class MetricSource
{
    EXACT,
    QUORUM,
    COMMIT,
    CUT_OFF,
    OUTAGE,
    BAD_SECONDS,
    FAILED_SHARE,
    DISRUPTION,
    API_OUTAGE,
    CONTROLLERS,
    RECOVERY,
    PODS,
    INSTALL,
    LATENCY,
    THROUGHPUT,
};

/// The comparisons in which a metric means something.
enum class MetricScope
{
    ANY,
    FAULTS, //!< A side has faults, or bad requests on a network that changes.
    NO_FAULTS,
    OPERATIONS, //!< All faults are operations, such as adding a member.
    TIMED,      //!< A side has faults, and the user fixed the same duration for all.
    MIXED_LOAD, //!< A side has both reads and writes, and none has faults.
    FULL_LOAD,  //!< A closed loop or an overload, without faults.
};

enum class MetricUse
{
    PRIMARY, //!< It takes part in verdicts.
    CONTEXT, //!< Summaries show it as well.
    DETAIL,
};

/// The smallest difference that matters is the larger of these two.
struct MetricThreshold
{
    double amount = 0; //!< In the metric's unit.
    double share = 0;  //!< Of the larger value.
};

struct MetricInfo
{
    std::string name;
    std::string label; //!< For tables and axes, where it may have 30 characters.
    std::string unit = {};
    std::string path = {};      //!< A FigurePath.
    std::string clause = {};    //!< A sentence up to the value: "a pod is down for".
    std::string advantage = {}; //!< What it means to be better in it: "writes are faster".
    MetricGroups group = metric_group::OTHER;
    MetricSource source = MetricSource::EXACT;
    MetricThreshold least = {};
    MetricUse use = MetricUse::PRIMARY;
    MetricScope scope = MetricScope::ANY;
    bool moreIsBetter = false;

    /// "Mean write latency (ms)"
    std::string AxisLabel() const
    {
        return unit.empty() ? label : label + " (" + unit + ")";
    }
};

/// Safety comes first, and then availability, latency and throughput.
const std::vector<MetricInfo>& MetricTable();

std::vector<std::string> MetricTableNames();

/// For where a run may have other phases: the label and the clause of a healthy latency say "healthy".
MetricInfo WithPhase(MetricInfo metric);

/// A metric of the table, or "METRIC.KEY" for a value of one of a scenario's `metrics`.
/// @throws InputError with the most similar name
/// @param ofAnyProgram for saved results, which may have metrics that only a user's program registers
MetricInfo MetricNamed(const std::string& name, bool ofAnyProgram = false);

/// "write" for "put"
std::string NounOfOperation(const std::string& operation);

/// What is known of any path. If the table lacks it, less is better.
/// @param name that of its column
MetricInfo MetricAtPath(const std::string& path, const std::string& name);

/// A value of one of a scenario's `metrics`, such as that of "disk" for "e1".
MetricInfo RegisteredMetric(const std::string& metric, const std::string& key);

} // namespace etcdlab::study
