// SPDX-License-Identifier: GPL-2.0-only
// What a run shows of one metric, and what the runs with each leader show of all metrics.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

/// In a sweep, the cell of a time that goes on until a repair.
inline constexpr const char* LASTING_TEXT = "lasting";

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
    double below = 0; //!< The distance to the lower end of its confidence interval.
    double above = 0; //!< The distance to the upper end.
    /// Whether an election or another single random event decides it. One run then has no interval.
    bool isRandom = false;

    Unbounded unbounded = Unbounded::NO;
    double severity = 0; //!< If it is unbounded: the share that is affected.
    double since = 0;    //!< If it is lasting: from when, in seconds of the load.
    double lasting = 0;  //!< If it is lasting: the part of the value that its share accounts for.

    /// Whether it is the healthy latency of a run without faults, in place of a later phase's.
    bool standsIn = false;
    double failedShare = 0; //!< Of the requests behind a latency.
    double basis = 0;       //!< A setting that defines it, and must be equal on both sides.
    double workers = 0;     //!< Of the Kubernetes cluster behind a latency.

    bool operator==(const Reading&) const = default;

    bool IsBounded() const
    {
        return unbounded == Unbounded::NO;
    }
};

/// Each has a weight above 0.
using WeightedReadings = std::vector<std::pair<Reading, double>>;

/// Runs may share their seed, so their errors are taken to add up instead of cancelling out.
Reading MeanOfReadings(const WeightedReadings& readings);

/// The run of a scenario with one of its possible leaders.
struct LeaderReadings
{
    std::string leader;
    std::vector<std::string> equivalent = {}; //!< Further members that differ only in their names.
    /// By the name in the table of metrics, or else by the path in summary.json.
    std::map<std::string, Reading> metrics = {};

    bool operator==(const LeaderReadings&) const = default;

    /// The number of members that it stands for.
    double Weight() const
    {
        return static_cast<double>(1 + equivalent.size());
    }
};

/// The weighted mean of each metric, over the leaders that have it.
std::map<std::string, Reading> MeanOverLeaders(const std::vector<LeaderReadings>& leaders);

} // namespace etcdlab
