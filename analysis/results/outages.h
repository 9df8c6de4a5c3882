// SPDX-License-Identifier: GPL-2.0-only
// The outages of a cluster and of its API servers.
#pragma once

#include "analysis/results/run-result.h"

namespace etcdlab
{

/// Give a result the clients' view, and complete its outcomes: the outages, the failover and the API
/// servers. The outages come from the timelines, or else from the gaps between successes.
/// @param result with its requests, faults and reigns, and its timelines if it has any
void AddOutages(const Scenario& scenario, RunResult& result);

/// The largest total time for which one API server was down.
Duration LongestDownTime(const Outcomes& outcomes);

/// Whether one API server's outage is more than its share of the cluster's. API servers recover
/// within a few requests of each other.
bool ExceedsClusterOutage(Duration own, Duration cluster);

/// The outages of writes, or else those of all requests.
const Unavailability& ClusterOutages(const Outcomes& outcomes);

} // namespace etcdlab
