// SPDX-License-Identifier: GPL-2.0-only
// The outages of a cluster and of its API servers.
#pragma once

#include "analysis/results/run-result.h"

namespace etcdlab
{

/// Complete a result's outcomes: the outages and the API servers. Add the clients' view and the
/// failover unless it has them. The outages come from the timelines. Without
/// any, they are the gaps between successes, from which it infers timelines.
/// @param result with its requests, faults and reigns, and its timelines if it has any
void AddOutages(const Scenario& scenario, RunResult& result);

/// The longest time without a leader in a window, if there was one.
std::optional<Window> LongestFailover(const std::vector<Reign>& reigns, Window within);

/// Whether one API server's outage is more than its share of the cluster's. API servers recover
/// within a few requests of each other.
bool ExceedsClusterOutage(Duration own, Duration cluster);

/// The outages of writes, or else those of all requests.
const Unavailability& ClusterOutages(const Outcomes& outcomes);

} // namespace etcdlab
