// SPDX-License-Identifier: GPL-2.0-only
// Measures the steady state of a run: its throughput, how precise its statistics are, and what is in the way.
//
// Consecutive requests are correlated, so confidence intervals come from 20 batch means. That method is
// optimistic, so the intervals of random runs are doubled. Throughput follows from Little's law in a closed
// loop, and is the arrival rate in an open loop. With failed requests, faults, Kubernetes or a changing
// network, it is the sum of the API servers' rates of successful responses.
#pragma once

#include "analysis/results/length/overload.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// The largest half-widths of intervals in a result without a warning, as shares of the values.
inline constexpr double MEAN_WITHIN = 0.05;
inline constexpr double P99_WITHIN = 0.15;
inline constexpr double THROUGHPUT_WITHIN = 0.05;

/// The statistic that is furthest from the precision that is asked of it.
struct Imprecision
{
    std::string statistic = {}; //!< "put p99", "throughput"
    double share = 0;           //!< Half of its interval, as a share of it.
    double within = 1;          //!< What is asked.

    /// How many times as long the run must be; at most 1 if it is long enough.
    double Factor() const
    {
        return share * share / (within * within);
    }
};

struct SteadyState
{
    double throughput = 0; //!< Of all clients, per second.
    Intervals intervals = {};
    Imprecision widest = {};
    Imprecision ofUntil = {}; //!< Of the metric that the scenario's `until` names.

    std::optional<Overload> overload = {};

    // The rest is only found if the scenario has a steady state to find.
    std::uint64_t transient = 0; //!< Measured requests of each client that belong to the start-up.
    double drift = 0;            //!< The change of latency during the run, as a share of its mean.
    /// How many times as long the run must be to replace the requests in flight often enough.
    double turnoverFactor = 0;
    /// A rare event that the scenario describes, that would change the result, and that the run
    /// was too short to meet: "slow fsyncs of e1". Empty if there is none.
    std::string unsampled = {};
    double unsampledFactor = 0; //!< How many times as long the run must be for that.
    /// Whether the database reached its quota, which ends any steady state.
    bool filledDatabase = false;
};

/// @param result with its requests, members, outcomes and utilization
SteadyState AnalyzeSteadyState(const Scenario& scenario, const RunResult& result);

/// The same if it is already known whether the run was overloaded.
SteadyState AnalyzeWithOverload(const Scenario& scenario,
                                const RunResult& result,
                                const std::optional<Overload>& overload);

} // namespace etcdlab
