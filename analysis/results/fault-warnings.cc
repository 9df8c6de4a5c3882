// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/fault-warnings.h"

#include "analysis/results/headline.h"
#include "analysis/results/load-coverage.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace etcdlab
{
namespace
{

constexpr int FEWEST_WRITES = 4; // in a failover: an error of a quarter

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

/// The longest part of an outage that has a leader, and in which no write was sent.
Duration
LongestPause(const Window& outage, const RunResult& result)
{
    const auto leaderless = LeaderlessWindows(result.facts.outcomes.value().reigns, outage);
    auto last = leaderless.empty() ? outage.start : leaderless.back().end;
    Duration longest{0};
    for (const auto& request : result.requests)
    {
        if (IsWrite(request) && request.start > last && request.start < outage.end)
        {
            longest = std::max(longest, request.start - std::exchange(last, request.start));
        }
    }
    return longest;
}

/// With random arrivals or operations, a pause between writes can be far longer than their mean interval.
std::optional<Warning>
PauseWarning(const RunResult& result)
{
    const auto& outcomes = result.facts.outcomes.value();
    if (outcomes.writes.windows.empty() || !outcomes.WithoutApiServer().empty())
    {
        return std::nullopt;
    }
    const auto outage = std::ranges::max(outcomes.writes.windows, {}, &Window::Length);
    const auto pause = LongestPause(outage, result);
    return pause * FEWEST_WRITES <= outage.Length()
               ? std::nullopt
               : std::optional(
                     Warning{"sparse-requests",
                             "the outage includes " + SpokenTime(pause) +
                                 " with a leader in which no write was sent, so it may be "
                                 "that much too long; raise the request rate"});
}

} // namespace

std::optional<Warning>
SparseRequestsWarning(const Scenario& scenario, const RunResult& result)
{
    const auto& facts = result.facts;
    const auto writes = std::ranges::count_if(
        result.requests, [](const auto& request) { return !request.warmup && IsWrite(request); });
    const auto thinkTime = ThinkTime(scenario);
    if (!facts.outcomes || writes < 2 || !(facts.offeredPerSecond || thinkTime))
    {
        return std::nullopt;
    }
    const auto& failover = facts.outcomes->failover;
    const auto length = failover ? failover->Length() : facts.outcomes->writes.Longest();
    const auto interval =
        thinkTime.value_or(ArrivalWindow(result.requests).Length() / (writes - 1) *
                           static_cast<std::int64_t>(scenario.workload.burst));
    // A leadership transfer, whose gap is shorter than one RTT, is no outage worth measuring.
    if (length <= 2 * UnloadedLatency(result.requests))
    {
        return std::nullopt;
    }
    if (interval * FEWEST_WRITES <= length)
    {
        return thinkTime ? std::nullopt : PauseWarning(result);
    }
    return Warning{
        "sparse-requests",
        (thinkTime ? "the outage includes up to " + SpokenTime(interval) + " of think time, so it"
                   : "writes were sent only every " + SpokenTime(interval) + ", so the outage") +
            " is a rough measure" + (failover ? " of the failover of " + SpokenTime(length) : "") +
            (thinkTime ? "; lower workload.think_time" : "; raise the request rate")};
}

std::optional<Warning>
FaultNotReachedWarning(const Scenario& scenario, const RunResult& result)
{
    const auto& facts = result.facts;
    const std::string raise = scenario.kubernetes ? "; raise kubernetes.duration"
                                                  : "; raise workload.duration or workload.count";
    const auto begun = static_cast<std::size_t>(std::ranges::count_if(
        facts.faults, [](const LoggedFault& fault) { return fault.index.has_value(); }));
    if (begun < scenario.faults.size())
    {
        return Warning{"fault-not-reached",
                       "the run ended before " +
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
                           "the run ended before random_faults.until, after " +
                               SpokenCount(facts.faults.size() - begun, "random fault") + raise};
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
