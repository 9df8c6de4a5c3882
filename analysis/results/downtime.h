// SPDX-License-Identifier: GPL-2.0-only
// Totals of the timelines, by which runs are compared. None of them improves because something else is
// broken: without a quorum, every API server is cut off, and no pod is replaced.
#pragma once

#include "analysis/results/summary.h"

#include <cstdint>
#include <optional>

namespace etcdlab
{

/// The share of connections that lead to a leader which can commit, as the mean over the running API
/// servers. It is 0 while none runs. The periods have no reasons.
Timeline MeanOfApiServers(const Timelines& timelines);

/// The length of the periods, each weighted by the share that was false.
Duration WeightedLength(const Timeline& timeline);

/// Of a run without faults. It is unset if there was none.
std::optional<HealthyHarm> HarmOfHealthyRun(const RunFacts& facts);

/// The longest time from a repair until the timelines of commits, of all API servers and of `voters`
/// are true together. It is unset if nothing was repaired, or if that never happened.
std::optional<Duration> RecoveryTime(const std::vector<LoggedFault>& faults,
                                     const Timelines& timelines,
                                     Timeline voters = {});

/// How many API servers were down at some time.
std::uint64_t ApiServersLost(const Timelines& timelines);

/// The longest time from a site's workers going down until they were back, or until their last pod was
/// replaced. Only a run with timelines and pods has it.
std::optional<Period> LongestPodDowntime(const Summary& run);

} // namespace etcdlab
