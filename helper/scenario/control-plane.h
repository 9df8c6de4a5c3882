// SPDX-License-Identifier: GPL-2.0-only
// What a scenario implies for its Kubernetes control plane.
#pragma once

#include "helper/scenario/scenario.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// The nodes of the API servers, beginning with the one that initially holds the leases and the
/// virtual IP. @param leader etcd's leader, for faults that target it
std::vector<std::string> ControlPlaneNodes(const Scenario& scenario, const std::string& leader);

/// Whether a probe measures the API's availability. Without a reason, it would only add load.
bool ProbesApi(const Scenario& scenario);

} // namespace etcdlab
