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

/// The settings in which a cluster differs from its placement, as `--set` takes them. How fast and how
/// long the workload runs is left to the advice.
Names
DifferingSettings(const Scenario& cluster, const Scenario& placed)
{
    static const Names pace = {
        "burst", "concurrency", "count", "duration", "rate", "staggered", "think_time", "warmup"};
    const auto own = DecodeJson(EffectiveScenario(cluster));
    const auto usual = DecodeJson(EffectiveScenario(placed));
    Names settings;
    for (const std::string group : {"member", "client", "workload"})
    {
        for (const auto& [key, value] : own.at(group).items())
        {
            if (value != usual.at(group).value(key, Json()) && !Contains(pace, key))
            {
                settings.push_back(fmt::format("{}.{}={}", group, key, EncodeJson(value)));
            }
        }
    }
    for (const std::string key : {"accounting", "quorum", "seed"})
    {
        if (own.value(key, Json()) != usual.value(key, Json()))
        {
            settings.push_back(key + "=" + EncodeJson(own.value(key, Json())));
        }
    }
    return settings;
}

/// Replaces an earlier setting of the same key.
Json
WithSetting(Json asked, const std::string& setting)
{
    const auto start = setting.substr(0, setting.find('=') + 1);
    auto settings = FieldOf(asked, "settings", Names());
    std::erase_if(settings, [&start](const auto& each) { return each.starts_with(start); });
    settings.push_back(setting);
    asked["settings"] = settings;
    return asked;
}

/// A placement's links have only delays.
bool
HasMoreThanDelays(const Scenario& cluster)
{
    return std::ranges::any_of(cluster.AllLinks(), [](const auto& each) {
        const LinkConfig& link = each.second;
        const LinkConfig plain;
        return link.rate != plain.rate || link.loss != plain.loss || link.jitter != plain.jitter;
    });
}

/// What affects latency, but is tied to the cluster's own nodes or links.
Names
IgnoredParts(const Scenario& cluster)
{
    const std::vector<std::pair<bool, std::string>> parts = {
        {cluster.proxy.has_value(), "proxy"},
        {cluster.kubernetes.has_value(), "Kubernetes workload"},
        {!cluster.background.empty(), "background traffic"},
        {!cluster.memberOverrides.empty(), "settings of single members"},
        {cluster.AllMembers() != cluster.topology.members, "joining members"},
        {HasMoreThanDelays(cluster), "link properties other than RTTs"}};
    Names ignored;
    for (const auto& [isThere, name] : parts)
    {
        if (isThere)
        {
            ignored.push_back(name);
        }
    }
    return ignored;
}

} // namespace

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

    const auto place = [&](const Json& sites) -> std::optional<Scenario> {
        try
        {
            return study::AlternativeAtSites(matrix, AskedAdvice(sites), members).scenario;
        }
        catch (const InputError&)
        {
            return std::nullopt;
        }
    };
    if (const auto asAsked = place(asked); !asAsked ||
                                           asAsked->topology.type != cluster.topology.type ||
                                           SitesOfNodes(*asAsked, asAsked->ClientNodes()) !=
                                               SitesOfNodes(cluster, cluster.ClientNodes()))
    {
        asked["topology"] = cluster.topology.type == "stacked" ? "stacked" : "external";
        asked.erase("api_servers");
        if (servers != members)
        {
            asked["api_servers"] = servers;
        }
    }

    const auto placed = study::AlternativeAtSites(matrix, AskedAdvice(asked), members);
    auto ignored = IgnoredParts(cluster);
    for (const auto& setting : DifferingSettings(cluster, placed.scenario))
    {
        if (auto further = WithSetting(asked, setting); place(further))
        {
            asked = std::move(further);
        }
        else
        {
            ignored.push_back(setting.substr(0, setting.find('=')));
        }
    }
    auto nodes = ClusterForPage(cluster).at("nodes");
    for (auto& node : nodes)
    {
        const auto name = node.at("name").get<std::string>();
        node["member"] = Contains(cluster.topology.members, name);
    }
    return {{"question", asked},
            {"choice", placed.name},
            {"members", members},
            {"nodes", nodes},
            {"ignored", ignored}};
}

} // namespace etcdlab::app
