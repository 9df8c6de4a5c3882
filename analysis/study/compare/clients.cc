// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/clients.h"

#include "analysis/closed-form/scenario-form.h"
#include "analysis/report/compare/comparison-report.h"
#include "analysis/results/text.h"
#include "model/base/errors.h"

#include <algorithm>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

/// Latencies that differ by less are called the same.
constexpr double SAME = 0.01;

/// The member with which puts are fastest by the closed form; the scenario's if there is no form.
std::string
BestLeader(const Scenario& scenario)
{
    const auto mean = [&](const std::string& leader) {
        return MakeScenarioForm(scenario, {.leader = leader}).MeanMilliseconds("put");
    };
    try
    {
        auto best = scenario.leader;
        for (const auto& member : scenario.topology.members)
        {
            best = mean(member) < mean(best) * (1 - SAME) ? member : best;
        }
        return best;
    }
    catch (const std::invalid_argument&)
    {
        return scenario.leader;
    }
}

/// The operation by which ways are ranked: puts, or else the most frequent one.
std::string
MainOperation(const Summary& run)
{
    const auto most =
        std::max_element(run.latency.begin(), run.latency.end(), [](const auto& a, const auto& b) {
            return a.second.at(ALL_MEMBERS).count < b.second.at(ALL_MEMBERS).count;
        });
    return run.latency.contains("put") || run.latency.empty() ? "put" : most->first;
}

double
MeanLatencyOf(const Summary& run, const std::string& operation)
{
    const auto found = run.latency.find(operation);
    return found == run.latency.end() ? 0 : found->second.at(ALL_MEMBERS).mean;
}

/// The share of requests that the leader itself took.
double
ShareOfLeader(const Summary& run)
{
    double all = 0;
    double leader = 0;
    for (const auto& [operation, members] : run.latency)
    {
        all += static_cast<double>(members.at(ALL_MEMBERS).count);
        const auto own = members.find(run.facts.leader);
        leader += own == members.end() ? 0 : static_cast<double>(own->second.count);
    }
    return all == 0 ? 0 : leader / all;
}

/// What a request sends between sites in kB; over all links if there are no sites.
double
KilobytesEach(const Summary& run)
{
    constexpr double KB = 1000;
    const auto& traffic = run.traffic;
    return traffic.sites.empty()
               ? static_cast<double>(traffic.bytes) / static_cast<double>(run.ok + run.failed) / KB
               : static_cast<double>(traffic.bytesBetweenSitesPerRequest) / KB;
}

std::string
Percent(double share)
{
    return FixedNumber(100 * share, 0);
}

std::string
CostsTable(const std::vector<ClientFigures>& figures)
{
    std::vector<Summary> runs;
    for (const auto& each : figures)
    {
        runs.push_back(each.run);
    }
    const auto operations = OperationsOf(runs);
    std::vector<std::vector<std::string>> rows = {{"clients"}};
    for (const auto& operation : operations)
    {
        rows[0].push_back(operation + ", ms");
    }
    const auto& first = runs.front().traffic;
    rows[0].push_back("at the leader, %");
    rows[0].push_back(first.sites.empty() ? "kB each" : "kB between sites");
    if (first.price)
    {
        rows[0].push_back("$ per million");
    }
    for (const auto& each : figures)
    {
        auto& row = rows.emplace_back();
        row = {each.way};
        for (const auto& operation : operations)
        {
            row.push_back(FixedNumber(MeanLatencyOf(each.run, operation), 1));
        }
        row.push_back(Percent(ShareOfLeader(each.run)));
        row.push_back(FixedNumber(KilobytesEach(each.run), 1));
        if (first.price)
        {
            row.push_back(FixedNumber(each.run.traffic.pricePerMillionRequests, 2));
        }
    }
    return AlignedColumns(rows, 1);
}

std::string
TroubleText(const std::optional<TroubledPuts>& puts)
{
    return puts ? Percent(puts->late) + " % late, " + FixedNumber(puts->noAnswerSeconds, 1) + " s"
                : "-";
}

std::string
TroublesTable(const std::vector<ClientFigures>& figures)
{
    std::vector<std::vector<std::string>> rows = {
        {"clients", "follower paused", "leader paused", "leader moved", "proxy dies"}};
    for (const auto& each : figures)
    {
        const auto& moved = each.leaderMoved;
        rows.push_back(
            {each.way,
             TroubleText(each.followerPaused),
             TroubleText(each.leaderPaused),
             moved ? "to " + moved->to + ": " + FixedNumber(moved->mean, 1) + " ms" : "-",
             TroubleText(each.proxyDies)});
    }
    return AlignedColumns(rows, 1) +
           "late: of the puts in the minute that it lasts, those that take over a second or fail\n"
           "s: the longest time in which an API server had no put answered\n"
           "ms: a put in the minute after the leader was asked to hand over\n";
}

/// "e1", or "e1 (us-east)" if it stands in a site.
std::string
LeaderText(const RunFacts& facts)
{
    for (const auto& member : facts.members)
    {
        if (member.name == facts.leader && !member.site.empty())
        {
            return member.name + " (" + member.site + ")";
        }
    }
    return facts.leader;
}

nlohmann::ordered_json
TroubleJson(const TroubledPuts& puts)
{
    return {{"late", puts.late}, {"no_answer_s", puts.noAnswerSeconds}};
}

} // namespace

std::vector<ClientWay>
ClientWays(const Scenario& given)
{
    auto scenario = given;
    scenario.leader = given.leader.empty() ? given.topology.members.front() : given.leader;
    scenario.proxy.reset();
    scenario.client.endpoints = "all";

    std::vector<ClientWay> ways;
    for (const char* balancer :
         {"round-robin", "leader-aware", "leader-aware-responses", "nearest"})
    {
        ways.push_back({balancer, scenario});
        ways.back().scenario.client.balancer = balancer;
    }
    auto proxy = ways.front().scenario;
    proxy.client.endpoints = "proxy";
    proxy.proxy = given.proxy.value_or(ProxyConfig());
    proxy.proxy->targetPolicy = "leader";
    if (proxy.proxy->OnApiServers())
    {
        proxy.proxy->listenPort = 12379; // beside a member that has 2379
    }
    ways.insert(ways.begin() + 1, {"leader proxy", proxy});

    std::vector<ClientWay> withLeaders = {ways[0], ways[2]}; // round-robin and leader-aware
    if (TopologyRegistry::Make(given.topology.type)->MembersAreLocal())
    {
        ClientWay own{"own member", scenario};
        own.scenario.client.endpoints = "local";
        own.scenario.client.balancer = "round-robin"; // over one
        ways.insert(ways.begin(), own);
        withLeaders.insert(withLeaders.begin(), own);
    }
    for (auto& moved : withLeaders)
    {
        moved.scenario.leader = BestLeader(moved.scenario);
        if (moved.scenario.leader != scenario.leader)
        {
            moved.name += ", " + moved.scenario.leader + " leads";
            ways.push_back(std::move(moved));
        }
    }
    return ways;
}

void
CheckClientWays(const Scenario& scenario, const std::string& label)
{
    if (scenario.kubernetes)
    {
        throw InputError(label + ": /kubernetes: expected a workload, found a Kubernetes cluster, "
                                 "whose installs have no latency to compare");
    }
    if (!scenario.faults.empty() || scenario.randomFaults)
    {
        throw InputError(label, "expected a scenario without faults: the comparison makes its own");
    }
}

std::string
ClientWaysText(const std::string& scenario, const std::vector<ClientFigures>& figures)
{
    const auto operation = MainOperation(figures.front().run);
    const auto mean = [&](const ClientFigures& each) { return MeanLatencyOf(each.run, operation); };
    const auto best =
        std::min_element(figures.begin(), figures.end(), [&](const auto& a, const auto& b) {
            return mean(a) < mean(b);
        });
    std::string fastest;
    for (const auto& each : figures)
    {
        if (mean(each) <= mean(*best) * (1 + SAME))
        {
            fastest += (fastest.empty() ? "" : " | ") + each.way;
        }
    }
    return scenario + ": a " + operation + " takes " + FixedNumber(mean(*best), 1) + " ms with " +
           fastest + ", and " + FixedNumber(mean(figures.front()), 1) + " ms with " +
           figures.front().way + " while " + LeaderText(figures.front().run.facts) + " leads.\n\n" +
           CostsTable(figures) +
           (figures.front().leaderPaused ? "\n" + TroublesTable(figures) : "");
}

nlohmann::ordered_json
ClientWaysJson(const std::vector<ClientFigures>& figures)
{
    auto ways = nlohmann::ordered_json::array();
    for (const auto& each : figures)
    {
        nlohmann::ordered_json latency;
        for (const auto& operation : OperationsOf({each.run}))
        {
            latency[operation] = MeanLatencyOf(each.run, operation);
        }
        auto& way = ways.emplace_back();
        way = {{"clients", each.way},
               {"leader", each.run.facts.leader},
               {"latency_ms", latency},
               {"share_at_leader", ShareOfLeader(each.run)},
               {"traffic", TrafficJson(each.run.traffic)}};
        for (const auto& [name, puts] : {std::pair("follower_paused", &each.followerPaused),
                                         std::pair("leader_paused", &each.leaderPaused),
                                         std::pair("proxy_dies", &each.proxyDies)})
        {
            if (*puts)
            {
                way[name] = TroubleJson(**puts);
            }
        }
        if (each.leaderMoved)
        {
            way["leader_moved"] = {{"to", each.leaderMoved->to},
                                   {"put_ms", each.leaderMoved->mean}};
        }
    }
    return ways;
}

} // namespace etcdlab::study
