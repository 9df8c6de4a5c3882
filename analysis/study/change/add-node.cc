// SPDX-License-Identifier: GPL-2.0-only
// Adds a node: its name, its site, its links, and its side in partitions.
#include "analysis/input/node-names.h"
#include "analysis/study/change/links.h"
#include "analysis/study/change/rules.h"
#include "helper/scenario/round-trips.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

struct NewNode
{
    std::string name;
    std::string twin;               //!< where nothing else is said, the new node is like this one
    std::vector<std::string> peers; //!< the nodes that it talks to
    Duration toTwin = std::chrono::milliseconds(1); //!< the round trip if no link says it
};

/// The name after another: "e3" and "e4", "etcd-09.k8s.io" and "etcd-10.k8s.io", "api" and "api2".
std::string
NextNodeName(std::string name)
{
    constexpr const char* DIGITS = "0123456789";
    const bool address = name.find_first_not_of("0123456789.") == std::string::npos;
    const auto end = address ? name.size() : std::min(name.find('.'), name.size());
    const char last = name[end - 1];
    if ((end == 1 || name[end - 2] == '-') && last >= 'a' && last < 'z')
    {
        ++name[end - 1];
        return name;
    }
    auto after = name.find_last_of(DIGITS, end - 1) + 1; // 0 if there is no digit
    if (after == 0)
    {
        return name.insert(end, "2");
    }
    const auto first = name.find_last_not_of(DIGITS, after - 1) + 1;
    for (; after > first && name[after - 1] == '9'; --after)
    {
        name[after - 1] = '0';
    }
    if (after == first)
    {
        return name.insert(first, "1");
    }
    ++name[after - 1];
    return name;
}

std::string
FreeNodeName(const Scenario& scenario, std::string name)
{
    const auto nodes = scenario.Nodes();
    while (Contains(nodes, name) || scenario.topology.sites.contains(name))
    {
        name = NextNodeName(name);
    }
    return name;
}

/// A node in the site that the change names. It is named after the site, and has the links of a node there.
/// @param kind the nodes of its kind  @param infix between the site's name and its number
NewNode
InAskedSite(NewNode node,
            const Scenario& scenario,
            const ChangeRequest& change,
            const std::vector<std::string>& kind,
            const std::string& infix = "")
{
    if (!change.Has("site"))
    {
        return node;
    }
    std::vector<std::string> sites;
    for (const auto& [site, nodes] : scenario.topology.sites)
    {
        sites.insert(sites.end(), nodes.empty() ? 0 : 1, site);
    }
    if (sites.empty() || change.Has("round_trips"))
    {
        throw InputError(sites.empty()
                             ? "this scenario has no sites"
                             : "a node has the RTTs of its site: give either site or round_trips");
    }
    const auto site = change.OneOf("site", "site", sites);
    auto neighbours = kind;
    std::erase_if(neighbours,
                  [&](const auto& each) { return scenario.topology.SiteOf(each) != site; });
    node.name = FreeNodeName(scenario, NodeNameInSite(site, neighbours.size() + 1, infix));
    node.twin = neighbours.empty() ? scenario.topology.sites.at(site).front() : neighbours.back();
    return node;
}

/// The RTT from a new node to its twin. In a site, it is that between the twin and another node there.
Duration
RttToTwin(const Scenario& scenario, const NewNode& node, const std::string& site)
{
    if (site.empty() || site != scenario.topology.SiteOf(node.twin))
    {
        return node.toTwin;
    }
    auto others = scenario.topology.sites.at(site);
    std::erase(others, node.twin);
    const auto delay =
        others.empty() ? std::nullopt : RoutesWithout(scenario).Delay(node.twin, others.front());
    return delay ? 2 * *delay : SAME_SITE_RTT;
}

/// The site of the nearest peer that the change names, else that of the twin.
std::string
SiteOfNewNode(const Scenario& scenario, const NewNode& node, const ChangeRequest& change)
{
    auto nearest = std::pair(Duration::max(), node.twin);
    for (const auto& peer : node.peers)
    {
        if (const auto rtt = change.RttTo(peer))
        {
            nearest = std::min(nearest, std::pair(*rtt, peer));
        }
    }
    return scenario.topology.SiteOf(nearest.second);
}

/// Give a node its site and links. @return the site; empty: none
std::string
LinkNewNode(nlohmann::json& written,
            const Scenario& before,
            const NewNode& node,
            const ChangeRequest& change)
{
    auto topology = before.topology;
    auto site = SiteOfNewNode(before, node, change);
    if (!site.empty())
    {
        topology.sites[site].push_back(node.name);
        written["topology"]["sites"][site] = topology.sites[site];
    }
    const auto routes = RoutesWithout(before);
    const auto copy = [&links = written["links"]](const std::string& from, const std::string& to) {
        if (links.contains(from))
        {
            links[to] = links[from];
        }
    };
    if (!topology.routers.empty()) // a link to a peer would bypass them
    {
        for (const auto& router : topology.routers)
        {
            copy(node.twin + "-" + router, node.name + "-" + router);
            copy(router + "-" + node.twin, router + "-" + node.name);
        }
        return site;
    }
    for (const auto& peer : node.peers)
    {
        copy(node.twin + "-" + peer, node.name + "-" + peer);
        copy(peer + "-" + node.twin, peer + "-" + node.name);
        const auto ends = MakeNodePair(node.name, peer);
        const auto asked = change.RttTo(peer);
        if ((asked && !ShareLine(written, topology, ends)) || !AreLinked(written, topology, ends))
        {
            const auto like = peer == node.twin
                                  ? RttToTwin(before, node, site)
                                  : 2 * routes.Delay(node.twin, peer).value_or(Duration{0});
            WriteRtt(written, topology, ends, asked.value_or(like));
        }
    }
    return site;
}

/// Where a partition has all nodes of a kind in its groups, put a new one where most of them are.
/// A node that is in no group would reach both sides.
void
TakeSides(nlohmann::json& written,
          const Scenario& before,
          const std::vector<std::string>& kind,
          const std::string& name,
          const std::string& site)
{
    for (std::size_t i = 0; i < before.faults.size(); ++i)
    {
        auto groups = before.faults[i].Find<NodeGroups>("groups").value_or(NodeGroups{});
        std::pair<std::ptrdiff_t, std::size_t> largest{0, 0}; // its count, and its index
        std::ptrdiff_t grouped = 0;
        bool bySite = false;
        for (std::size_t g = 0; g < groups.size(); ++g)
        {
            const auto count = std::count_if(kind.begin(), kind.end(), [&](const auto& node) {
                return Contains(groups[g], node) ||
                       Contains(groups[g], before.topology.SiteOf(node));
            });
            grouped += count;
            largest = std::max(largest, {count, g});
            bySite = bySite || Contains(groups[g], site);
        }
        if (!bySite && grouped == std::ssize(kind))
        {
            groups[largest.second].push_back(name);
            written["faults"][i]["groups"] = groups;
        }
    }
}

/// The shortest round trip from a member to another one, or to any node if there is none.
Duration
ToNextMember(const Scenario& scenario, const std::string& member)
{
    const auto routes = RoutesWithout(scenario);
    const auto& members = scenario.topology.members;
    auto least = Duration::max();
    for (const auto& other : members.size() > 1 ? members : scenario.Nodes())
    {
        if (other != member)
        {
            least = std::min(least, 2 * routes.Delay(member, other).value_or(Duration{0}));
        }
    }
    return least == Duration::max() ? NewNode{}.toTwin : least;
}

/// All members, and then the further nodes that are none.
std::vector<std::string>
MembersAnd(const Scenario& scenario, const std::vector<std::string>& further)
{
    auto nodes = scenario.AllMembers();
    for (const auto& node : further)
    {
        if (!Contains(nodes, node))
        {
            nodes.push_back(node);
        }
    }
    return nodes;
}

} // namespace

void
AddMemberNode(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto before = draft.Read();
    auto members = before.topology.members;
    const auto twin = members.back();
    const auto node =
        InAskedSite({FreeNodeName(before, twin), twin, before.Nodes(), ToNextMember(before, twin)},
                    before,
                    change,
                    members);
    auto& written = draft.Edit();
    TakeSides(written, before, members, node.name, LinkNewNode(written, before, node, change));
    if (before.proxy && before.proxy->targets.size() == members.size())
    {
        written["proxy"]["targets"].push_back(node.name);
    }
    members.push_back(node.name);
    written["topology"]["members"] = members;
}

void
AddApiServerNode(ScenarioDraft& draft, const ChangeRequest& change)
{
    const auto before = draft.Read();
    auto servers = before.ClientNodes();
    auto& written = draft.Edit();
    if (TopologyRegistry::Make(before.topology.type)->MembersAreLocal())
    {
        auto free = before.topology.members;
        std::erase_if(free, [&](const auto& member) {
            return Contains(servers, member) ||
                   (change.Has("site") && before.topology.SiteOf(member) != change.Text("site"));
        });
        if (free.empty())
        {
            throw InputError("API servers are co-located with members in this topology, and every "
                             "member" +
                             std::string(change.Has("site") ? " of that site" : "") +
                             " already has one: add a member first");
        }
        servers.push_back(free.front());
    }
    else
    {
        const bool apart = before.proxy && !before.proxy->OnApiServers();
        const auto node =
            InAskedSite({FreeNodeName(before, servers.back()),
                         servers.back(),
                         apart ? MembersAnd(before, before.ProxyNodes()) : before.AllMembers()},
                        before,
                        change,
                        servers,
                        "-api");
        TakeSides(written, before, servers, node.name, LinkNewNode(written, before, node, change));
        servers.push_back(node.name);
    }
    written["topology"]["api_servers"] = servers;
}

std::string
AddProxyNode(nlohmann::json& written, const Scenario& before, const ChangeRequest& change)
{
    const auto servers = before.ClientNodes();
    const NewNode node{FreeNodeName(before, "proxy"), servers.front(), MembersAnd(before, servers)};
    TakeSides(written, before, servers, node.name, LinkNewNode(written, before, node, change));
    return node.name;
}

} // namespace etcdlab::study
