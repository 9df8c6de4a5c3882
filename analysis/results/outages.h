// SPDX-License-Identifier: GPL-2.0-only
// Finds what each API server went through, and why its outage was longer than the failover.
#pragma once

#include "analysis/results/run-result.h"

namespace etcdlab
{

/// Complete a result's outcomes: the short outages, the failover, and the API servers.
/// @param result with its requests, faults and reigns
void AddOutages(const Scenario& scenario, RunResult& result);

/// Whether the load ended during an outage of one of these API servers.
bool HasLowerBound(const std::map<std::string, ApiServerOutcome>& servers);

/// The largest total time for which one API server was down.
Duration LongestDownTime(const Outcomes& outcomes);

/// Whether one API server's outage is more than its share of the cluster's. API servers recover
/// within a few requests of each other.
bool ExceedsClusterOutage(Duration own, Duration cluster);

/// The outages of writes, or else those of all requests.
const Unavailability& ClusterOutages(const Outcomes& outcomes);

} // namespace etcdlab
