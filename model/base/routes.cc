// SPDX-License-Identifier: GPL-2.0-only
#include "model/base/routes.h"

#include "model/base/nearest.h"

#include <set>
#include <stdexcept>
#include <tuple>

namespace etcdlab
{

NodePair
MakeNodePair(const std::string& a, const std::string& b)
{
    return a < b ? NodePair(a, b) : NodePair(b, a);
}

Routes::Routes(const std::vector<std::string>& nodes, const std::map<NodePair, Duration>& delays)
    : Routes(nodes, delays, {})
{
}

Routes::Routes(const std::vector<std::string>& nodes,
               const std::map<NodePair, Duration>& delays,
               const std::set<std::string>& routers)
    : m_nodes(nodes),
      m_neighbours(nodes.size()),
      m_routes(nodes.size())
{
    for (std::size_t i = 0; i < nodes.size(); ++i)
    {
        if (!m_index.emplace(nodes[i], i).second)
        {
            throw std::invalid_argument("node \"" + nodes[i] + "\" is given twice");
        }
    }
    for (const auto& [ends, delay] : delays)
    {
        if (ends.first >= ends.second)
        {
            throw std::invalid_argument(
                "a link must connect two different nodes, named in sorted order; found \"" +
                ends.first + "\", \"" + ends.second + "\"");
        }
        const std::size_t a = Index(ends.first);
        const std::size_t b = Index(ends.second);
        m_neighbours[a][b] = delay;
        m_neighbours[b][a] = delay;
    }
    for (const auto& router : routers)
    {
        m_routers.insert(Index(router));
    }
}

Routes
Routes::Avoiding(const std::set<NodePair>& failed) const
{
    Routes routes = *this;
    routes.m_routes.assign(m_nodes.size(), {});
    routes.m_working = failed.empty() ? Neighbours() : m_neighbours;
    for (const auto& [a, b] : failed)
    {
        routes.m_working[Index(a)].erase(Index(b));
        routes.m_working[Index(b)].erase(Index(a));
    }
    return routes;
}

const std::vector<Routes::Route>&
Routes::To(std::size_t to) const
{
    auto& routes = m_routes[to];
    if (routes.empty())
    {
        routes = Compute(to, m_neighbours);
        const auto detours = m_working.empty() ? std::vector<Route>() : Compute(to, m_working);
        for (std::size_t from = 0; from < detours.size(); ++from)
        {
            routes[from] = detours[from].next == NOWHERE ? routes[from] : detours[from];
        }
    }
    return routes;
}

std::vector<Routes::Route>
Routes::Compute(std::size_t to, const Neighbours& neighbours) const
{
    std::vector<Route> routes(m_nodes.size());
    routes[to] = {to, Duration{0}};
    const auto usesDirectLink = [&](std::size_t node) {
        const bool betweenHosts = !m_routers.contains(node) && !m_routers.contains(to);
        return (betweenHosts ? m_neighbours : neighbours)[to].contains(node);
    };

    // Dijkstra's frontier. Neighbours always use their direct link, so their delays are final.
    std::set<std::tuple<Duration, std::size_t>> frontier;
    for (const auto& [node, delay] : neighbours[to])
    {
        routes[node] = {to, delay};
        frontier.emplace(delay, node);
    }
    while (!frontier.empty())
    {
        const auto [label, via] = *frontier.begin();
        frontier.erase(frontier.begin());
        if (!m_routers.empty() && !m_routers.contains(via))
        {
            continue;
        }
        for (const auto& [node, delay] : neighbours[via])
        {
            if (node == to || usesDirectLink(node))
            {
                continue;
            }
            Route& route = routes[node];
            if (route.next == NOWHERE || label + delay < route.delay)
            {
                frontier.erase({route.delay, node});
                route = {via, label + delay};
                frontier.emplace(route.delay, node);
            }
        }
    }
    return routes;
}

std::size_t
Routes::Index(const std::string& node) const
{
    const auto found = m_index.find(node);
    if (found == m_index.end())
    {
        throw std::invalid_argument(UnknownName(node, m_nodes));
    }
    return found->second;
}

std::optional<Duration>
Routes::Delay(const std::string& from, const std::string& to) const
{
    const Route& route = To(Index(to))[Index(from)];
    if (route.next == NOWHERE)
    {
        return std::nullopt;
    }
    return route.delay;
}

std::vector<std::string>
Routes::Path(const std::string& from, const std::string& to) const
{
    const std::size_t last = Index(to);
    std::size_t node = Index(from);
    if (To(last)[node].next == NOWHERE)
    {
        return {};
    }
    std::vector<std::string> path{from};
    while (node != last)
    {
        node = To(last)[node].next;
        path.push_back(m_nodes[node]);
    }
    return path;
}

std::optional<std::string>
Routes::NextHop(const std::string& from, const std::string& to) const
{
    const Route& route = To(Index(to))[Index(from)];
    if (from == to || route.next == NOWHERE)
    {
        return std::nullopt;
    }
    return m_nodes[route.next];
}

std::vector<NodePair>
Routes::Unreachable() const
{
    std::set<NodePair> pairs;
    for (std::size_t to = 0; to < m_nodes.size(); ++to)
    {
        for (std::size_t from = 0; from < m_nodes.size(); ++from)
        {
            if (To(to)[from].next == NOWHERE)
            {
                pairs.insert(MakeNodePair(m_nodes[from], m_nodes[to]));
            }
        }
    }
    return {pairs.begin(), pairs.end()};
}

} // namespace etcdlab
