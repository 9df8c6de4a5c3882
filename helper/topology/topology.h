// SPDX-License-Identifier: GPL-2.0-only
// Which nodes a scenario has, and where members and API servers run.
//
// To add a topology, write one file with a class and its registration, like external.cc. No ns-3.
#pragma once

#include "model/base/cluster-size.h"
#include "model/base/knob.h"
#include "model/base/registry.h"
#include "model/base/units.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// François et al. 2005, "Achieving sub-second IGP convergence in large IP networks", rounded up.
inline constexpr Duration DEFAULT_CONVERGENCE = std::chrono::seconds(1);

/// The nodes of a scenario.
struct TopologyConfig
{
    std::string type = "external"; //!< a registered topology: "external", "stacked"
    std::vector<std::string> members = {"e1", "e2", "e3"};
    /// Members that are not in the cluster at first. A fault of type "add-member" can add them.
    std::vector<std::string> joining = {};
    /// The API servers' nodes. When stacked, these are initial or joining members; empty: all of them.
    std::vector<std::string> apiServers = {"api"};
    /// The nodes that stand in each site. A node stands in one site or in none.
    std::map<std::string, std::vector<std::string>> sites = {};
    std::vector<std::string> routers = {};
    std::string graph = {}; //!< The reader turns it into routers and links, and clears it.
    bool estimatedDelays = false;
    std::optional<Duration> convergence = {};          //!< If unset, DEFAULT_CONVERGENCE.
    std::map<std::string, std::uint64_t> workers = {}; //!< How many are in each site.
    std::map<std::string, std::vector<std::string>> regions = {}; //!< The sites in each.

    /// The site of a node; empty: none.
    std::string SiteOf(const std::string& node) const;
    /// The nodes in each site and in each region. Faults can name either.
    std::map<std::string, std::vector<std::string>> FailureDomains() const;

    bool operator==(const TopologyConfig&) const = default;
};

class Topology
{
  public:
    static constexpr const char* KIND = "topology";

    virtual ~Topology() = default;

    /// The nodes of the API servers. etcd's clients run there, too.
    virtual std::vector<std::string> ClientNodes(const TopologyConfig& config) const = 0;

    /// Whether every API server has a member on its own node.
    virtual bool MembersAreLocal() const = 0;
};

using TopologyRegistry = Registry<Topology>;

/// The names for a plain number of members (e1, e2, ...) or API servers (api, or api1, api2, ...).
std::vector<std::string> NumberedMembers(std::uint64_t count);
std::vector<std::string> NumberedApiServers(std::uint64_t count);
/// The one network node that stands for all workers of a site: "fra-workers".
std::string WorkersNode(const std::string& site);

/// r1, r2, ...
std::vector<std::string> NumberedRouters(std::uint64_t count);

template <class Visitor>
void
Describe(Visitor& v, TopologyConfig& c)
{
    v.Field("type",
            c.type,
            {.help = "Where members and API servers run: on separate nodes (external) or "
                     "co-located (stacked)",
             .kind = "topology"});
    v.Field("members",
            c.members,
            {.help = "Names of the initial members, or their number, which gives the names e1, e2, "
                     "... in order",
             .min = 1,
             .max = MAX_CLUSTER_SIZE,
             .kind = "member",
             .numbered = NumberedMembers});
    v.Field("joining",
            c.joining,
            {.help = "Names of members that are not in the initial cluster and can be added by "
                     "add-member faults. Clients and proxies do not use them initially. In a "
                     "stacked topology, each brings an API server, unless api_servers omits it",
             .max = MAX_CLUSTER_SIZE,
             .kind = "member"});
    v.Field("api_servers",
            c.apiServers,
            {.help =
                 "Names of the API servers' nodes, or their number, which gives the name api, or "
                 "api1, api2, ... in order. In a stacked topology, the members that have a "
                 "co-located API server; a number selects the first ones, and the default is all",
             .max = 99,
             .kind = "API server",
             .numbered = NumberedApiServers});
    v.Map("sites",
          c.sites,
          {.help = "The nodes in each site (a region, zone or data center), by site name. Links "
                   "and faults can refer to sites",
           .kind = "node"});
    v.Map("regions",
          c.regions,
          {.help = "Groups of sites that can fail together, such as the zones of a region, by "
                   "name. Faults can name a region in place of a site",
           .kind = "site",
           .unwrittenIfUnset = true});
    v.Map("workers",
          c.workers,
          {.help = "Number of Kubernetes worker nodes in each site, by site name. Their traffic "
                   "crosses the site's links. A site that has only workers need not be in sites",
           .max = 1e4,
           .unwrittenIfUnset = true});
    v.Field("routers",
            c.routers,
            {.help = "Names of routers, or their number, which gives the names r1, r2, ... With "
                     "routers, other nodes do not forward packets, and default_link connects only "
                     "the nodes within each site",
             .max = 780,
             .kind = "router",
             .numbered = NumberedRouters,
             .unwrittenIfUnset = true});
    v.Field("graph",
            c.graph,
            {.help = "A GraphML or GML file, whose nodes and edges are added to routers and links",
             .unwrittenIfUnset = true});
    v.Field("estimated_delays",
            c.estimatedDelays,
            {.help = "Records in a saved scenario that delays were estimated from the coordinates "
                     "in graph",
             .unwrittenIfUnset = true});
    v.Field("convergence",
            c.convergence,
            {.help = "Time from the failure or repair of a link until traffic is rerouted, by "
                     "default 1s. Traffic between two nodes with a direct link is never rerouted",
             .source = "IS-IS or OSPF with fast failure detection (François et al. 2005)",
             .max = 86400e9,
             .unwrittenIfUnset = true});
}

} // namespace etcdlab
