// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/fault-warnings.h"

#include "analysis/results/headline.h"
#include "analysis/results/measured-requests.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace etcdlab
{
namespace
{

/// With a count of requests, fast API servers can finish before a fault that would have affected them.
std::vector<std::string>
FinishedBeforeAFault(const WorkloadConfig& workload, const RunResult& result)
{
    const auto& facts = result.facts;
    std::vector<std::string> servers;
    for (const auto& own :
         facts.faults.empty() ? std::vector<RequestList>() : MeasuredByClient(result.requests))
    {
        const auto& name = own.front()->client;
        const auto& down = facts.outcomes.value().apiServers.at(name).down;
        const bool finished =
            down.empty() || (workload.duration > Duration{0}
                                 ? own.front()->start + workload.duration <= down.back().start
                                 : own.size() >= workload.count);
        if (std::ranges::max(own, {}, &RequestRecord::end)->end <
                facts.faults.back().record.start &&
            finished)
        {
            servers.push_back(name);
        }
    }
    return servers;
}

/// For each client, the time from its first request to its first measured one, which may never come.
std::map<std::string_view, Window>
WarmUpsByClient(const std::vector<RequestRecord>& requests)
{
    std::map<std::string_view, Window> warmUps;
    for (const auto& request : requests)
    {
        auto& end = warmUps.try_emplace(request.client, Window{request.start, Duration::max()})
                        .first->second.end;
        end = request.warmup ? end : std::min(end, request.start);
    }
    return warmUps;
}

} // namespace

std::optional<Warning>
FaultNotReachedWarning(const Scenario& scenario, const RunResult& result)
{
    const auto& facts = result.facts;
    const std::string raise = scenario.kubernetes ? "; raise kubernetes.duration"
                                                  : "; raise workload.duration or workload.count";
    std::size_t begun = 0;
    std::size_t drawn = 0;
    for (const auto& fault : facts.faults)
    {
        (fault.index ? begun : drawn) += fault.record.start <= facts.simulatedTime ? 1 : 0;
    }
    if (begun < scenario.faults.size())
    {
        return Warning{"fault-not-reached",
                       "the load ended before " +
                           SpokenCount(scenario.faults.size() - begun, "fault") +
                           " of the scenario started" + raise};
    }
    if (const auto& random = scenario.randomFaults; random && !result.requests.empty())
    {
        const auto zero = random->since == "load" ? ArrivalWindow(result.requests).start
                                                  : result.requests.front().start;
        if (facts.simulatedTime - zero < random->until - random->every)
        {
            return Warning{"fault-not-reached",
                           "the load ended before random_faults.until, after " +
                               SpokenCount(drawn, "random fault") + raise};
        }
    }
    const auto servers = scenario.kubernetes || scenario.HasOwnNetwork()
                             ? std::vector<std::string>()
                             : FinishedBeforeAFault(scenario.workload, result);
    return servers.empty() ? std::nullopt
                           : std::optional(Warning{
                                 "fault-not-reached",
                                 "the load of " + SpokenList(servers) +
                                     " ended before the last fault started, so the results omit "
                                     "its effect there; use a longer workload.duration"});
}

std::optional<Warning>
FaultInWarmUpWarning(const Scenario& scenario, const RunResult& result)
{
    if (result.facts.faults.empty() || scenario.kubernetes || scenario.workload.type.name != "mix")
    {
        return std::nullopt;
    }
    const auto begin = ArrivalWindow(result.requests).start;
    std::set<std::string> servers;
    for (const auto& [client, warmUp] : WarmUpsByClient(result.requests))
    {
        for (const auto& fault : result.facts.faults)
        {
            const auto start = fault.record.start;
            if (start >= std::max(begin, warmUp.start) && start < warmUp.end)
            {
                servers.emplace(client);
            }
        }
    }
    if (servers.empty())
    {
        return std::nullopt;
    }
    const auto failed = static_cast<std::uint64_t>(
        std::ranges::count_if(result.requests, [&](const RequestRecord& request) {
            return request.warmup && !Succeeded(&request) && servers.contains(request.client);
        }));
    return Warning{"fault-in-warm-up",
                   "a fault started during the warm-up of " +
                       SpokenList({servers.begin(), servers.end()}) +
                       ", so the statistics omit part of its effect" +
                       (failed > 0 ? ", including " + SpokenCount(failed, "failed request") : "") +
                       "; start the fault later, or set workload.warmup to 0"};
}

std::optional<Warning>
AssumedLoadLengthWarning(const std::vector<std::string>& stopped)
{
    if (stopped.empty())
    {
        return std::nullopt;
    }
    return Warning{"assumed-load-length",
                   "the load of " + SpokenList(stopped) +
                       " stopped before workload.count, so the throughput is averaged over the "
                       "time that it would have taken at its earlier pace; set workload.duration "
                       "to measure over a fixed time"};
}

std::optional<Warning>
FewConnectionsWarning(const Scenario& scenario, const RunFacts& facts)
{
    const auto connections = scenario.workload.connections;
    if (facts.faults.empty() || scenario.kubernetes || !scenario.proxy ||
        scenario.proxy->targetPolicy.name != "round-robin" ||
        connections >= scenario.topology.members.size())
    {
        return std::nullopt;
    }
    return Warning{"few-connections",
                   "each API server has only " + SpokenCount(connections, "connection") +
                       " through the proxy, so the effect of a fault depends on which member it "
                       "reached; a real one has about 70, so raise workload.connections"};
}

} // namespace etcdlab
