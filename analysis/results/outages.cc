// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/outages.h"

#include "analysis/results/measured-requests.h"
#include "model/base/contains.h"
#include "model/fault/fault-config.h"

#include <algorithm>
#include <map>
#include <set>

namespace etcdlab
{
namespace
{

/// Whether a member serves nothing while a fault lasts.
bool
TakesAway(const LoggedFault& fault)
{
    return Contains({"crash",
                     "pause",
                     "graceful-stop",
                     "upgrade",
                     "restart",
                     "site-loss",
                     "power-off",
                     "reboot",
                     "full-disk",
                     "stuck-disk",
                     "defrag",
                     "remove-member"},
                    fault.record.type);
}

/// Why a client that kept trying had no success. @param member that its requests went to; empty: none
const char*
ReasonByFaults(const RunFacts& facts, Duration time, const std::string& member)
{
    const char* reason =
        member.empty() ? Outage::DEAD_ENDPOINT : Outage::OTHER; // it had no connection
    for (const auto& fault : facts.faults)
    {
        const auto& record = fault.record;
        if (record.start > time ||
            (record.type != "remove-member" && record.end.value_or(time) < time))
        {
            continue;
        }
        if (TakesAway(fault) && Contains(fault.members, member))
        {
            return Outage::DEAD_ENDPOINT;
        }
        reason =
            record.type == "partition" || record.type == "link-down" ? Outage::PARTITION : reason;
    }
    return reason;
}

/// @param requests of the client, by start
const char*
ReasonOf(const Outage& outage, const RequestList& requests, const RunFacts& facts)
{
    const auto& time = outage.time;
    if (outage.leaderless * 4 >= time.Length() * 3)
    {
        return Outage::NO_LEADER;
    }
    // The middle of the part that the failover does not explain, if that came first.
    const auto middle = time.end - (time.Length() - outage.leaderless) / 2;
    const RequestRecord* last = nullptr; // that began before
    for (const auto* request : requests)
    {
        last = request->start <= middle && request->end > time.start ? request : last;
    }
    if (last == nullptr)
    {
        return Outage::OTHER;
    }
    const bool blocked =
        last->start < time.start + time.Length() / 4 && last->end > middle && outage.recovered;
    if (blocked && last->outcome != "ok")
    {
        return last->outcome.starts_with("etcdserver:") ? Outage::ETCD_TIMEOUT
                                                        : Outage::CLIENT_TIMEOUT;
    }
    const auto* reason = ReasonByFaults(facts, middle, last->member);
    if (reason != std::string_view(Outage::OTHER))
    {
        return reason;
    }
    // gRPC's backoff can outlast the fault that broke the connection.
    return outage.leaderless * 2 >= time.Length()
               ? Outage::NO_LEADER
               : ReasonByFaults(facts, time.start + time.Length() / 4, last->member);
}

Outage
OutageIn(Window window, const RequestList& requests, const RunFacts& facts)
{
    Outage outage{window};
    outage.recovered = std::ranges::any_of(requests, [&](const RequestRecord* request) {
        return request->outcome == "ok" && request->end >= window.end;
    });
    outage.leaderless = LeaderlessTime(facts.outcomes->reigns, window);
    outage.reason = ReasonOf(outage, requests, facts);
    return outage;
}

/// Whether a site or a node lost power or shut down in this time.
bool
LosesPower(const RunFacts& facts, Window time)
{
    return std::ranges::any_of(facts.faults, [&time](const LoggedFault& fault) {
        const auto& record = fault.record;
        return TurnsNodesOff(record.type) && time.start <= record.start && record.start <= time.end;
    });
}

/// API servers without power send nothing, so requests do not show all of an outage. This adds a time
/// without a leader that followed a power loss, if requests waited in it or it lasted to the end.
/// @param counts which requests these outages are of
void
AddBlackout(Unavailability& outages, Window leaderless, const RunResult& result, auto counts)
{
    const auto threshold = outages.threshold;
    const auto overlaps = [&leaderless](const Window& outage) {
        return outage.start <= leaderless.end && leaderless.start <= outage.end;
    };
    auto& windows = outages.windows;
    if (!LosesPower(result.facts, {leaderless.start - threshold, leaderless.end}) ||
        (leaderless.end < result.facts.simulatedTime && std::ranges::none_of(windows, overlaps)))
    {
        return;
    }
    Window whole = leaderless;
    Duration seen{0};
    for (const auto& outage : windows)
    {
        if (overlaps(outage))
        {
            whole = {std::min(whole.start, outage.start), std::max(whole.end, outage.end)};
            seen += outage.Length();
        }
    }
    for (const auto& request : result.requests)
    {
        if (counts(request) && Succeeded(&request) && request.end < whole.end)
        {
            whole.start = std::max(whole.start, request.end);
        }
    }
    if (std::ranges::any_of(result.requests, counts) && whole.Length() > seen + threshold)
    {
        std::erase_if(windows, [&whole](const Window& outage) {
            return whole.start <= outage.start && outage.end <= whole.end;
        });
        windows.insert(std::ranges::upper_bound(windows, whole.start, {}, &Window::start), whole);
    }
}

/// Whether a gap began because an API server finished its load. With a leader, that one could have been
/// served further, so the outage is only that of the others.
bool
FollowsEndOfLoad(const Window& gap, Duration threshold, const RunResult& result)
{
    std::map<std::string, const RequestRecord*> lastSent; // by client
    const RequestRecord* lastServed = nullptr;            // before the gap
    for (const auto& request : result.requests)
    {
        lastSent[request.client] = &request;
        if (Succeeded(&request) && request.end <= gap.start &&
            (lastServed == nullptr || request.end >= lastServed->end))
        {
            lastServed = &request;
        }
    }
    return lastSent.size() > 1 && lastServed != nullptr &&
           lastServed == lastSent.at(lastServed->client) &&
           LeaderlessTime(result.facts.outcomes->reigns, gap) == Duration{0} &&
           !LosesPower(result.facts, {gap.start - threshold, gap.start + threshold});
}

/**
 * If the load ends before a failover does, no request shows the recovery. The last outage extends to
 * the last timeout, or until an API server gets its own member back. This ends it with the election,
 * or with the last request that was sent, if the requests of some client have only failed.
 *
 * @return whether that shortened it
 */
bool
EndWithTheLoad(Unavailability& outages,
               const std::vector<Window>& leaderless,
               const RunResult& result,
               auto counts)
{
    if (outages.windows.empty() || leaderless.empty() || result.kubernetes)
    {
        return false;
    }
    auto& last = outages.windows.back();
    const auto elected = leaderless.back().end;
    auto known = elected;
    auto limit = std::min(elected + outages.threshold, last.end);
    std::set<std::string> clients;
    std::set<std::string> waited; // until they were served, or forever
    for (const auto& request : result.requests)
    {
        if (counts(request) && request.end > last.start)
        {
            clients.insert(request.client);
            known = std::max(known, request.start);
            if (Succeeded(&request) || request.outcome == NEVER_COMPLETED)
            {
                waited.insert(request.client);
            }
            if (Succeeded(&request)) // Soon after the election, this does show the recovery.
            {
                limit = std::min(limit, last.end - outages.threshold);
            }
        }
    }
    if (waited == clients || elected <= last.start || known >= limit)
    {
        return false;
    }
    last.end = known;
    return true;
}

} // namespace

void
AddOutages(RunResult& result)
{
    const auto& facts = result.facts;
    const auto& requests = result.requests;
    auto& outcomes = result.facts.outcomes.value();
    if (requests.empty())
    {
        return;
    }
    const auto leaderless =
        LeaderlessWindows(outcomes.reigns, {requests.front().start, facts.simulatedTime});
    std::vector<Window> faults;
    for (const auto& fault : facts.faults)
    {
        if (fault.record.end && !fault.record.target.empty())
        {
            faults.push_back({fault.record.start, *fault.record.end});
        }
    }
    if (!leaderless.empty())
    {
        outcomes.failover = std::ranges::max(leaderless, {}, &Window::Length);
    }
    if (leaderless.size() + faults.size() > 0)
    {
        outcomes.all = FindOutages(
            requests, [](const auto&) { return true; }, leaderless, faults);
        outcomes.writes = FindOutages(requests, IsWrite, leaderless, faults);
    }
    // With a leader, a gap in the warm-up is TCP's slow start.
    const auto isStartUp = [&, begin = ArrivalWindow(requests).start](const Window& gap) {
        return gap.end <= begin && LeaderlessTime(outcomes.reigns, gap) == Duration{0};
    };
    for (auto* common : {&outcomes.all, &outcomes.writes})
    {
        std::erase_if(common->windows, [&](const Window& gap) {
            return isStartUp(gap) || FollowsEndOfLoad(gap, common->threshold, result);
        });
    }

    bool loadEnded = EndWithTheLoad(outcomes.writes, leaderless, result, IsWrite);
    loadEnded |= EndWithTheLoad(outcomes.all, leaderless, result, [](const auto&) { return true; });

    std::map<std::string, RequestList> clients;
    for (const auto& request : requests)
    {
        clients[request.client].push_back(&request);
        auto& server = outcomes.apiServers[request.client];
        (request.outcome == "ok" ? server.ok : server.failed) += request.warmup ? 0 : 1;
    }
    for (const auto& [name, own] : clients)
    {
        // In a closed loop, a read that waits also holds up the writes.
        auto& longest = outcomes.apiServers[name].longestOutage;
        for (const bool onlyWrites : {true, false})
        {
            const auto counts = [onlyWrites, &client = name](const RequestRecord& request) {
                return request.client == client && (!onlyWrites || IsWrite(request));
            };
            auto counted = own;
            std::erase_if(counted, [&](const auto* request) { return !counts(*request); });
            auto outages = onlyWrites ? outcomes.writes : outcomes.all;
            if (clients.size() > 1)
            {
                outages = FindOutages(requests, counts, leaderless, faults);
                loadEnded |= EndWithTheLoad(outages, leaderless, result, counts);
            }
            for (const auto& window : outages.windows)
            {
                if (!isStartUp(window) && (!longest || window.Length() > longest->time.Length()))
                {
                    longest = OutageIn(window, counted, facts);
                }
            }
            if (counted.size() == own.size())
            {
                break;
            }
        }
    }
    for (const auto& time : leaderless)
    {
        AddBlackout(outcomes.all, time, result, [](const auto&) { return true; });
        AddBlackout(outcomes.writes, time, result, IsWrite);
    }
    if (loadEnded)
    {
        result.facts.warnings.push_back(
            {"load-ended",
             "the load ended before the failover did, so the outage is only a lower bound; raise "
             "the load's duration or count"});
    }
}

bool
LoadEndedEarly(const RunFacts& facts)
{
    return std::ranges::count(facts.warnings, "load-ended", &Warning::code) > 0;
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

bool
ClusterStaysDown(const Outcomes& outcomes)
{
    const auto& common = ClusterOutages(outcomes).windows;
    bool waiting = false; // An API server's load may end before the outage does.
    for (const auto& [name, server] : outcomes.apiServers)
    {
        const auto& own = server.longestOutage;
        if (!own || common.empty())
        {
            continue;
        }
        if (own->recovered && own->time.end >= common.back().end)
        {
            return false;
        }
        waiting = waiting || (!own->recovered && own->time.end <= common.back().end);
    }
    return waiting;
}

} // namespace etcdlab
