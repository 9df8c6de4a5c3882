// SPDX-License-Identifier: GPL-2.0-only
// Finds what each API server went through, and why its outage was longer than the failover.
#pragma once

#include "analysis/results/run-result.h"

namespace etcdlab
{

/// Complete a result's outcomes: the short outages, the failover, and the API servers.
/// @param result with its requests, faults and reigns
void AddOutages(RunResult& result);

/// Whether the load ended too early to show how long an outage lasts.
bool LoadEndedEarly(const RunFacts& facts);

/// Whether one API server's outage is more than its share of the cluster's. API servers recover
/// within a few requests of each other.
bool ExceedsClusterOutage(Duration own, Duration cluster);

/// The outages of writes, or else those of all requests.
const Unavailability& ClusterOutages(const Outcomes& outcomes);

/// Whether an outage of the whole cluster lasts until the end of the run.
bool ClusterStaysDown(const Outcomes& outcomes);

} // namespace etcdlab
