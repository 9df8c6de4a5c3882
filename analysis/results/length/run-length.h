// SPDX-License-Identifier: GPL-2.0-only
// Decides whether the warm-up or the measurement of a run must go on, where the scenario leaves that open.
//
// A warm-up is over at once if hardly any request has had to queue. Otherwise it lasts until its second half
// has a steady backlog and a steady latency. A measurement lasts until its confidence intervals are narrow
// enough, and until it has met the rarest event that the scenario describes (steady-state.h).
#pragma once

#include "analysis/results/backlog.h"
#include "analysis/results/length/steady-state.h"

namespace etcdlab
{

/// The requests of all API servers at which a stage of a run ends in any case.
double MostRequestsOfStage(const Scenario& scenario);
/// Likewise, in simulated time.
inline constexpr Duration LONGEST_STAGE = std::chrono::hours(1);

/// The requests of each API server that follow so many, rounded up to whole rounds and bursts.
std::uint64_t InWholeRounds(const Scenario& scenario, double requests);

/// Whether hardly any request has waited for another. @param soFar since the first request
bool IsLightLoad(const Scenario& scenario, std::span<const SentRequest> requests, Window soFar);

/// Whether each quarter of this time was slower than the one before. A slight overload begins so.
bool HasKeptSlowingDown(std::span<const SentRequest> requests, Window soFar);

bool HasSteadyLatency(std::span<const SentRequest> requests, Window stretch);

/// The requests that a run measures at least, so that some of each operation are above Scenario::percentile.
double RequestsForPercentile(const Scenario& scenario);

/// How many times as long a measurement must be; at most 1 if it is long enough.
/// @param scenario with the lengths so far  @param soFar with the requests that have ended
double MissingFactor(const Scenario& scenario, const RunResult& soFar);

} // namespace etcdlab
