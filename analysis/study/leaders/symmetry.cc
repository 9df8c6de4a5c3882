// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/leaders/symmetry.h"

#include "model/base/contains.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace etcdlab::study
{

namespace
{

/// Its place in a list of distinct values, to which it is added if it is new.
template <class Value>
std::size_t
NumberAmong(std::vector<Value>& known, const Value& value)
{
    if (std::ranges::count(known, value) == 0)
    {
        known.push_back(value);
    }
    return std::ranges::find(known, value) - known.begin();
}

/// Whether a setting, a policy or a tie between routes may prefer a node for its name or its position.
bool
MaySingleOutNodes(const Scenario& scenario)
{
    return scenario.proxy || scenario.leaderPolicy || scenario.prometheus ||
           !scenario.interfaces.empty() || !scenario.background.empty() ||
           !scenario.topology.routers.empty() || !scenario.IsFullMesh() ||
           (scenario.Endpoints() != "local" && scenario.client.balancer.name != "round-robin");
}

} // namespace

LayoutSymmetry::LayoutSymmetry(const Scenario& scenario)
    : m_nodes(scenario.NetworkNodes())
{
    const auto& topology = scenario.topology;
    const auto links = scenario.AllLinks();
    const bool areDistinct = MaySingleOutNodes(scenario);
    std::vector<std::tuple<bool, bool, MemberConfig, std::uint64_t>> roles;
    std::vector<std::tuple<bool, LinkConfig, Duration>> ways;
    for (const auto& node : m_nodes)
    {
        const auto site = topology.SiteOf(node);
        m_roles.push_back(
            areDistinct
                ? m_roles.size()
                : NumberAmong(roles,
                              {Contains(topology.members, node),
                               Contains(scenario.ClientNodes(), node),
                               scenario.Member(node),
                               topology.workers.contains(site) ? topology.workers.at(site) : 0}));
        auto& row = m_links.emplace_back();
        for (const auto& other : m_nodes)
        {
            const auto found = links.find(MakeNodePair(node, other));
            const auto link = found == links.end() ? LinkConfig() : found->second;
            row.push_back(NumberAmong(
                ways, {topology.SiteOf(other) == site, link, link.DelayFrom(node < other)}));
        }
    }
}

std::size_t
LayoutSymmetry::ColourOf(const Colours& parts)
{
    return m_colours.try_emplace(parts, m_colours.size()).first->second;
}

std::size_t
LayoutSymmetry::ClassOf(const std::vector<Mark>& marks,
                        const std::string& leader,
                        const std::string& holder)
{
    Colours colours;
    for (const auto& node : m_nodes)
    {
        Colours own = {m_roles[colours.size()], node == leader ? 1U : 0U, node == holder ? 1U : 0U};
        for (const auto& mark : marks)
        {
            own.push_back(Contains(mark.nodes, node) ? 1 + mark.kind : 0);
        }
        colours.push_back(ColourOf(own));
    }
    for (std::size_t distinct = 0; distinct < std::set(colours.begin(), colours.end()).size();)
    {
        distinct = std::set(colours.begin(), colours.end()).size();
        Colours refined;
        for (const auto& row : m_links)
        {
            Colours seen;
            std::ranges::transform(
                row, colours, std::back_inserter(seen), [this](auto link, auto node) {
                    return ColourOf({link, node});
                });
            std::ranges::sort(seen);
            seen.push_back(colours[refined.size()]);
            refined.push_back(ColourOf(seen));
        }
        colours = refined;
    }
    std::ranges::sort(colours);
    return ColourOf(colours);
}

} // namespace etcdlab::study
