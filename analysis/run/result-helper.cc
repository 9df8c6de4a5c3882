// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/result-helper.h"

#include "analysis/results/warnings.h"
#include "analysis/run/run-collector.h"
#include "helper/program/installation.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <iostream>

namespace etcdlab
{

namespace
{

/// @throws RunError
void
RequireLoad(const ProgramWorld& world, const RunResult& result)
{
    const bool hadLeader = !result.facts.outcomes->reigns.empty();
    if (hadLeader && !std::ranges::all_of(result.requests, &RequestRecord::warmup))
    {
        return;
    }
    const auto* kubernetes = world.GetKubernetes();
    const std::string reason =
        world.GetScenario().topology.apiServers.empty() ? "the cluster has no client"
        : !hadLeader ? "the members elected no leader. Check the routes between their nodes, their "
                       "start and stop times, and that "
                       "ElectionTimeout is well above their RTTs"
        : kubernetes != nullptr ? "the Kubernetes cluster has not settled. Check the routes of the "
                                  "API servers, or simulate longer"
        : result.requests.empty()
            ? "the clients got no response. Check their routes and start times"
            : "the clients were still in their warm-up. Simulate longer, or lower Warmup";
    throw RunError("there are no results after " + Format(result.facts.simulatedTime) +
                   " of simulated time: " + reason);
}

void
AddStatistics(const ProgramWorld& world, RunResult& result)
{
    const auto& scenario = world.GetScenario();
    result.fsyncBound.reset(); // it compares fsyncs with the RTT, which is unknown
    if (world.ClientsAreAlike())
    {
        AddSteadyState(scenario, AnalyzeSteadyState(scenario, result), result);
        return;
    }
    AddSteadyState(scenario, {.throughput = CompletionRate(result.requests)}, result);
    result.facts.intervals.reset();
    result.facts.offeredPerSecond.reset();
    result.facts.warnings.push_back(
        {"no-steady-state",
         "the clients differ in their settings, start times or stop times, so the statistics mix "
         "different loads, have no confidence intervals, and are not checked for overload"});
}

void
FailUnfinishedReleases(KubernetesResult& kubernetes, Duration end)
{
    for (auto& release : kubernetes.releases)
    {
        if (!release.ended)
        {
            release.error = "the simulation was stopped before it finished";
            release.end = end;
            if (!release.phases.empty())
            {
                release.phases.back().end = end;
            }
        }
    }
}

} // namespace

struct ResultHelper::State
{
    std::weak_ptr<ProgramWorld> world;
    std::optional<RunCollector> collector;
    RunResult result;
    bool stopsSimulator = false;
    bool isComplete = false;
};

ResultHelper::ResultHelper(const ns3::ApplicationContainer& members)
    : m_state(std::make_shared<State>())
{
    const auto world = Installation::Get().WorldOf(members);
    if (world->HasObservers())
    {
        throw InputError("ResultHelper", "this cluster has one already");
    }
    m_state->world = world;
    world->OnPrepared([state = m_state] {
        state->collector.emplace(*state->world.lock(),
                                 RunCollector::Options{.samples = true, .judges = true});
    });
    world->OnLoadEnded([state = m_state] {
        state->collector->Collect(state->result);
        if (state->stopsSimulator)
        {
            ns3::Simulator::Stop();
        }
    });
}

void
ResultHelper::StopSimulatorAfterLoad()
{
    m_state->stopsSimulator = true;
}

const RunResult&
ResultHelper::GetResult()
{
    auto& result = m_state->result;
    if (m_state->isComplete)
    {
        return result;
    }
    const auto world = m_state->world.lock();
    if (!world || !m_state->collector)
    {
        throw InputError("ResultHelper",
                         "ask for results after Simulator::Run and before Simulator::Destroy");
    }
    world->EndLoad();
    RequireLoad(*world, result);
    m_state->collector->Judge(result);
    if (result.kubernetes)
    {
        FailUnfinishedReleases(*result.kubernetes, result.facts.simulatedTime);
    }
    AddStatistics(*world, result);
    m_state->isComplete = true;
    return result;
}

Summary
ResultHelper::GetSummary()
{
    return MakeSummary(GetResult());
}

Summary
ResultHelper::Write(const std::filesystem::path& directory)
{
    try
    {
        GetResult();
    }
    catch (const Violation& violation)
    {
        ReplaceResults(directory, {{"violation.txt", [&] { return violation.Evidence(); }}});
        throw;
    }
    catch (const RunError&)
    {
        RemoveResults(directory);
        throw;
    }
    auto& result = m_state->result;
    result.facts.scenario = (std::filesystem::absolute(directory) / "")
                                .lexically_normal()
                                .parent_path()
                                .filename()
                                .string();
    WriteResults(directory, result);
    for (const auto& warning : result.facts.warnings)
    {
        std::cerr << "etcdlab: warning: " << warning.message << "\n";
    }
    return MakeSummary(result);
}

} // namespace etcdlab
