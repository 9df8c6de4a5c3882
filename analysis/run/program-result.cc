// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/program-result.h"

#include "analysis/results/headline.h"
#include "analysis/results/warnings.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

std::string
WhyNoLoad(const ProgramWorld& world, const RunResult& result)
{
    const auto& requests = result.requests;
    if (world.GetScenario().topology.apiServers.empty())
    {
        return "the cluster has no client";
    }
    if (result.facts.outcomes->reigns.empty())
    {
        return "the members elected no leader. Check their routes, their start and stop times, and "
               "that ElectionTimeout is well above their RTTs";
    }
    if (world.GetKubernetes() != nullptr)
    {
        return "the Kubernetes cluster has not settled. Check the routes and the start and stop "
               "times of all API servers, or simulate longer";
    }
    if (std::ranges::count(requests, "ok", &RequestRecord::outcome) == 0)
    {
        return "no request succeeded. Check the routes and the start and stop times of clients and "
               "proxies";
    }
    return "the clients were still in their warm-up. Simulate longer, or lower Warmup";
}

/// Whether service was interrupted before the first fault, although no CPU or disk was saturated.
bool
HasUnexplainedOutage(const RunResult& result)
{
    const auto& facts = result.facts;
    const auto& windows = facts.outcomes->all.windows;
    // An outage counts from the start of the first request that it held up.
    const auto explained = [&facts](const Window& outage) {
        return !facts.faults.empty() && facts.faults.front().record.start < outage.end;
    };
    const bool interrupted = !std::ranges::all_of(windows, explained) ||
                             (facts.faults.empty() && facts.outcomes->leaderChanges > 0);
    const auto bottleneck = BottleneckOf(result).resource;
    return interrupted && bottleneck != Utilization::CPU && bottleneck != Utilization::DISK;
}

/// Empty if the usual analysis of a steady state applies.
std::string
WhyNoSteadyState(const ProgramWorld& world, const RunResult& result)
{
    if (result.kubernetes)
    {
        return "";
    }
    if (!world.ClientsAreAlike())
    {
        return "the clients differ in their settings, start times or stop times";
    }
    if (world.HasLateServer())
    {
        return "a member or a proxy started during the load";
    }
    return HasUnexplainedOutage(result) ? "service was interrupted without an injected fault, "
                                          "perhaps by a failed or congested link"
                                        : "";
}

/// The results of a Kubernetes cluster cover the time from its begin to the end of the simulation.
void
ClipToRun(KubernetesResult& kubernetes, Duration end)
{
    std::erase_if(kubernetes.lostLocks,
                  [&](const auto& lock) { return lock.end <= kubernetes.begin; });
    for (auto& lock : kubernetes.lostLocks)
    {
        lock.start = std::max(lock.start, kubernetes.begin);
    }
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

/// A headline would say that requests continued despite these faults.
void
RemoveFaultsWithoutEffect(RunResult& result)
{
    const auto begin = result.requests.front().start;
    std::erase_if(result.facts.faults, [&](const LoggedFault& fault) {
        const auto& record = fault.record;
        const bool isOver = record.end && *record.end <= begin;
        if (isOver || record.target.empty())
        {
            result.facts.warnings.push_back(
                {"fault-without-effect",
                 "the " + record.type + (record.target.empty() ? "" : " of " + record.target) +
                     " at " + SpokenTime(record.start) +
                     (isOver ? " was over before the load began at " + SpokenTime(begin)
                             : " found no target")});
        }
        return isOver || record.target.empty();
    });
}

} // namespace

void
RequireLoad(const ProgramWorld& world, const RunResult& result)
{
    if (result.facts.outcomes->reigns.empty() ||
        std::ranges::all_of(result.requests, &RequestRecord::warmup))
    {
        throw RunError("there are no results after " + Format(result.facts.simulatedTime) +
                       " of simulated time: " + WhyNoLoad(world, result));
    }
}

void
CompleteProgramResult(const ProgramWorld& world, RunResult& result)
{
    const auto& scenario = world.GetScenario();
    auto& facts = result.facts;
    // These are the stop times that coincide with the end of the load.
    std::erase_if(facts.faults, [](const LoggedFault& fault) { return !fault.index; });
    result.fsyncBound.reset(); // it compares fsyncs with the RTT, which is unknown
    if (result.kubernetes)
    {
        ClipToRun(*result.kubernetes, facts.simulatedTime);
    }
    if (const auto reason = WhyNoSteadyState(world, result); reason.empty())
    {
        AddSteadyState(scenario, AnalyzeSteadyState(scenario, result), result);
    }
    else
    {
        AddSteadyState(scenario, {.throughput = CompletionRate(result.requests)}, result);
        facts.intervals.reset();
        facts.offeredPerSecond.reset();
        facts.warnings.push_back(
            {"no-steady-state",
             reason + ", so the statistics mix different conditions, have no confidence intervals, "
                      "and are not checked for overload"});
    }
    RemoveFaultsWithoutEffect(result);
}

} // namespace etcdlab
