// SPDX-License-Identifier: GPL-2.0-only
// A whole node loses power or reboots, with everything that runs on it.
#include "model/base/contains.h"
#include "model/base/nearest.h"
#include "model/fault/power-off.h"

namespace etcdlab
{

namespace
{

Undo
AllOf(std::vector<Undo> undos)
{
    return [undos = std::move(undos)] {
        for (const auto& undo : undos)
        {
            undo();
        }
    };
}

void
StopProcesses(const std::string& node, bool withoutPower, FaultSite& site, std::vector<Undo>& undos)
{
    undos.push_back(site.StopNode(node, withoutPower));
    if (site.Exists(node))
    {
        undos.push_back(withoutPower ? site.Crash(node) : site.StopGracefully(node));
    }
    if (site.Exists(PROXY_PREFIX + node))
    {
        undos.push_back(site.Crash(PROXY_PREFIX + node));
    }
}

class NodeFault : public FaultType
{
  public:
    explicit NodeFault(bool withoutPower)
        : m_withoutPower(withoutPower)
    {
    }

    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        const auto target = config.Target();
        if (target == LEADER_TARGET || Contains(scope.nodes, target))
        {
            return std::nullopt;
        }
        auto known = scope.nodes;
        known.emplace_back(LEADER_TARGET);
        return FaultProblem{"target",
                            scope.sites.contains(target)
                                ? target + " is a site: expected a node, or the fault site-loss"
                                : UnknownName(target, known, "node")};
    }

    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override
    {
        const auto node = config.Target() == LEADER_TARGET ? site.Leader() : config.Target();
        if (node.empty())
        {
            return {};
        }
        if (m_withoutPower)
        {
            return {node, PowerOff({node}, node, scope, site)};
        }
        std::vector<Undo> undos;
        StopProcesses(node, false, site, undos);
        return {node, AllOf(std::move(undos))};
    }

    /// Never at random: site-loss and graceful-stop already do the same to the members.
    std::optional<FaultConfig> Draw(const FaultScope& /*scope*/,
                                    const UniformSource& /*random*/) const override
    {
        return std::nullopt;
    }

    std::vector<std::string> Touches(const FaultConfig& config,
                                     const FaultScope& scope) const override
    {
        return Contains(scope.members, config.Target()) ? std::vector{config.Target()}
                                                        : std::vector<std::string>();
    }

  private:
    bool m_withoutPower;
};

Setting
NodeSetting()
{
    return {"target",
            "",
            {.help = "The name of a node, or leader for the node of etcd's leader", .kind = "node"},
            Setting::Presence::NEEDED};
}

const bool powerOffRegistered = AddFault(
    "power-off",
    "cuts the power to a node: all its processes die, and it stops responding without closing its "
    "connections",
    {.effects = {FaultEffect::STOPS_MEMBER,
                 FaultEffect::STOPS_NODE,
                 FaultEffect::CUTS_POWER,
                 FaultEffect::CUTS_LINKS},
     .clause = "% lost power",
     .mark = "power lost",
     .ending = "power restored",
     .narration = {"% loses power.", "Power is restored at %."}},
    {ForSetting(), NodeSetting()},
    [](const Settings&) { return std::make_unique<NodeFault>(true); });

const bool rebootRegistered = AddFault(
    "reboot",
    "shuts a node down gracefully and starts it again: its member transfers leadership, and its "
    "API server closes its connections",
    {.effects = {FaultEffect::STOPS_MEMBER, FaultEffect::SHUTS_DOWN, FaultEffect::STOPS_NODE},
     .clause = "% was rebooted",
     .mark = "shut down",
     .ending = "started",
     .narration = {"% begins a graceful reboot."}},
    {{"for",
      Duration{0},
      {.help = "Time from the shutdown until the node's processes start again",
       .min = 1,
       .max = LONGEST_FAULT},
      Setting::Presence::NEEDED},
     NodeSetting()},
    [](const Settings&) { return std::make_unique<NodeFault>(false); });

} // namespace

Undo
PowerOff(const std::vector<std::string>& nodes,
         const std::string& network,
         const FaultScope& scope,
         FaultSite& site)
{
    std::vector<Undo> undos;
    for (const auto& [ends, link] : scope.links)
    {
        const auto& [a, b] = ends;
        if (Contains(nodes, a) || Contains(nodes, b) || a == network || b == network)
        {
            undos.push_back(site.CutLink(a, b));
            undos.push_back(site.CutLink(b, a));
        }
    }
    for (const auto& node : nodes)
    {
        StopProcesses(node, true, site, undos);
    }
    return AllOf(std::move(undos));
}

} // namespace etcdlab
