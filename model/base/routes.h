// SPDX-License-Identifier: GPL-2.0-only
// The routes that packets take between nodes, and their delays.
#pragma once

#include "model/base/units.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// Two nodes joined by a link, the lesser name first.
using NodePair = std::pair<std::string, std::string>;

/// The pair of two names in the order NodePair has.
NodePair MakeNodePair(const std::string& a, const std::string& b);

/**
 * Routes from every node to every other.
 *
 * Two nodes that have a link always use it, whatever its delay. Other nodes reach each other over
 * their neighbours, by the least total delay. Ties are broken by the order of the nodes.
 *
 * Every node forwards by destination alone. For each destination, its neighbours use their direct
 * links, and Dijkstra's algorithm finds the routes of the others. This makes no loops. Because
 * direct links are always used, the way there and the way back may differ between other nodes.
 * In a network with routers, only these forward.
 */
class Routes
{
  public:
    /**
     * @param nodes their names
     * @param delays one-way delay of each link, the mean of both directions
     * @throws std::invalid_argument if a name comes twice, a link's end is not a node, or a link's
     *         first end is not the lesser name
     */
    Routes(const std::vector<std::string>& nodes, const std::map<NodePair, Duration>& delays);

    /// @param routers those of `nodes` that are routers
    Routes(const std::vector<std::string>& nodes,
           const std::map<NodePair, Duration>& delays,
           const std::set<std::string>& routers);

    /// The routes once the network has converged after a failure of links. A route stays as it is
    /// if there is no other one, or if it is the direct link between two nodes that are no routers.
    Routes Avoiding(const std::set<NodePair>& failed) const;

    /// Sum of the one-way delays on the route; 0 to the same node; nothing if there is no route.
    std::optional<Duration> Delay(const std::string& from, const std::string& to) const;

    /// The nodes on the route, with both ends; one name to the same node; empty if there is none.
    std::vector<std::string> Path(const std::string& from, const std::string& to) const;

    /// The node after `from` on the route; nothing to the same node, or if there is no route.
    std::optional<std::string> NextHop(const std::string& from, const std::string& to) const;

    /// The pairs without a route between them, ordered.
    std::vector<NodePair> Unreachable() const;

  private:
    static constexpr std::size_t NOWHERE = static_cast<std::size_t>(-1);

    /// One node's route to one destination.
    struct Route
    {
        std::size_t next = NOWHERE; //!< index of the next hop
        Duration delay{0};          //!< total one-way delay; meaningless if `next` is NOWHERE
    };

    using Neighbours = std::vector<std::map<std::size_t, Duration>>; //!< by node

    /// The routes of all nodes to one destination. They are computed when they are first needed.
    const std::vector<Route>& To(std::size_t to) const;
    std::vector<Route> Compute(std::size_t to, const Neighbours& neighbours) const;

    /// @throws std::invalid_argument if there is no such node; the message has the nearest name
    std::size_t Index(const std::string& node) const;

    std::vector<std::string> m_nodes;
    std::map<std::string, std::size_t> m_index;
    std::set<std::size_t> m_routers;
    Neighbours m_neighbours;
    Neighbours m_working; //!< without the failed links; empty if none has failed
    mutable std::vector<std::vector<Route>> m_routes; //!< [destination][from]
};

} // namespace etcdlab
