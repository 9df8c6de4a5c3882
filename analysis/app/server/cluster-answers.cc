// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/cluster-answers.h"

#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/request.h"
#include "analysis/closed-form/explain.h"
#include "analysis/closed-form/message-sizes.h"
#include "analysis/study/change/change.h"
#include "helper/scenario/layers.h"
#include "helper/scenario/leaf-reader.h"
#include "model/base/contains.h"
#include "model/raft/quorum-rule.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::app
{

namespace
{

nlohmann::ordered_json
ClusterNodesJson(const Scenario& scenario)
{
    const auto members = scenario.AllMembers();
    const auto servers = scenario.ClientNodes();
    const auto proxies = scenario.ProxyNodes();
    auto nodes = nlohmann::ordered_json::array();
    for (const auto& name : scenario.Nodes())
    {
        nodes.push_back({{"name", name},
                         {"member", Contains(members, name)},
                         {"api", Contains(servers, name)},
                         {"proxy", Contains(proxies, name)}});
        if (const auto site = scenario.topology.SiteOf(name); !site.empty())
        {
            nodes.back()["site"] = site;
            if (name == WorkersNode(site) && scenario.topology.workers.contains(site))
            {
                nodes.back()["workers"] = scenario.topology.workers.at(site);
            }
        }
    }
    return nodes;
}

nlohmann::ordered_json
ClusterLinksJson(const Scenario& scenario)
{
    auto links = nlohmann::ordered_json::array();
    for (const auto& [ends, link] : scenario.LinksBetweenNodes())
    {
        // With a delay factor, a round trip may be some nanoseconds off what was typed.
        const double rtt = Milliseconds(link.DelayFrom(true) + link.DelayFrom(false));
        links.push_back({{"ends", nlohmann::ordered_json::array({ends.first, ends.second})},
                         {"rtt_ms", std::round(rtt * 1e3) / 1e3}});
    }
    return links;
}

/// The lines that two sites share, each with the bulk flows between these sites.
nlohmann::ordered_json
ClusterLinesJson(const Scenario& scenario)
{
    const auto& sites = scenario.topology.sites;
    auto lines = nlohmann::ordered_json::array();
    for (const auto& [ends, link] : scenario.links)
    {
        if (link.shared != true || !sites.contains(ends.first) || !sites.contains(ends.second))
        {
            continue;
        }
        const auto siteOf = [&](const std::string& end) {
            return sites.contains(end) ? end : scenario.topology.SiteOf(end);
        };
        auto transfers = nlohmann::ordered_json::array();
        for (const auto& [name, flow] : scenario.background)
        {
            if (flow.type == FlowConfig::BULK &&
                MakeNodePair(siteOf(flow.from), siteOf(flow.to)) == ends)
            {
                transfers.push_back(name);
            }
        }
        lines.push_back({{"ends", nlohmann::ordered_json::array({ends.first, ends.second})},
                         {"rate_bps", link.rate.bitsPerSecond},
                         {"queue", link.QueueLength()},
                         {"discipline", link.queueDiscipline},
                         {"transfers", transfers}});
    }
    return lines;
}

nlohmann::ordered_json
SettingWithChoices(const std::string& value, std::vector<std::string> choices)
{
    if (!Contains(choices, value))
    {
        choices.push_back(value);
    }
    return {{"value", value}, {"choices", choices}};
}

nlohmann::ordered_json
ClusterSettingsJson(const Scenario& scenario)
{
    nlohmann::ordered_json settings;
    const auto choice = [&](const char* path, const std::string& value, const char* kind) {
        settings[path] = SettingWithChoices(value, AllowedNames({.kind = kind}));
    };
    const auto& member = scenario.member;
    choice("member.version", member.version, "version of etcd");
    choice("member.disk", member.disk.profile, "disk");
    choice("member.cpu", member.cpu.profile, "cpu");
    settings["member.heartbeat_interval"]["value"] = Format(member.heartbeatInterval);
    settings["member.election_timeout"]["value"] = Format(member.electionTimeout);
    const bool severalProxies = scenario.proxy && scenario.proxy->listenAddress.size() > 1;
    if (scenario.Endpoints() == "all" || (scenario.Endpoints() == "proxy" && severalProxies))
    {
        choice("client.balancer", scenario.client.balancer.name, "balancer");
    }
    if (!scenario.kubernetes && scenario.workload.type.name != "replay")
    {
        settings["workload.rate"]["value"] = FormatNumber(scenario.workload.rate, "/s");
        settings["workload.count"]["value"] = std::to_string(scenario.workload.count);
        if (scenario.workload.rate == 0)
        {
            settings["workload.concurrency"]["value"] =
                std::to_string(scenario.workload.concurrency);
        }
    }
    auto leaders = scenario.topology.members;
    leaders.insert(leaders.begin(), "");
    settings["leader"] = SettingWithChoices(scenario.leader, leaders);
    choice("transport", scenario.transport, "transport");
    settings["seed"]["value"] = std::to_string(scenario.seed);
    return settings;
}

ClusterCondition
AskedCondition(const Scenario& scenario, const nlohmann::json& asked)
{
    ClusterCondition condition{FieldOf(asked, "voters", scenario.topology.members),
                               FieldOf(asked, "away", std::vector<std::string>{})};
    for (const auto& [member, ms] : FieldOf(asked, "slow", std::map<std::string, double>{}))
    {
        condition.slow[member] = Duration(std::llround(std::clamp(ms * 1e6, 0.0, LONGEST_FAULT)));
    }
    const auto members = scenario.AllMembers();
    for (const auto& voter : condition.voters)
    {
        if (!Contains(members, voter))
        {
            throw InputError(Unknown("member", voter, members));
        }
    }
    return condition;
}

} // namespace

nlohmann::ordered_json
ClusterForPage(const Scenario& scenario)
{
    nlohmann::ordered_json answer = {
        {"description", scenario.description},
        {"nodes", ClusterNodesJson(scenario)},
        {"links", ClusterLinksJson(scenario)},
        {"settings", ClusterSettingsJson(scenario)},
        {"heartbeat_ms", Milliseconds(scenario.member.heartbeatInterval)},
        {"election_ms", Milliseconds(scenario.member.electionTimeout)},
        {"quorum", scenario.Quorum().ToCommit(scenario.topology.members.size())},
        {"accounting", NameOf(scenario.accounting)},
        {"endpoints", scenario.Endpoints()},
        {"warnings", ScenarioWarnings(scenario)},
        {"costs", nlohmann::ordered_json::array()}};
    if (auto lines = ClusterLinesJson(scenario); !lines.empty())
    {
        answer["lines"] = std::move(lines);
    }
    if (scenario.proxy)
    {
        answer["proxy"] = scenario.proxy->targetPolicy.name;
    }
    if (!scenario.kubernetes && scenario.workload.type.name == "mix")
    {
        const auto made = OperationsMade(scenario);
        const auto writes =
            std::count_if(made.begin(), made.end(), [](const auto& each) { return IsWrite(each); });
        answer["load"] = writes == 0 ? "reads" : writes == std::ssize(made) ? "writes" : "both";
    }
    return answer;
}

nlohmann::ordered_json
ClusterAnswer(const nlohmann::json& question, PageWatch&)
{
    const auto scenario = ScenarioOf(question);
    auto answer = ClusterForPage(scenario);
    for (const auto& asked : FieldOf(question, "conditions", nlohmann::json::array()))
    {
        answer["costs"].push_back(
            CostsJson(scenario, FieldOf(asked, "leader", ""), AskedCondition(scenario, asked)));
    }
    return answer;
}

nlohmann::ordered_json
ChangeAnswer(const nlohmann::json& question, PageWatch&)
{
    auto scenario = ScenarioOf(question); // first, because it refuses a text that names files
    return {{"scenario",
             study::ChangedScenario(LoadLayers(FieldOf(question, "scenario", "{}"), "scenario"),
                                    std::move(scenario),
                                    FieldOf(question, "changes", nlohmann::json()),
                                    study::NamingFiles::REFUSED)}};
}

} // namespace etcdlab::app
