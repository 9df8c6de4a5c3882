// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/move-answer.h"

#include "analysis/app/server/cluster-answers.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/placement-answer.h"
#include "analysis/app/server/request.h"
#include "analysis/input/node-names.h"
#include "helper/scenario/document.h"
#include "helper/scenario/layers.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <map>
#include <set>

namespace etcdlab::app
{

namespace
{

using Json = nlohmann::json;
using Names = std::vector<std::string>;
using Renaming = std::map<std::string, std::string>;

/// The members of a site, those with an API server first; or its API servers that are no members.
Names
NodesInSite(const Scenario& scenario, const std::string& site, bool areMembers)
{
    const auto& members = scenario.topology.members;
    const auto servers = scenario.ClientNodes();
    auto nodes = areMembers ? members : servers;
    std::erase_if(nodes, [&](const auto& node) {
        return scenario.topology.SiteOf(node) != site || Contains(members, node) != areMembers;
    });
    std::ranges::stable_partition(nodes, [&](const auto& node) { return Contains(servers, node); });
    return nodes;
}

/// The name that each node of the placement gets.
Renaming
NamesAfterMove(const Scenario& cluster, const Scenario& placed)
{
    Renaming names;
    auto taken = cluster.Nodes();
    for (const auto& [site, unused] : placed.topology.sites)
    {
        for (const bool areMembers : {true, false})
        {
            const auto staying = NodesInSite(cluster, site, areMembers);
            const auto nodes = NodesInSite(placed, site, areMembers);
            for (std::size_t i = 0; i < nodes.size(); ++i)
            {
                auto& name = names[nodes[i]];
                name = i < staying.size() ? staying[i] : "";
                for (auto number = i + 1; name.empty(); ++number)
                {
                    const auto next = NodeNameInSite(site, number, areMembers ? "" : "-api");
                    name =
                        Contains(taken, next) || placed.topology.sites.contains(next) ? "" : next;
                }
                taken.push_back(name);
            }
        }
    }
    return names;
}

Names
Renamed(Names nodes, const Renaming& names)
{
    for (auto& node : nodes)
    {
        node = names.at(node);
    }
    return nodes;
}

/// A scenario that grows by changes, and knows those that were refused.
class MovedCluster
{
  public:
    MovedCluster(std::string text, PageWatch& watch)
        : m_text(std::move(text)),
          m_watch(watch)
    {
    }

    /// @return whether the scenario is valid with the change. Otherwise it stays as it was
    bool Change(const Json& change)
    {
        try
        {
            const Json question = {{"scenario", m_text}, {"changes", Json::array({change})}};
            m_text = ChangeAnswer(question, m_watch).at("scenario");
            return true;
        }
        catch (const InputError&)
        {
            return false;
        }
    }

    bool Set(const std::string& path, const Json& value)
    {
        return Change({{"do", "set"}, {"path", path}, {"value", EncodeJson(value)}});
    }

    /// @param what names it for the user, if it is refused
    void Keep(const std::string& what, const std::string& path, const Json& value)
    {
        if (!Set(path, value))
        {
            Drop(what);
        }
    }

    void Drop(const std::string& what)
    {
        m_dropped.insert(what);
    }

    const std::string& Text() const
    {
        return m_text;
    }

    const std::set<std::string>& Dropped() const
    {
        return m_dropped;
    }

  private:
    std::string m_text;
    std::set<std::string> m_dropped;
    PageWatch& m_watch;
};

/// Everything that a scenario's text says, with what it extends.
Json
WrittenKeys(const std::string& text)
{
    auto document = LoadLayers(text, "scenario");
    RestoreStrings(document, "", "");
    return document.value;
}

/// The placement's nodes, in a network that has only the RTT within a site.
std::string
BareCluster(const Scenario& placed, const Renaming& names)
{
    Json topology = {{"type", placed.topology.type},
                     {"members", Renamed(placed.topology.members, names)}};
    if (placed.ClientNodes() != placed.topology.members) // Otherwise a later member gets one too.
    {
        topology["api_servers"] = Renamed(placed.ClientNodes(), names);
    }
    for (const auto& [site, nodes] : placed.topology.sites)
    {
        topology["sites"][site] = Renamed(nodes, names);
    }
    return EncodeJson(
        Json{{"topology", topology}, {"default_link", {{"rtt", Format(SAME_SITE_RTT)}}}});
}

void
KeepSettings(MovedCluster& moved, const Json& written)
{
    const auto keep = [&moved](const std::string& path, const Json& value) {
        if (!value.is_null())
        {
            moved.Keep(path, path, value);
        }
    };
    const auto topology = written.value("topology", Json::object());
    for (const auto& [key, value] : topology.items())
    {
        if (!Contains({"api_servers", "members", "sites", "type"}, key))
        {
            keep("topology." + key, value);
        }
    }
    for (const auto& [key, value] : written.items())
    {
        if (!Contains({"$schema", "faults", "leader", "links", "topology"}, key))
        {
            keep(key, value);
        }
    }
    const auto links = written.value("links", Json::object());
    for (const auto& [key, link] : links.items())
    {
        // The table still has the RTT to a site that is gone, but no loss, jitter or rate.
        const bool hasOnlyRtt = link.size() == 1 && link.contains("rtt");
        if (!moved.Set(Below("/links", key), link) && !hasOnlyRtt)
        {
            moved.Drop("the link " + key);
        }
    }
    auto faults = Json::array();
    int number = 0;
    for (const auto& fault : written.value("faults", Json()))
    {
        ++number;
        faults.push_back(fault);
        if (!moved.Set("faults", faults))
        {
            faults.erase(faults.size() - 1);
            moved.Drop("fault " + std::to_string(number) + " (" + fault.value("type", "") + ")");
        }
    }
}

/// Changes only what differs from the placement.
void
TakeRttsAndTimers(MovedCluster& moved, const Scenario& placed)
{
    const auto before = ScenarioOf({{"scenario", moved.Text()}});
    const auto has = MatrixOfCluster(before);
    const auto wanted = MatrixOfCluster(placed);
    for (std::size_t a = 0; a < wanted.sites.size(); ++a)
    {
        for (std::size_t b = a; b < wanted.sites.size(); ++b)
        {
            // Within a site, the table may only have assumed an RTT.
            const auto rtt = wanted.rtt[a][b];
            if (rtt == UNKNOWN_RTT || rtt == has.rtt[a][b] || (a == b && rtt == SAME_SITE_RTT))
            {
                continue;
            }
            const auto ends = Json::array({wanted.sites[a], wanted.sites[b]});
            if (!moved.Change({{"do", "round-trip"}, {"ends", ends}, {"rtt", Format(rtt)}}))
            {
                moved.Drop("the table's RTT from " + wanted.sites[a] + " to " + wanted.sites[b]);
            }
        }
    }
    if (before.member.heartbeatInterval != placed.member.heartbeatInterval ||
        before.member.electionTimeout != placed.member.electionTimeout)
    {
        moved.Keep("the placement's heartbeat interval and election timeout",
                   "member",
                   {{"heartbeat_interval", Format(placed.member.heartbeatInterval)},
                    {"election_timeout", Format(placed.member.electionTimeout)}});
    }
}

/// Replaces the bare cluster's default link by a link within each site that needs one.
void
RemoveDefaultLink(MovedCluster& moved)
{
    const auto matrix = MatrixOfCluster(ScenarioOf({{"scenario", moved.Text()}}));
    for (std::size_t i = 0; i < matrix.sites.size(); ++i)
    {
        if (matrix.rtt[i][i] == SAME_SITE_RTT)
        {
            const auto link = Below("/links", matrix.sites[i] + "-" + matrix.sites[i]);
            moved.Set(Below(link, "rtt"), Format(SAME_SITE_RTT));
        }
    }
    moved.Set("default_link", nullptr);
}

} // namespace

nlohmann::ordered_json
MoveAnswer(const Json& question, PageWatch& watch)
{
    const auto cluster = ScenarioOf(question); // first, because it refuses a text that names files
    const auto placed = ScenarioOf({{"scenario", FieldOf(question, "onto", "{}")}});
    const auto names = NamesAfterMove(cluster, placed);
    const bool hasSameNodes =
        std::ranges::is_permutation(Renamed(placed.topology.members, names),
                                    cluster.topology.members) &&
        std::ranges::is_permutation(Renamed(placed.ClientNodes(), names), cluster.ClientNodes());

    MovedCluster own(FieldOf(question, "scenario", "{}"), watch);
    MovedCluster moved(hasSameNodes ? own.Text() : BareCluster(placed, names), watch);
    if (!hasSameNodes)
    {
        own.Change({{"do", "links-by-site"}}); // so that a new node has the links of its site
        KeepSettings(moved, WrittenKeys(own.Text()));
        if (!cluster.leader.empty() && !moved.Set("leader", cluster.leader))
        {
            moved.Drop("the leader " + cluster.leader);
            if (!placed.leader.empty())
            {
                moved.Set("leader", names.at(placed.leader));
            }
        }
    }
    TakeRttsAndTimers(moved, placed);
    if (!hasSameNodes && !cluster.defaultLink)
    {
        RemoveDefaultLink(moved);
    }
    return {{"scenario", moved.Text()}, {"dropped", moved.Dropped()}};
}

} // namespace etcdlab::app
