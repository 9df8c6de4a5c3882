// SPDX-License-Identifier: GPL-2.0-only
// Groups of nodes that cannot reach each other on any route.
#include "model/base/contains.h"
#include "model/fault/fault-type.h"

#include <algorithm>
#include <set>

namespace etcdlab
{

namespace
{

/// The groups as they are given: of nodes and sites.
NodeGroups
Groups(const FaultConfig& config)
{
    return config.Find<NodeGroups>("groups").value_or(NodeGroups{});
}

/// The nodes that a name in a group means: those of a site, or one.
std::vector<std::string>
NodesOf(const std::string& name, const FaultScope& scope)
{
    const auto site = scope.sites.find(name);
    return site == scope.sites.end() ? std::vector{name} : site->second;
}

/// The groups, of nodes only. If there is only one, all other nodes are the second.
NodeGroups
AllGroups(const FaultConfig& config, const FaultScope& scope)
{
    NodeGroups groups;
    for (const auto& names : Groups(config))
    {
        auto& group = groups.emplace_back();
        for (const auto& name : names)
        {
            const auto nodes = NodesOf(name, scope);
            group.insert(group.end(), nodes.begin(), nodes.end());
        }
    }
    if (groups.size() == 1)
    {
        auto others = scope.nodes;
        std::erase_if(others, [&groups](const auto& node) { return Contains(groups[0], node); });
        groups.push_back(others);
    }
    return groups;
}

class PartitionFault : public FaultType
{
  public:
    std::optional<FaultProblem> Check(const FaultConfig& config,
                                      const FaultScope& scope) const override
    {
        auto known = scope.nodes;
        for (const auto& [site, nodes] : scope.sites)
        {
            known.push_back(site);
        }
        std::set<std::string> seen;
        const auto groups = Groups(config);
        for (std::size_t i = 0; i < groups.size(); ++i)
        {
            const auto at = "groups/" + std::to_string(i);
            if (groups[i].empty())
            {
                return FaultProblem{at, "expected at least one node, found none"};
            }
            for (std::size_t j = 0; j < groups[i].size(); ++j)
            {
                const auto& name = groups[i][j];
                const auto place = at + "/" + std::to_string(j);
                if (!Contains(known, name))
                {
                    return FaultProblem{
                        place,
                        UnknownName(name, known, scope.sites.empty() ? "node" : "node or site")};
                }
                const auto nodes = NodesOf(name, scope);
                if (nodes.empty())
                {
                    return FaultProblem{place, "there is no node in site " + name};
                }
                for (const auto& node : nodes)
                {
                    if (!seen.insert(node).second)
                    {
                        return FaultProblem{place, "node " + node + " is given twice"};
                    }
                }
            }
        }
        if (AllGroups(config, scope).back().empty())
        {
            return FaultProblem{
                "groups",
                "the only group contains all nodes, so there is nothing to partition it from"};
        }
        return std::nullopt;
    }

    Struck Strike(const FaultConfig& config,
                  const FaultScope& scope,
                  FaultSite& site) const override
    {
        const auto groups = AllGroups(config, scope);
        const bool oneWay = config.Find<bool>("one_way").value_or(false);
        std::vector<Undo> undos;
        std::string target;
        for (std::size_t i = 0; i < groups.size(); ++i)
        {
            target += (i == 0 ? "" : oneWay && i == 1 ? " -> " : " | ") + Joined(groups[i]);
            for (std::size_t j = 0; j < groups.size(); ++j)
            {
                if (i != j && (i == 0 || !oneWay))
                {
                    BlockAll(groups[i], groups[j], site, undos);
                }
            }
        }
        const auto heal = [undos] {
            for (const auto& undo : undos)
            {
                undo();
            }
        };
        const auto countMembers = [members = AllMembers(scope)](const auto& group) {
            return std::ranges::count_if(
                group, [&members](const auto& node) { return Contains(members, node); });
        };
        return {.target = target,
                .heal = heal,
                .targets = *std::ranges::min_element(groups, {}, countMembers)};
    }

    /// Cuts off random members: at least one, at most half of them, rounded up.
    std::optional<FaultConfig> Draw(const FaultScope& scope,
                                    const UniformSource& random) const override
    {
        FaultConfig config;
        std::vector<std::string> away;
        std::vector<std::string> rest = scope.members;
        const auto count =
            1 + static_cast<std::size_t>(random() * static_cast<double>(rest.size()) / 2);
        while (away.size() < count && rest.size() > 1)
        {
            away.push_back(PickOne(rest, random));
            std::erase(rest, away.back());
        }
        if (away.empty())
        {
            return std::nullopt;
        }
        NodeGroups groups = {away};
        if (random() < 0.5)
        {
            groups.push_back(rest); // clients reach both sides
        }
        if (random() < 0.3)
        {
            config.Set("one_way", true);
        }
        config.Set("groups", groups);
        return config;
    }

    std::vector<std::string> Touches(const FaultConfig& config,
                                     const FaultScope& scope) const override
    {
        // Only the largest group can still take part.
        auto groups = AllGroups(config, scope);
        for (auto& group : groups)
        {
            std::erase_if(group,
                          [&scope](const auto& node) { return !Contains(scope.members, node); });
        }
        const auto largest =
            std::max_element(groups.begin(), groups.end(), [](const auto& a, const auto& b) {
                return a.size() < b.size();
            });
        std::vector<std::string> touched;
        for (auto group = groups.begin(); group != groups.end(); ++group)
        {
            if (group != largest)
            {
                touched.insert(touched.end(), group->begin(), group->end());
            }
        }
        return touched;
    }

  private:
    static void BlockAll(const std::vector<std::string>& from,
                         const std::vector<std::string>& to,
                         FaultSite& site,
                         std::vector<Undo>& undos)
    {
        for (const auto& a : from)
        {
            for (const auto& b : to)
            {
                undos.push_back(site.Block(a, b));
            }
        }
    }
};

const bool partitionRegistered = AddFault(
    "partition",
    "partitions the network into groups of nodes, in both directions or in one (one_way)",
    {.effects = {FaultEffect::CUTS_PATHS},
     .clause = "% was cut off by a partition",
     .mark = "partitioned",
     .ending = "reconnected",
     .narration = {"The network is partitioned: %.", "The partition ends."}},
    {ForSetting(),
     {"groups",
      NodeGroups{},
      {.help = "Groups of nodes or sites. Nodes in different groups cannot reach each other. A "
               "single group is isolated from all other nodes"},
      Setting::Presence::NEEDED},
     {"one_way",
      false,
      {.help = "Whether the partition is asymmetric: packets from the first group are lost, but "
               "packets to it arrive"},
      Setting::Presence::OPTIONAL}},
    [](const Settings&) { return std::make_unique<PartitionFault>(); });

} // namespace

} // namespace etcdlab
