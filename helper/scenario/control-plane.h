// SPDX-License-Identifier: GPL-2.0-only
// What a scenario implies for its Kubernetes control plane.
#pragma once

#include "helper/scenario/scenario.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// The node that the scenario names as the holder of the leader-election leases, or else the one that its
/// first fault hits. Empty if there is neither. @param leader etcd's leader, for faults that target it
std::string StatedLeaseHolder(const Scenario& scenario, const std::string& leader);

/// The nodes of the API servers, beginning with the one that initially holds the leases and the
/// virtual IP. That is StatedLeaseHolder, or else the leader's node.
std::vector<std::string> ControlPlaneNodes(const Scenario& scenario, const std::string& leader);

/// Whether removing this member also removes an API server on its node. One that a fault gives other endpoints stays.
bool LeavesWithItsMember(const Scenario& scenario, const std::string& node);

/// Whether a probe measures the API's availability. Without a reason, it would only add load.
bool ProbesApi(const Scenario& scenario);

} // namespace etcdlab
