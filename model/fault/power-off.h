// SPDX-License-Identifier: GPL-2.0-only
// The loss of power, which happens to single nodes and to whole sites.
#pragma once

#include "model/fault/fault-type.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// Cut the links of these nodes, so that no peer learns of what follows, and kill their processes.
/// @param network further ends of links that go down, such as the name of the nodes' site
Undo PowerOff(const std::vector<std::string>& nodes,
              const std::string& network,
              const FaultScope& scope,
              FaultSite& site);

} // namespace etcdlab
