// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/clients.h"

#include "analysis/closed-form/scenario-form.h"
#include "analysis/stored/own-program.h"
#include "analysis/study/batch/batch.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <stdexcept>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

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
            best = mean(member) < mean(best) * (1 - SAME_LATENCY) ? member : best;
        }
        return best;
    }
    catch (const std::invalid_argument&)
    {
        return scenario.leader;
    }
}

/// Clients of a leader-aware balancer have looked for the leader by then.
constexpr Duration SETTLED = 5s;
constexpr double RATE = 10; // requests per second
/// How long requests go on after a trouble is over.
constexpr Duration RECOVERY = 10s;

/// A simulation, and where its figures go.
struct ClientTask
{
    std::size_t way = 0;
    Scenario scenario;
    std::function<void(ClientFigures&, const nlohmann::ordered_json&)> take;
};

/// A member that does not lead; empty if there is none.
std::string
FollowerOf(const Scenario& scenario)
{
    const auto& members = scenario.topology.members;
    const auto found = std::find_if(
        members.begin(), members.end(), [&](const auto& each) { return each != scenario.leader; });
    return found == members.end() ? "" : *found;
}

/// The scenario with a rate, and without the time in which clients have yet to find the leader.
Scenario
AtWork(Scenario scenario)
{
    scenario.UseFastestTransport();
    scenario.automatic.reset(); // only means are compared
    auto& load = scenario.workload;
    load.rate = load.rate > 0 ? load.rate : RATE;
    load.warmup = static_cast<std::uint64_t>(load.rate * ToSeconds(SETTLED));
    return scenario;
}

/// The same with puts alone, and a fault that strikes with the first of them.
Scenario
InTrouble(const Scenario& scenario, PolicyConfig fault)
{
    auto troubled = scenario;
    auto& load = troubled.workload;
    load.type = "mix";
    load.rate = TROUBLED_RATE;
    load.duration = {};
    load.count = static_cast<std::uint64_t>(load.rate * ToSeconds(TROUBLE_LASTS + RECOVERY));
    troubled = AtWork(troubled);
    troubled.faults = {{0s, std::move(fault)}};
    return troubled;
}

/// The share of bad requests among those of the first minute after the warm-up.
double
ShareLate(const std::vector<RequestRecord>& requests, Duration deadline)
{
    const auto first = std::find_if(
        requests.begin(), requests.end(), [](const auto& each) { return !each.warmup; });
    double all = 0;
    double late = 0;
    for (auto each = first; each != requests.end() && each->start < first->start + TROUBLE_LASTS;
         ++each)
    {
        ++all;
        late += each->outcome != "ok" || each->end - each->start > deadline ? 1 : 0;
    }
    return late / all;
}

/// @return {"summary", "late", "no_answer_s"}
nlohmann::ordered_json
FiguresOfClients(const RunResult& result)
{
    return {{"summary", SummaryJson(MakeSummary(result))},
            {"late", ShareLate(result.requests, result.facts.clients.value().deadline)},
            {"no_answer_s", ToSeconds(result.facts.outcomes.value().LongestOutage())}};
}

TroubledPuts
PutsIn(const nlohmann::ordered_json& json)
{
    return {json["late"], json["no_answer_s"]};
}

/// Add the simulations of one way's troubles.
void
PlanTroubles(std::size_t way,
             const Scenario& scenario,
             Duration proxyRestart,
             std::vector<ClientTask>& tasks)
{
    const auto pause = [&](const std::string& member) {
        return InTrouble(scenario, {"pause", {{"target", member}, {"for", TROUBLE_LASTS}}});
    };
    tasks.push_back({way, pause(scenario.leader), [](ClientFigures& to, const auto& json) {
                         to.leaderPaused = PutsIn(json);
                     }});
    if (const auto follower = FollowerOf(scenario); !follower.empty())
    {
        tasks.push_back({way, pause(follower), [](ClientFigures& to, const auto& json) {
                             to.followerPaused = PutsIn(json);
                         }});
        tasks.push_back({way,
                         InTrouble(scenario, {"move-leader", {{"target", follower}}}),
                         [follower](ClientFigures& to, const auto& json) {
                             const auto& puts = json["summary"]["latency_ms"]["put"];
                             to.leaderMoved = {follower, puts[ALL_MEMBERS]["mean"]};
                         }});
    }
    if (scenario.proxy)
    {
        const auto proxy = PROXY_PREFIX + scenario.ProxyNodes().front();
        tasks.push_back({way,
                         InTrouble(scenario, {"crash", {{"target", proxy}, {"for", proxyRestart}}}),
                         [](ClientFigures& to, const auto& json) { to.proxyDies = PutsIn(json); }});
    }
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
    if (const auto& own = given.client.balancer.name;
        !ThisProgram().code.empty() && std::ranges::count(ways, own, &ClientWay::name) == 0)
    {
        ways.push_back({own, scenario});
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
                                 "whose installs have no request latency to compare");
    }
    if (scenario.leaderPolicy)
    {
        throw InputError(label,
                         "expected a scenario without leader_policy, because the comparison places "
                         "the leader itself");
    }
    if (!scenario.faults.empty() || scenario.randomFaults)
    {
        throw InputError(
            label, "expected a scenario without faults, because the comparison injects its own");
    }
}

std::vector<ClientFigures>
SimulateClients(const Scenario& scenario,
                std::optional<Duration> proxyRestart,
                std::size_t jobs,
                const Simulator& simulator)
{
    std::vector<ClientFigures> figures;
    std::vector<ClientTask> tasks;
    for (const auto& way : ClientWays(scenario))
    {
        tasks.push_back(
            {figures.size(), AtWork(way.scenario), [](ClientFigures& to, const auto& json) {
                 to.run = ParseSummary(EncodeJson(json["summary"]), to.way);
             }});
        if (proxyRestart)
        {
            PlanTroubles(figures.size(), way.scenario, *proxyRestart, tasks);
        }
        figures.push_back({.way = way.name});
    }
    RunBatch(
        tasks.size(),
        {.jobs = jobs},
        [&](std::size_t i) { return FiguresOfClients(simulator.run(tasks[i].scenario)); },
        [&](std::size_t i, const TaskOutcome& run) {
            auto& way = figures[tasks[i].way];
            run.ThrowFailure(scenario.name + ", " + way.way);
            tasks[i].take(way, run.value);
            return true;
        });
    return figures;
}

} // namespace etcdlab::study
