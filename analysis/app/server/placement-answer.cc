// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/placement-answer.h"

#include "analysis/app/server/advice-answer.h"
#include "analysis/app/server/cluster-answers.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/request.h"
#include "analysis/output/text.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::app
{

namespace
{

using Json = nlohmann::json;
using Names = std::vector<std::string>;

/// Scenarios round an RTT to two whole delays, so less than this is no difference.
constexpr Duration RTT_PRECISION = std::chrono::microseconds(1);

/// The size of the list if it lacks the name.
std::size_t
PositionIn(const Names& names, const std::string& name)
{
    return static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
}

/// The site of each node, in sorted order. @throws InputError
Names
SitesOfNodes(const Scenario& scenario, const Names& nodes)
{
    Names sites;
    for (const auto& node : nodes)
    {
        sites.push_back(scenario.topology.SiteOf(node));
        if (sites.back().empty())
        {
            throw InputError(scenario.topology.sites.empty() ? "It has no sites."
                                                             : node + " is in no site.");
        }
    }
    std::ranges::sort(sites);
    return sites;
}

/// The sites with a member or an API server, and the RTTs between them. @throws InputError
RttMatrix
MatrixOfCluster(const Scenario& scenario)
{
    auto nodes = scenario.topology.members;
    std::ranges::copy(scenario.ClientNodes(), std::back_inserter(nodes));
    auto sites = SitesOfNodes(scenario, nodes);
    sites.erase(std::ranges::unique(sites).begin(), sites.end());
    if (sites.size() == 1)
    {
        throw InputError("All of it is in one site.");
    }
    RttMatrix matrix{sites, {sites.size(), std::vector(sites.size(), UNKNOWN_RTT)}};
    for (const auto& [ends, link] : scenario.LinksBetweenNodes())
    {
        if (!Contains(nodes, ends.first) || !Contains(nodes, ends.second))
        {
            continue;
        }
        const auto a = PositionIn(sites, scenario.topology.SiteOf(ends.first));
        const auto b = PositionIn(sites, scenario.topology.SiteOf(ends.second));
        const auto rtt = link.DelayFrom(true) + link.DelayFrom(false);
        if (a != b && matrix.rtt[a][b] != UNKNOWN_RTT &&
            std::chrono::abs(matrix.rtt[a][b] - rtt) > RTT_PRECISION)
        {
            throw InputError(fmt::format(
                "Its links between {} and {} have different RTTs.", sites[a], sites[b]));
        }
        matrix.rtt[a][b] = matrix.rtt[b][a] = rtt;
    }
    return matrix;
}

/// Give the question's table the cluster's RTTs. A table that lacks a site of the cluster is about
/// something else, so the question is replaced.
void
TakeRtts(Json& asked, const RttMatrix& cluster)
{
    const auto text = FieldOf(asked, "table", "");
    auto table = text.empty() ? RttMatrix() : ReadRttMatrix(text, "table");
    const auto names = study::SiteNamesInScenarios(table.sites);
    std::vector<std::size_t> inTable;
    for (const auto& site : cluster.sites)
    {
        inTable.push_back(PositionIn(names, site));
    }
    if (std::ranges::contains(inTable, names.size()))
    {
        asked = {{"table", RttTableText(cluster)}};
        return;
    }
    bool differs = false;
    for (std::size_t a = 0; a < inTable.size(); ++a)
    {
        for (std::size_t b = 0; b < inTable.size(); ++b)
        {
            auto& rtt = table.rtt[inTable[a]][inTable[b]];
            if (cluster.rtt[a][b] != UNKNOWN_RTT &&
                std::chrono::abs(cluster.rtt[a][b] - rtt) > RTT_PRECISION)
            {
                rtt = cluster.rtt[a][b];
                differs = true;
            }
        }
    }
    if (differs)
    {
        asked["table"] = RttTableText(table);
    }
}

/// Give the question those settings of the members in which the cluster differs from its placement.
void
TakeMemberSettings(Json& asked, const Json& own, const Json& placed)
{
    for (const auto& [key, value] : own.items())
    {
        if (value == placed.value(key, Json()))
        {
            continue;
        }
        const auto start = "member." + key + "=";
        auto settings = FieldOf(asked, "settings", Names());
        std::erase_if(settings, [&start](const auto& each) { return each.starts_with(start); });
        settings.push_back(start + EncodeJson(value));
        asked["settings"] = settings;
    }
}

/// The keys that affect latency, in which the cluster differs from its placement.
Names
IgnoredKeys(const Scenario& cluster, const Json& own, const Json& placed)
{
    Names keys = {"accounting",
                  "background",
                  "client",
                  "interfaces",
                  "kubernetes",
                  "leader_policy",
                  "member_overrides",
                  "proxy",
                  "quorum"};
    std::erase_if(
        keys, [&](const auto& key) { return own.value(key, Json()) == placed.value(key, Json()); });
    const auto hasMoreThanDelay = [](const auto& each) {
        const LinkConfig& link = each.second;
        const LinkConfig plain;
        return link.rate != plain.rate || link.loss != plain.loss || link.jitter != plain.jitter;
    };
    if (std::ranges::any_of(cluster.AllLinks(), hasMoreThanDelay))
    {
        keys.emplace_back("links");
    }
    return keys;
}

} // namespace

nlohmann::ordered_json
PlacementAnswer(const Json& question, PageWatch& /*watch*/)
{
    const auto cluster = ScenarioOf(question);
    auto asked = FieldOf(question, "sites", Json::object());
    TakeRtts(asked, MatrixOfCluster(cluster));

    const auto matrix = ReadRttMatrix(FieldOf(asked, "table", ""), "table");
    const auto names = study::SiteNamesInScenarios(matrix.sites);
    const auto asInTable = [&](const Names& nodes) {
        auto sites = SitesOfNodes(cluster, nodes);
        for (auto& site : sites)
        {
            if (!Contains(names, site))
            {
                throw InputError("A table of RTTs cannot have a site named " + Quoted(site) + ".");
            }
            site = matrix.sites[PositionIn(names, site)];
        }
        return sites;
    };
    const auto members = asInTable(cluster.topology.members);
    const auto servers = asInTable(cluster.ClientNodes());
    if (members.size() != AskedAdvice(asked).placement.members)
    {
        asked["members"] = members.size();
    }

    const auto place = [&] {
        return study::AlternativeAtSites(matrix, AskedAdvice(asked), members);
    };
    const auto hasSameServers = [&] {
        try
        {
            const auto placed = place().scenario;
            return placed.topology.type == cluster.topology.type &&
                   SitesOfNodes(placed, placed.ClientNodes()) ==
                       SitesOfNodes(cluster, cluster.ClientNodes());
        }
        catch (const InputError&) // Its API servers cannot be stacked on these members.
        {
            return false;
        }
    };
    if (!hasSameServers())
    {
        asked["topology"] = cluster.topology.type == "stacked" ? "stacked" : "external";
        asked.erase("api_servers");
        if (servers != members)
        {
            asked["api_servers"] = servers;
        }
    }

    const auto placed = place();
    const auto own = DecodeJson(EffectiveScenario(cluster));
    const auto usual = DecodeJson(EffectiveScenario(placed.scenario));
    TakeMemberSettings(asked, own.at("member"), usual.at("member"));
    return {{"question", asked},
            {"choice", placed.name},
            {"members", members},
            {"nodes", ClusterForPage(cluster).at("nodes")},
            {"ignored", IgnoredKeys(cluster, own, usual)}};
}

} // namespace etcdlab::app
