// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/program-result.h"

#include "analysis/results/completion-rate.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/headline.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/outages/fault-warnings.h"
#include "analysis/results/summary.h"
#include "analysis/results/warnings/warnings.h"
#include "model/base/contains.h"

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
    if (std::ranges::count(requests, OUTCOME_OK, &RequestRecord::outcome) == 0)
    {
        return "no request succeeded. Check the routes and the start and stop times of clients and "
               "proxies";
    }
    return "the clients were still in their warm-up. Simulate longer, or lower Warmup";
}

/// Whether a client was interrupted without a fault, although no CPU or disk was saturated.
bool
HasUnexplainedOutage(const Scenario& scenario, const RunResult& result)
{
    const auto& facts = result.facts;
    auto windows = facts.outcomes->all.windows;
    for (const auto& [name, client] : facts.outcomes->apiServers)
    {
        if (client.longestOutage)
        {
            windows.push_back(client.longestOutage->time);
        }
    }
    // An outage counts from the start of the first request that it held up. A member that returns
    // can cause an election, which starts within two timeouts. In a backlog, most requests wait as long.
    std::vector<Duration> latencies;
    for (const auto& request : result.requests)
    {
        latencies.push_back(request.end - request.start);
    }
    const double median = MakeStatistics(std::move(latencies)).p50;
    const auto explained = [&](const Window& outage) {
        return Milliseconds(outage.Length()) <= median ||
               std::ranges::any_of(facts.faults, [&](const LoggedFault& fault) {
                   return fault.record.start < outage.end &&
                          fault.record.end.value_or(outage.start) +
                                  2 * scenario.member.electionTimeout >=
                              outage.start;
               });
    };
    const bool failed = std::ranges::any_of(result.requests, [](const auto& request) {
        return !request.warmup && !Succeeded(&request);
    });
    const bool interrupted =
        !std::ranges::all_of(windows, explained) ||
        (facts.faults.empty() && (failed || facts.outcomes->leaderChanges > 0));
    const auto bottleneck = BottleneckOf(result).resource;
    return interrupted && bottleneck != Utilization::CPU && bottleneck != ONE_CONNECTION &&
           bottleneck != Utilization::DISK;
}

/// Whether the usual analysis of a steady state applies.
bool
HasSteadyLoad(const ProgramWorld& world, const RunResult& result, const SteadyState& state)
{
    return result.kubernetes || (world.ClientsAreAlike() && !world.HasLateServer() &&
                                 !HasUnexplainedOutage(world.GetScenario(), result) &&
                                 (state.transient == 0 || state.overload));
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

/// Whether a partition leaves all of etcdlab's applications connected.
bool
SeparatesNothing(const Scenario& scenario, const FaultConfig& fault)
{
    const auto groups = fault.Find<NodeGroups>("groups").value_or(NodeGroups{});
    const auto hasApplication = [&scenario](const std::string& node) {
        return Contains(scenario.topology.members, node) ||
               Contains(scenario.topology.apiServers, node) ||
               (scenario.proxy && Contains(scenario.proxy->listenAddress, node));
    };
    const auto affected = std::ranges::count_if(
        groups, [&](const auto& group) { return std::ranges::any_of(group, hasApplication); });
    return affected < std::min<std::ptrdiff_t>(std::ssize(groups), 2);
}

/// A headline would say that requests continued despite these faults.
void
RemoveFaultsWithoutEffect(const Scenario& scenario, RunResult& result)
{
    const auto begin = result.requests.front().start;
    std::erase_if(result.facts.faults, [&](const LoggedFault& fault) {
        const auto& record = fault.record;
        const std::string why =
            record.end && *record.end <= begin
                ? "was over before the load began at " + SpokenTime(begin)
            : record.target.empty() ? "found no target"
            : SeparatesNothing(scenario, scenario.faults.at(fault.index.value()))
                ? "separated no nodes with etcdlab's applications"
                : "";
        if (!why.empty())
        {
            result.facts.warnings.push_back(
                {"fault-without-effect",
                 "the " + record.type + (record.target.empty() ? "" : " of " + record.target) +
                     " at " + TrimmedNumber(ToSeconds(record.start), 3) + " s " + why});
        }
        return !why.empty();
    });
}

/// Requests in flight at the end are left out, which hides a fault that still holds them up.
void
WarnOfEarlyStop(const ProgramWorld& world, RunResult& result)
{
    auto& facts = result.facts;
    const auto inFlight = world.GetRequestsBegun() - std::ssize(result.requests);
    const auto& failover = facts.outcomes->failover;
    const bool isHeldUp =
        (failover && failover->end >= facts.simulatedTime) ||
        (!facts.faults.empty() && result.requests.back().start < facts.faults.back().record.start);
    if (inFlight > 0 && isHeldUp)
    {
        facts.outcomes->writes.lowerBound = facts.outcomes->all.lowerBound = true;
        if (!IsUnsettled(facts))
        {
            facts.warnings.push_back(
                UnsettledWarning("the simulation was stopped with " +
                                     SpokenCount(static_cast<std::uint64_t>(inFlight), "request") +
                                     " held up by a fault",
                                 "simulate longer"));
        }
    }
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
    const auto state = AnalyzeSteadyState(scenario, result);
    if (HasSteadyLoad(world, result, state))
    {
        AddSteadyState(scenario, state, result);
    }
    else
    {
        // The rates of clients that run at different times do not add up.
        const auto rate = world.ClientsAreAlike()
                              ? CompletionRate(scenario, result, ArrivalWindow(result.requests))
                              : CompletionRate(result.requests);
        AddSteadyState(scenario, {.throughput = rate.perSecond}, result);
        facts.intervals.reset();
        facts.offeredPerSecond.reset();
    }
    RemoveFaultsWithoutEffect(scenario, result);
    WarnOfEarlyStop(world, result);
}

} // namespace etcdlab
