// SPDX-License-Identifier: GPL-2.0-only
// Builds the network of a scenario.
#pragma once

#include "helper/scenario/scenario.h"
#include "model/transport/wan.h"

namespace etcdlab
{

/// Add the nodes, routers, links and lines to an empty Wan, install it, and assign its streams.
void BuildNetwork(const Scenario& scenario, Wan& wan);

} // namespace etcdlab
