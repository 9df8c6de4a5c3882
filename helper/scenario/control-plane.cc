// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/control-plane.h"

#include "model/base/contains.h"
#include "model/fault/fault-checks.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// The first of `nodes` that a fault targets or cuts off, by its name or its site. Empty: none.
std::string
AffectedNode(const FaultConfig& fault,
             const std::vector<std::string>& nodes,
             const TopologyConfig& topology,
             const std::string& leader)
{
    if (HasEffect(fault.type.name, {FaultEffect::MOVES_LEADER, FaultEffect::SAVES_SNAPSHOT}))
    {
        return ""; // these leave their target intact
    }
    const auto groups = fault.Find<NodeGroups>("groups").value_or(
        NodeGroups{{fault.Target() == LEADER_TARGET ? leader : fault.Target()}});
    const auto domains = topology.FailureDomains();
    std::vector<std::string> smallest;
    for (const auto& names : groups)
    {
        auto affected = nodes;
        std::erase_if(affected, [&](const auto& node) {
            return std::ranges::none_of(names, [&](const auto& name) {
                return name == node || (domains.contains(name) && Contains(domains.at(name), node));
            });
        });
        if (!affected.empty() && (smallest.empty() || affected.size() < smallest.size()))
        {
            smallest = affected;
        }
    }
    return smallest.empty() ? "" : smallest.front();
}

} // namespace

std::string
StatedLeaseHolder(const Scenario& scenario, const std::string& leader)
{
    const auto nodes = scenario.ClientNodes();
    auto holder = scenario.kubernetes ? scenario.kubernetes->leaderElection.holder : "";
    for (const auto i : InOrder(scenario.faults))
    {
        const auto& fault = scenario.faults[i];
        holder = holder.empty() ? AffectedNode(fault, nodes, scenario.topology, leader) : holder;
    }
    return holder;
}

std::vector<std::string>
ControlPlaneNodes(const Scenario& scenario, const std::string& leader)
{
    auto nodes = scenario.AllApiServers();
    const auto stated = StatedLeaseHolder(scenario, leader);
    const auto holder = stated.empty() ? leader : stated; // The order of the names does not matter.
    std::stable_partition(
        nodes.begin(), nodes.end(), [&holder](const auto& node) { return node == holder; });
    return nodes;
}

bool
LeavesWithItsMember(const Scenario& scenario, const std::string& node)
{
    const auto givesEndpoints = [&node](const FaultConfig& fault) {
        return fault.Find<std::vector<std::string>>("endpoints") &&
               (fault.Target().empty() || fault.Target() == node);
    };
    return Contains(scenario.AllApiServers(), node) &&
           std::ranges::none_of(scenario.faults, givesEndpoints);
}

bool
ProbesApi(const Scenario& scenario)
{
    return scenario.kubernetes && scenario.HasScheduledEvents();
}

} // namespace etcdlab
