// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/clients.h"

#include "analysis/closed-form/scenario-form.h"
#include "analysis/stored/own-program.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/leaders/every-leader.h"
#include "helper/scenario/read-scenario.h"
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
    const double same = MetricNamed("write_mean_ms").least.share;
    try
    {
        auto best = scenario.leader;
        for (const auto& member : scenario.topology.members)
        {
            best = mean(member) < mean(best) * (1 - same) ? member : best;
        }
        return best;
    }
    catch (const std::invalid_argument&)
    {
        return scenario.leader;
    }
}

/// As in the manual's examples of `run`.
constexpr Duration FAULT_TIME = 10s;

/// One repetition, and where it belongs.
struct ClientTask
{
    std::size_t way = 0;
    Scenario scenario;
    Runs ClientFigures::*fault = nullptr; //!< nullptr for the healthy cluster.
};

/// Repeat some variants of a fault in turn, until all are used and there are enough repetitions.
void
AddRepetitions(const std::vector<ClientTask>& variants, std::vector<ClientTask>& tasks)
{
    for (std::uint64_t seed = 0; !variants.empty() && seed * variants.size() < DEFAULT_REPLICATIONS;
         ++seed)
    {
        for (const auto& variant : variants)
        {
            tasks.emplace_back(variant).scenario.seed += seed;
        }
    }
}

/// The faults of one way, with each leader and each follower. @return the target of its leadership transfer
std::string
PlanFaults(std::size_t way,
           const Scenario& healthy,
           Duration proxyRestart,
           std::vector<ClientTask>& tasks)
{
    auto scenario =
        ReadScenarioText(EffectiveScenario(healthy), healthy.name, OpenLoopSettings(healthy));
    scenario.until.reset();
    scenario.workload.duration = {};
    scenario.workload.count = WorkloadConfig().count;
    scenario.automatic = {.count = true, .warmup = scenario.AutomaticLengths().warmup};
    const auto with =
        [&](Runs ClientFigures::*runs, const std::string& leader, PolicyConfig fault) {
            ClientTask task{way, scenario, runs};
            task.scenario.leader = leader;
            task.scenario.faults = {{FAULT_TIME, std::move(fault)}};
            return task;
        };
    const auto pause = [](const std::string& member) {
        return PolicyConfig("pause", {{"target", member}, {"for", TROUBLE_LASTS}});
    };
    AddRepetitions({with(&ClientFigures::leaderPaused, scenario.leader, pause(LEADER_TARGET))},
                   tasks);
    if (scenario.proxy)
    {
        const auto proxy = PROXY_PREFIX + scenario.ProxyNodes().front();
        const PolicyConfig crash("crash", {{"target", proxy}, {"for", proxyRestart}});
        tasks.push_back(with(&ClientFigures::proxyDies, scenario.leader, crash));
    }
    const auto& members = scenario.topology.members;
    std::string movedTo;
    for (const auto& leader : scenario.leader.empty() ? members : std::vector{scenario.leader})
    {
        for (const auto& follower : members)
        {
            if (follower == leader)
            {
                continue;
            }
            tasks.push_back(with(&ClientFigures::followerPaused, leader, pause(follower)));
            if (movedTo.empty())
            {
                movedTo = follower;
                tasks.push_back(with(
                    &ClientFigures::leaderMoved, leader, {"move-leader", {{"target", follower}}}));
            }
        }
    }
    return movedTo;
}

} // namespace

std::vector<ClientWay>
ClientWays(const Scenario& given)
{
    auto scenario = given;
    scenario.proxy.reset();
    scenario.client.endpoints = "all";
    if (given.ProxySpreadsConnections()) // It was the reason for its many connections.
    {
        scenario.workload.connections = 1;
    }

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
        proxy.proxy->listenPort = ProxyConfig::PORT_BESIDE_MEMBER;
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
    withLeaders.resize(scenario.leader.empty() ? 0 : withLeaders.size());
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
        AddRepetitions({{figures.size(), way.scenario}}, tasks);
        const auto movedTo =
            proxyRestart ? PlanFaults(figures.size(), way.scenario, *proxyRestart, tasks) : "";
        figures.push_back({.way = way.name, .healthy = {way.scenario, {}}, .movedTo = movedTo});
    }
    RunBatch(
        tasks.size(),
        {.jobs = jobs, .title = "clients"},
        [&](std::size_t i) {
            return SummaryJson(
                MakeSummary(RunEveryLeader(tasks[i].scenario, simulator.run).front()));
        },
        [&](std::size_t i, const TaskOutcome& run) {
            auto& way = figures[tasks[i].way];
            run.ThrowFailure(scenario.name + ", " + way.way);
            const auto summary = ParseSummary(EncodeJson(run.value), way.way);
            if (const auto fault = tasks[i].fault)
            {
                (way.*fault).emplace((way.*fault).size(), ReadingsOf(summary));
            }
            else
            {
                way.healthy.seeds.push_back(summary);
            }
            return true;
        });
    return figures;
}

} // namespace etcdlab::study
