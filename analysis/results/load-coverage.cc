// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/load-coverage.h"

#include <algorithm>
#include <map>
#include <utility>

namespace etcdlab
{
namespace
{

/// A follower campaigns after at most two election timeouts, and again after a split vote.
constexpr int TIMEOUTS_TO_SETTLE = 5;

/// KvClient::Ended drops the requests that started this shortly before a power loss.
constexpr Duration UNRECORDED = std::chrono::seconds(1);

/// 0 if none succeeded.
Duration
LastSuccess(const RequestList& requests)
{
    Duration last{0};
    for (const auto* request : requests)
    {
        last = Succeeded(request) ? std::max(last, request->end) : last;
    }
    return last;
}

/// When an API server with a longer load would have sent its next request. A closed loop does that
/// only when a request has ended.
Duration
EndOfLoad(const Scenario& scenario, const RequestList& requests)
{
    const auto lastStart = requests.back()->start;
    if (!ThinkTime(scenario))
    {
        return lastStart;
    }
    auto next = requests.back()->end;
    for (const auto* request : requests)
    {
        next = request->end > lastStart ? std::min(next, request->end) : next;
    }
    return next;
}

/// When the last fault started or ended. Empty if one would do so after the run.
std::optional<Duration>
LastChange(const Scenario& scenario, const RunFacts& facts)
{
    Duration last{0};
    std::size_t started = 0;
    for (const auto& [record, index, members] : facts.faults)
    {
        if (!index && !scenario.randomFaults)
        {
            continue; // the stop time of a program's application
        }
        const bool ends =
            !index || scenario.faults.at(*index).Lasts() || record.type == "restart-api-server";
        if (ends && !record.end && !record.target.empty())
        {
            return std::nullopt;
        }
        started += index ? 1 : 0;
        last = std::max(last, record.end.value_or(record.start));
    }
    return started == scenario.faults.size() ? std::optional(last) : std::nullopt;
}

/// Whether the requests of an outage without an end show that no election, other endpoint or new
/// connection would end it.
bool
FailsForGood(const Scenario& scenario,
             const RequestList& requests,
             Window outage,
             Duration lastChange)
{
    const auto& client = scenario.client;
    std::map<std::string, Duration> firstTried; // by member
    return std::ranges::any_of(requests, [&](const RequestRecord* request) {
        if (request->start < outage.start)
        {
            return false;
        }
        if (request->outcome == NEVER_COMPLETED)
        {
            return !scenario.HasOwnNetwork(); // a program's client may merely have been stopped
        }
        // An error from etcd shows that the connection works. Otherwise the keepalive may yet close it.
        const bool byEtcd = request->outcome.starts_with("etcdserver:");
        const auto settled = byEtcd ? TIMEOUTS_TO_SETTLE * scenario.member.electionTimeout
                                    : client.KeepaliveTime() + client.keepaliveTimeout;
        const auto since = firstTried.try_emplace(request->member, request->start).first->second;
        return (byEtcd || client.KeepaliveTime() > Duration{0}) &&
               request->start >= std::max(since, lastChange) + settled;
    });
}

} // namespace

std::optional<Duration>
ThinkTime(const Scenario& scenario)
{
    const auto& load = scenario.workload;
    const bool closed = load.type.name == "replay"
                            ? load.type.settings.Find<std::string>("loop") == "closed"
                            : load.rate == 0;
    return closed && !scenario.kubernetes ? std::optional(load.thinkTime) : std::nullopt;
}

Coverage
CoverageOf(const Scenario& scenario,
           const RunFacts& facts,
           const RequestList& requests,
           const RequestList& counted,
           const Unavailability& outages)
{
    const Window run{Duration{0}, facts.simulatedTime};
    const auto lastChange = LastChange(scenario, facts);
    const auto& windows = outages.windows;
    auto shown = LastSuccess(counted);
    if (lastChange && !windows.empty() && windows.back().end > shown &&
        FailsForGood(scenario, counted, windows.back(), *lastChange))
    {
        return {{run}};
    }
    // Outside an outage, an API server shows nothing after its last success.
    const auto end = EndOfLoad(scenario, requests);
    for (const auto& outage : windows)
    {
        shown = outage.start < end ? std::max(shown, outage.end) : shown;
    }
    const auto& down = facts.outcomes->apiServers.at(requests.front()->client).down;
    auto times = LeaderlessWindows(facts.outcomes->reigns, run);
    const bool staysDown =
        lastChange && ((!down.empty() && down.back().end > *lastChange) ||
                       (!times.empty() && times.back().end >= run.end &&
                        run.end - std::max(times.back().start, *lastChange) >=
                            TIMEOUTS_TO_SETTLE * scenario.member.electionTimeout));
    for (const auto& window : down)
    {
        times.push_back({window.start - UNRECORDED, window.end});
    }
    // The load of a Kubernetes cluster lasts as long as the run.
    times.push_back({run.start, scenario.kubernetes ? run.end : std::min(end, shown)});
    return {JoinedWindows(std::move(times), outages.threshold), staysDown};
}

void
ClipOutages(Unavailability& outages, const RequestList& counted, const Coverage& coverage)
{
    const auto lastSuccess = LastSuccess(counted);
    for (const auto& whole : std::exchange(outages.windows, {}))
    {
        const bool ended = whole.end <= lastSuccess;
        auto parts = Intersection({whole}, coverage.times);
        if (parts.empty())
        {
            continue;
        }
        // A response soon after the covered time, such as after an election, does show the recovery.
        if (ended && whole.Length() - TotalLength(parts) <= outages.threshold)
        {
            parts = {whole};
        }
        else
        {
            outages.recovered = ended;
            outages.lowerBound = ended || !coverage.staysDown;
        }
        outages.windows.insert(outages.windows.end(), parts.begin(), parts.end());
    }
}

Duration
LongestCoveredGap(const RequestList& counted, const Coverage& coverage, Duration threshold)
{
    std::vector times = {counted.front()->start,
                         std::ranges::max(counted, {}, &RequestRecord::end)->end};
    for (const auto* request : counted)
    {
        if (Succeeded(request))
        {
            times.push_back(request->end);
        }
    }
    std::ranges::sort(times);
    Duration longest{0};
    for (std::size_t i = 1; i < times.size(); ++i)
    {
        if (const Window gap{times[i - 1], times[i]}; gap.Length() > longest)
        {
            const auto covered = LongestLength(Intersection({gap}, coverage.times));
            longest =
                std::max(longest, gap.Length() - covered > threshold ? covered : gap.Length());
        }
    }
    return longest;
}

} // namespace etcdlab
