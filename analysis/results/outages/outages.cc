// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/outages/outages.h"

#include "analysis/results/downtime.h"
#include "analysis/results/measured-requests.h"
#include "analysis/results/outages/fault-warnings.h"
#include "analysis/results/outages/inferred-timelines.h"
#include "analysis/results/outages/request-gaps.h"
#include "analysis/results/phases.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab
{
namespace
{

/// When an API server had no power or was restarting, until the end of the load.
std::vector<Window>
DownTimes(const RunFacts& facts, const std::string& server)
{
    std::vector<Window> down;
    for (const auto& fault : facts.faults)
    {
        const auto& record = fault.record;
        if (Contains(record.targets, server) && record.start <= facts.simulatedTime &&
            HasEffect(record.type, {FaultEffect::STOPS_NODE, FaultEffect::RESTARTS_API_SERVER}))
        {
            down.push_back({record.start, std::min(EndOfEffect(record), facts.simulatedTime)});
        }
    }
    return JoinedWindows(std::move(down));
}

void
AddApiServers(const Scenario& scenario, const RunResult& result, Outcomes& outcomes)
{
    for (const auto& request : result.requests)
    {
        auto& server = outcomes.apiServers[request.client];
        (Succeeded(&request) ? server.ok : server.failed) += request.warmup ? 0 : 1;
    }
    for (const auto& name : scenario.ClientNodes())
    {
        if (auto down = DownTimes(result.facts, name);
            !down.empty()) // It may have sent no request.
        {
            outcomes.apiServers[name].down = std::move(down);
        }
    }
}

const char*
ReleasedReason(OutageReason reason)
{
    switch (reason)
    {
    case OutageReason::NO_QUORUM:
    case OutageReason::ELECTION:
        return Outage::NO_LEADER;
    case OutageReason::DEAD_ENDPOINT:
        return Outage::DEAD_ENDPOINT;
    case OutageReason::CUT_OFF:
        return Outage::PARTITION;
    default:
        return Outage::OTHER;
    }
}

void
AddServerOutage(Outage outage, const Outcomes& outcomes, ApiServerOutcome& server)
{
    outage.leaderless = LeaderlessTime(outcomes.reigns, outage.time);
    server.totalOutage += outage.time.Length();
    if (!server.longestOutage || outage.IsWorseThan(*server.longestOutage))
    {
        server.longestOutage = std::move(outage);
    }
}

void
TakeFromTimelines(Timelines timelines,
                  Duration end,
                  const std::vector<RequestRecord>& requests,
                  Duration deadline,
                  Outcomes& outcomes)
{
    for (auto& server : timelines.apiServers)
    {
        server.second = TimelineUntil(std::move(server.second), end);
    }
    auto common = CommonPeriods(timelines, [](const Period& period) { return period.share == 0; });
    outcomes.writes = {deadline, WindowsOf(common), !IsDownAtEnd(common)};
    // Serializable reads need no leader, and the NOSPACE alarm rejects only writes.
    std::erase_if(common, [&requests](const Period& period) {
        const auto from = [&requests](Duration time) {
            return std::ranges::lower_bound(requests, time, {}, &RequestRecord::start);
        };
        return std::any_of(
            from(period.time.start), from(period.time.end), [&period](const auto& request) {
                return !IsWrite(request) && Succeeded(&request) && request.end < period.time.end;
            });
    });
    outcomes.all = {deadline, WindowsOf(common), !IsDownAtEnd(common)};
    for (const auto& [name, timeline] : timelines.apiServers)
    {
        for (const auto& period : OwnOutages(timeline))
        {
            AddServerOutage({.time = period.time,
                             .recovered = !period.downAtEnd,
                             .reason = ReleasedReason(period.reason)},
                            outcomes,
                            outcomes.apiServers[name]);
        }
    }
}

void
TakeFromGaps(const std::vector<RequestRecord>& requests, Duration deadline, RunFacts& facts)
{
    auto& outcomes = facts.outcomes.value();
    std::map<std::string, std::vector<Window>> gaps;
    outcomes.all = FindGaps(
        requests, [](const auto&) { return true; }, deadline);
    outcomes.writes = FindGaps(requests, IsWrite, deadline);
    for (auto& [name, server] : outcomes.apiServers)
    {
        const auto own = FindGaps(
            requests,
            [&client = name](const auto& each) { return each.client == client; },
            deadline);
        gaps[name] = own.windows;
        for (const auto& time : own.windows)
        {
            const bool isOpen = own.lowerBound && time == own.windows.back();
            const bool lacksLeader = LeaderlessTime(outcomes.reigns, time) > Duration{0};
            AddServerOutage({.time = time,
                             .recovered = !isOpen,
                             .reason = lacksLeader ? Outage::NO_LEADER : Outage::OTHER,
                             .lowerBound = own.lowerBound},
                            outcomes,
                            server);
        }
    }
    facts.timelines = InferTimelines(facts, gaps);
}

} // namespace

void
AddOutages(const Scenario& scenario, RunResult& result)
{
    auto& facts = result.facts;
    if (result.requests.empty() || !facts.outcomes)
    {
        return;
    }
    auto& outcomes = *facts.outcomes;
    if (!facts.loadBegin)
    {
        facts.loadBegin =
            result.kubernetes ? result.kubernetes->begin : ArrivalWindow(result.requests).start;
    }
    AddApiServers(scenario, result, outcomes);
    if (const auto& load = scenario.workload; load.rate > 0 || load.duration > Duration{0})
    {
        outcomes.silences =
            SilencesUntil(result.requests,
                          std::max(result.requests.back().start, *facts.loadBegin + load.duration));
    }
    if (!outcomes.failover)
    {
        outcomes.failover =
            LongestFailover(outcomes.reigns, {result.requests.front().start, facts.simulatedTime});
    }
    if (!facts.clients)
    {
        facts.clients = ViewOfClients(scenario, facts, SentRequestsOf(scenario, result));
    }
    const auto deadline = scenario.deadline.value_or(DEFAULT_DEADLINE);
    if (facts.timelines && !facts.timelines->isInferred)
    {
        TakeFromTimelines(
            *facts.timelines, HarmEnd(facts.settling), result.requests, deadline, outcomes);
        return;
    }
    TakeFromGaps(result.requests, deadline, facts);
    if (const auto warning = EarlyEndWarning(scenario, result))
    {
        facts.warnings.push_back(*warning);
    }
}

std::optional<Window>
LongestFailover(const std::vector<Reign>& reigns, Window within)
{
    const auto leaderless = LeaderlessWindows(reigns, within);
    return leaderless.empty() ? std::nullopt
                              : std::optional(std::ranges::max(leaderless, {}, &Window::Length));
}

bool
ExceedsClusterOutage(Duration own, Duration cluster)
{
    return own > cluster * 11 / 10 + std::chrono::milliseconds(100);
}

const Unavailability&
ClusterOutages(const Outcomes& outcomes)
{
    return outcomes.writes.windows.empty() ? outcomes.all : outcomes.writes;
}

} // namespace etcdlab
