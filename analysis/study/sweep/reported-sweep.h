// SPDX-License-Identifier: GPL-2.0-only
// The results of a sweep for a report.
#pragma once

#include "analysis/results/numbers/mean-interval.h"
#include "analysis/results/summary.h"
#include "analysis/study/batch/task.h"
#include "analysis/study/metrics/paired-interval.h"

#include <nlohmann/json.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// The results of all runs of a point.
struct ReportedPoint
{
    std::vector<nlohmann::json>
        values; //!< by parameter: a number in the unit at the end of its name, a text, or null
    std::size_t ok = 0;
    std::size_t failed = 0;
    std::vector<std::vector<double>> metrics; //!< by metric, then by ok run; empty for texts
    /// By metric: of how many requests, at least, each run's quantile is. 0: it is no quantile.
    std::vector<std::uint64_t> requests = {};
    std::optional<std::size_t> number = {}; //!< in the plan; empty: its place among the points
    std::string command = {};               //!< repeats its first run that is ok
    std::vector<std::string> texts = {}; //!< its values as the plan has them, "0.5%"; may be empty
    /// The replication that each value in `metrics` comes from.
    std::vector<std::vector<std::uint64_t>> replications = {};
    std::map<std::string, std::size_t> warnings = {}; //!< By code, how many runs have it.
    std::size_t violated = 0;                         //!< Of the runs that failed.
    bool missesRule = false;   //!< Its interval is longer than the stopping rule allows.
    std::size_t extraRuns = 0; //!< Replications that the plan no longer asks for.
    /// By metric, the runs in which it goes on until a repair. They are not in `metrics`.
    std::map<std::size_t, std::size_t> lasting = {};
};

/// Runs that ended in the same way without a result.
struct ReportedFailure
{
    std::size_t runs = 0;
    RunStatus status = RunStatus::FAILED;
    std::string message;
    std::string command; //!< Repeats the first of them.
};

struct ReportedSweep
{
    std::string name;
    std::vector<std::string> parameters;
    std::vector<std::string> metrics;
    std::vector<ReportedPoint> points;
    std::set<std::size_t> derived = {}; //!< parameters that were calculated from others
    std::vector<ReportedFailure> failures = {};
    std::vector<std::string> paths = {}; //!< of the metrics; may be empty
    std::vector<std::string> names = {}; //!< of the parameters in the plan; may be empty
    std::set<std::size_t> sampled = {};  //!< parameters whose values were drawn
    std::size_t planned = 0;             //!< the plan's points, with runs or not; 0: not known
    std::string version = {};            //!< that made the runs
    std::map<std::string, std::size_t> warnings = {}; //!< By code, how many runs have it.
    std::uint64_t missingRuns = 0;  //!< Of the plan. A stopping rule may ask for more later.
    std::uint64_t outdatedRuns = 0; //!< They lack a metric that was added to the plan later.
    std::map<std::size_t, std::vector<std::string>> variants =
        {}; //!< By parameter: see WrittenVariants.
    /// Reads the summaries that a point's successful runs kept, by replication. It may be unset.
    std::function<std::map<std::uint64_t, Summary>(const ReportedPoint&)> summariesAt = {};
    std::set<std::size_t> generated = {}; //!< Parameters that identify generated topologies.
    std::string compare = {};             //!< See SweepPlan.
};

/// What the file has, such as "2 of 4 points", if it lacks some of its plan; otherwise empty.
std::string UnfinishedText(const ReportedSweep& sweep);

/// Sort the points so that variants appear in the order in which the plan lists them.
ReportedSweep InWrittenOrder(ReportedSweep sweep);

/// The mean of a metric at a point, with its 95 % interval. If no run has the metric, count is 0.
MeanInterval MetricAt(const ReportedPoint& point, std::size_t metric);

/// The results of two points in each replication that both have.
ResultPairs PairsOf(const ReportedPoint& variant,
                    const ReportedPoint& baseline,
                    std::size_t metric);

/// Whether the value of parameter `a` always determines that of `b`.
bool Determines(const ReportedSweep& sweep, std::size_t a, std::size_t b);

/// The parameters that a chart must show, in order: they vary, and do not follow from others.
std::vector<std::size_t> FreeParameters(const ReportedSweep& sweep);

/// A parameter's values without repetitions: sorted numbers, then texts in order of appearance.
std::vector<nlohmann::json> DistinctValues(const ReportedSweep& sweep, std::size_t parameter);

/**
 * The share of a metric's variance between points that a parameter explains, 0 to 1.
 *
 * With up to 20 values this is the correlation ratio: the variance of the means by value, over the
 * total variance. In a grid this is the parameter's main effect. With more values, or numbers
 * that all differ, it is the square of Spearman's rank correlation, which only sees rising or falling relations.
 */
double ShareOfVariance(const ReportedSweep& sweep, std::size_t parameter, std::size_t metric);

std::string ValueText(const nlohmann::json& value);

} // namespace etcdlab::study
