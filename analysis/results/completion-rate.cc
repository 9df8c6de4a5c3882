// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/completion-rate.h"

#include "analysis/results/measured-requests.h"

#include <algorithm>
#include <map>

namespace etcdlab
{
namespace
{

/// @param client whose requests count, or empty for all
double
CompletionRateIn(const Window& window,
                 const std::vector<RequestRecord>& requests,
                 std::string_view client = {})
{
    constexpr Duration INSTANT = std::chrono::microseconds(1); // less has no meaningful rate
    double inWindow = 0;
    double measured = 0;
    Duration last = window.end;
    for (const auto& request : requests)
    {
        if (!client.empty() && request.client != client)
        {
            continue;
        }
        last = request.warmup ? last : std::max(last, request.end);
        if (Succeeded(&request))
        {
            inWindow += request.end > window.start && request.end <= window.end ? 1 : 0;
            measured += request.warmup ? 0 : 1;
        }
    }
    const auto time = inWindow > 0 ? window.Length() : last - window.start;
    const bool noResult = client.empty() && measured == 0;
    return noResult || time < INSTANT ? 0 : (inWindow > 0 ? inWindow : measured) / ToSeconds(time);
}

bool
NeverCompleted(const RequestRecord& request)
{
    return request.outcome == NEVER_COMPLETED;
}

/// When a client's last downtime ended, or zero if it had none.
Duration
DownUntil(const RunResult& result, const std::string& client)
{
    const auto& outcomes = result.facts.outcomes;
    if (!outcomes || !outcomes->apiServers.contains(client))
    {
        return {};
    }
    const auto& down = outcomes->apiServers.at(client).down;
    return down.empty() ? Duration{0} : down.back().end;
}

/// When the load of one client ended, or would have ended if a fault had not stopped it.
/// @param own its measured requests  @param endOfAll the end of the whole load
Duration
EndOfOwnLoad(const WorkloadConfig& workload,
             const RunResult& result,
             const RequestList& own,
             Duration endOfAll)
{
    const auto first = own.front()->start;
    const auto last = own.back()->start;
    if (workload.duration > Duration{0})
    {
        return std::min(endOfAll, std::max(last, first + workload.duration));
    }
    if (own.size() >= workload.count)
    {
        return last;
    }
    const auto downUntil = DownUntil(result, own.front()->client);
    if (workload.rate == 0 && (downUntil > last || NeverCompleted(*own.back())))
    {
        // The rest of a closed loop would have kept its pace. The last request takes a cycle too.
        const auto cycle = own.front()->end - first + workload.thinkTime;
        const auto rest =
            (last - first + cycle) *
            (static_cast<double>(workload.count - own.size()) / static_cast<double>(own.size()));
        return rest < result.facts.simulatedTime - last ? last + std::chrono::round<Duration>(rest)
                                                        : result.facts.simulatedTime;
    }
    // It skipped the requests that were due while it was down, or a program has stopped it.
    return downUntil > Duration{0} ? std::min(endOfAll, std::max(last, downUntil)) : endOfAll;
}

} // namespace

double
CompletionRate(const std::vector<RequestRecord>& requests)
{
    return CompletionRateIn(ArrivalWindow(requests), requests);
}

double
CompletionRate(const Scenario& scenario, const RunResult& result, const Window& load)
{
    if (scenario.kubernetes || scenario.workload.type.name != "mix")
    {
        return CompletionRateIn(load, result.requests); // their clients share one load
    }
    std::map<std::string_view, Duration> ends;
    auto firstEnd = load.end;
    for (const auto& own : MeasuredByClient(result.requests))
    {
        const auto end = EndOfOwnLoad(scenario.workload, result, own, load.end);
        ends[own.front()->client] = end;
        firstEnd = std::min(firstEnd, end);
    }
    for (const auto& request : result.requests)
    {
        ends.try_emplace(request.client, firstEnd); // for one that a fault stopped in its warm-up
    }
    double rate = 0;
    for (const auto& [client, end] : ends)
    {
        rate += CompletionRateIn({load.start, end}, result.requests, client);
    }
    return rate;
}

Window
LoadPeriod(const Scenario& scenario, const RunResult& result)
{
    const auto arrivals = ArrivalWindow(result.requests);
    auto end = arrivals.start + scenario.workload.duration;
    if (const auto& outcomes = result.facts.outcomes; outcomes && end == arrivals.start)
    {
        const auto down = outcomes->WithoutApiServer();
        end = down.empty() ? end : down.back().end;
    }
    // A run ends early if its requests would wait forever, but the rest of its load still counts.
    if (std::ranges::none_of(result.requests, NeverCompleted))
    {
        end = std::min(end, result.facts.simulatedTime);
    }
    return {arrivals.start, std::max(arrivals.end, end)};
}

} // namespace etcdlab
