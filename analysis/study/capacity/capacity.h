// SPDX-License-Identifier: GPL-2.0-only
// Finds the value of a setting at which a cluster stops keeping up, or stops meeting its objectives.
#pragma once

#include "analysis/study/batch/shorthand.h"
#include "analysis/study/review/checked-value.h"

#include <optional>
#include <vector>

namespace etcdlab::study
{

/// One value that was simulated.
struct Trial
{
    double value = 0;      //!< See PlanValue::number. A rate is that of all API servers together.
    std::string text = {}; //!< With its unit.
    double throughput = 0; //!< Requests per second, of all API servers together.
    LatencyStatistics latency = {}; //!< Of all successful requests.
    bool sustained = false; //!< No backlog grew, and no request failed unless there were faults.
    std::vector<CheckedValue> checks = {}; //!< By objective.
    bool settled = true;                   //!< Its latency was about the same throughout the run.
    Utilization busiest = {};
    std::string leader = {};
    bool needsPackets = false;          //!< See NeedsPackets.
    std::vector<Warning> warnings = {}; //!< Of its run.
    double seconds = 0;                 //!< How long its load lasted, with the warm-up.
    bool isLong = true;                 //!< Whether its run was long enough to confirm a limit.
    std::string error = {};             //!< Why it is not sustained, unless it is overloaded.

    bool IsOverloaded() const
    {
        return !sustained && error.empty();
    }

    /// Whether it is sustained, and misses no objective.
    bool Passes() const;
};

struct Capacity
{
    enum Axis
    {
        RATE,
        WORKERS,
        SETTING
    };

    std::string scenario;
    Axis axis = RATE;
    bool hasWorstLeaders =
        false;            //!< Whether trials have the values of the worst of several leaders.
    std::string key = {}; //!< As for --set.
    std::vector<Objective> objectives = {};
    double within = 0; //!< The search ends when `best` and `limit` differ by less than this share.
    std::size_t apiServers = 0;
    std::vector<Trial> curve = {}; //!< By value.
    /// At the first change of the result, the value that passes. Without a change, the highest if all pass.
    std::optional<Trial> best = {};
    /// Its neighbour that fails. Without a change, the lowest if all fail.
    std::optional<Trial> limit = {};
    std::vector<std::string> freeOfCharge = {}; //!< See RunFacts.
    std::string transport = {};                 //!< Of the last run.
    /// If a rate was sought with several leaders: that with each, beginning with this one, the lowest.
    std::vector<std::pair<double, std::string>> byLeader = {};

    /// At `limit`, or at `best` without one.
    const Utilization& Bottleneck() const;

    /// Whether the result changes at most once along the curve.
    bool IsMonotonic() const;
};

struct CapacityQuestion
{
    std::string label; //!< Of the scenario, for messages.
    ScenarioReader read;
    std::vector<std::string> settings = {};
    /// KEY or KEY=FROM..TO. Empty: the request rate, or with Kubernetes the number of workers.
    std::string vary = {};
    std::vector<std::string> objectives = {}; //!< As for --objective.
};

/// A value passes only if it does with every possible leader. @throws InputError
Capacity FindCapacity(const CapacityQuestion& question, const Repeater& repeater);

} // namespace etcdlab::study
