// SPDX-License-Identifier: GPL-2.0-only
// Finds the highest request rate that a cluster sustains, or that meets a latency target.
#pragma once

#include "analysis/results/summary.h"
#include "analysis/study/batch/simulator.h"

#include <optional>
#include <vector>

namespace etcdlab::study
{

/// One rate that was simulated.
struct LoadPoint
{
    double offered = 0;             //!< Requests per second, of all API servers together.
    double throughput = 0;          //!< Likewise.
    LatencyStatistics latency = {}; //!< Of all successful requests.
    bool sustained = false;         //!< No request failed, and no backlog grew.
    bool meetsTarget = false;       //!< It is sustained, and its p99 is within any target.
    bool settled = true;            //!< Its latency was about the same throughout the run.
    Utilization busiest = {};
    std::string leader = {};
    bool needsPackets = false;          //!< See NeedsPackets.
    std::vector<Warning> warnings = {}; //!< Of its run.
    double seconds = 0;                 //!< How long its load lasted, with the warm-up.
    bool isLong = false;                //!< Whether its run was long enough to confirm a capacity.
    std::string error = {};             //!< The first one, if requests failed without an overload.

    bool IsOverloaded() const
    {
        return !sustained && error.empty();
    }
};

struct Capacity
{
    std::string scenario;
    std::size_t apiServers = 0;
    std::optional<Duration> target = {}; //!< For the p99.
    std::vector<LoadPoint> curve = {};   //!< By rate.
    /// The highest rate that meets the target, below all that miss it.
    std::optional<LoadPoint> best = {};
    /// The lowest that misses it; none if the search ended before one.
    std::optional<LoadPoint> limit = {};
    bool confirmed = false;                     //!< Whether `best` held in a long run.
    Utilization bottleneck = {};                //!< At `limit`, or at `best` without one.
    std::vector<std::string> freeOfCharge = {}; //!< See RunFacts.
    std::string transport = {};                 //!< Of all runs.
    /// If several leaders were tried: the rate with each, beginning with this one, which is the lowest.
    std::vector<std::pair<double, std::string>> byLeader = {};
};

/// The search ends when the two rates that bound the capacity differ by less than this share.
inline constexpr double CAPACITY_WITHIN = 0.06;

/**
 * Simulate the scenario's requests at rising rates, and narrow down where it stops keeping up.
 *
 * It searches with each possible leader, and returns the lowest capacity.
 *
 * @param label of the scenario, for messages
 * @throws InputError if it has faults, a Kubernetes cluster or logged requests
 */
Capacity FindCapacity(const Scenario& scenario,
                      const std::string& label,
                      std::optional<Duration> target,
                      const Simulator& simulator);

} // namespace etcdlab::study
