// SPDX-License-Identifier: GPL-2.0-only
// A site without power: its processes die, and nothing there answers until the power is back.
#include "model/base/contains.h"
#include "model/fault/power-off.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// A router, or a node that is in no site, is a site of its own.
bool
IsLoneNode(const std::string& name, const FaultScope& scope)
{
    return (Contains(scope.nodes, name) || Contains(scope.routers, name)) &&
           std::ranges::none_of(scope.sites,
                                [&name](const auto& site) { return Contains(site.second, name); });
}

std::vector<std::string>
NodesOfSite(const std::string& name, const FaultScope& scope)
{
    return scope.sites.contains(name) ? scope.sites.at(name) : std::vector{name};
}

class SiteLossFault : public FaultType
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        if (IsLoneNode(config.Target(), scope))
        {
            return std::nullopt;
        }
        if (scope.sites.empty())
        {
            return FaultProblem{
                "target", "there are no sites: define them in topology.sites, or name a node"};
        }
        const auto site = scope.sites.find(config.Target());
        if (site == scope.sites.end())
        {
            std::vector<std::string> known;
            for (const auto& [name, nodes] : scope.sites)
            {
                known.push_back(name);
            }
            return FaultProblem{"target", UnknownName(config.Target(), known, "site")};
        }
        if (site->second.empty())
        {
            return FaultProblem{"target", "there is no node in site " + config.Target()};
        }
        return std::nullopt;
    }

    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override
    {
        const auto target = config.Target();
        const auto nodes = NodesOfSite(target, scope);
        return {.target = target, .heal = PowerOff(nodes, target, scope, site), .targets = nodes};
    }

    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override
    {
        std::vector<std::string> sites;
        for (const auto& [site, nodes] : scope.sites)
        {
            if (!nodes.empty())
            {
                sites.push_back(site);
            }
        }
        if (sites.empty())
        {
            return std::nullopt;
        }
        FaultConfig config;
        config.Set("target", PickOne(sites, random));
        return config;
    }

    std::vector<std::string> Touches(const FaultConfig& config,
                                     const FaultScope& scope) const override
    {
        auto touched = NodesOfSite(config.Target(), scope);
        std::erase_if(touched,
                      [&scope](const auto& node) { return !Contains(scope.members, node); });
        return touched;
    }
};

const bool siteLossRegistered = AddFault(
    "site-loss",
    "cuts the power to a site: all its processes die, and its nodes become unreachable",
    {.effects = {FaultEffect::STOPS_MEMBER,
                 FaultEffect::STOPS_NODE,
                 FaultEffect::CUTS_POWER,
                 FaultEffect::CUTS_LINKS},
     .clause = "% lost power",
     .mark = "power lost",
     .ending = "power restored",
     .narration = {"% loses power.", "Power is restored at %."}},
    {ForSetting(),
     {"target",
      "",
      {.help = "The name of a site, of a region, of a router, or of a node that is in no site",
       .kind = "site"},
      Setting::Presence::NEEDED}},
    [](const Settings&) { return std::make_unique<SiteLossFault>(); });

} // namespace

} // namespace etcdlab
