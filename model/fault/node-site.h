// SPDX-License-Identifier: GPL-2.0-only
// What faults can do to the processes of a node other than its member and its proxy.
#pragma once

#include "model/fault/fault-type.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// A FaultSite may be one, too.
class NodeSite
{
  public:
    virtual ~NodeSite() = default;

    /// Stop the node's API server, scheduler, controller manager or kubelets, if it has any.
    /// @param withoutPower whether the node then drops connections silently instead of refusing them
    virtual Undo StopNode(const std::string& node, bool withoutPower) = 0;
};

/// Cut the links of these nodes, so that no peer learns of what follows, and kill their processes.
/// @param network further ends of links that go down, such as the name of the nodes' site
Undo PowerOff(const std::vector<std::string>& nodes,
              const std::string& network,
              const FaultScope& scope,
              FaultSite& site);

} // namespace etcdlab
