// SPDX-License-Identifier: GPL-2.0-only
// The workload of an imported scenario, from the members' request counters.
#pragma once

#include "analysis/real/import/imported-cluster.h"
#include "analysis/real/import/peer-links.h"

namespace etcdlab::real
{

/// @param imported already has its members
/// @return the requests per second, or 0 if no input shows any
double AddLoad(const ClusterEvidence& evidence,
               const ClusterMembers& members,
               ImportedCluster& imported);

} // namespace etcdlab::real
