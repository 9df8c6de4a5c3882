// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/fault-warnings.h"

#include "analysis/results/headline.h"
#include "analysis/results/load-coverage.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{
namespace
{

constexpr int FEWEST_WRITES = 4; // in a failover: an error of a quarter

/// With a count of requests, fast API servers can finish before a fault that would have affected them.
std::vector<std::string>
FinishedBeforeAFault(const RunResult& result)
{
    const auto& facts = result.facts;
    std::vector<std::string> servers;
    for (const auto& own :
         facts.faults.empty() ? std::vector<RequestList>() : MeasuredByClient(result.requests))
    {
        const auto& name = own.front()->client;
        if (std::ranges::max(own, {}, &RequestRecord::end)->end <
                facts.faults.back().record.start &&
            facts.outcomes.value().apiServers.at(name).down.empty())
        {
            servers.push_back(name);
        }
    }
    return servers;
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
                             : FinishedBeforeAFault(result);
    return servers.empty() ? std::nullopt
                           : std::optional(Warning{
                                 "fault-not-reached",
                                 "the load of " + SpokenList(servers) +
                                     " ended before the last fault started, so the results omit "
                                     "its effect there; use a longer workload.duration"});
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
