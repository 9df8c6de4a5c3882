// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/completion-rate.h"

#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/mean-interval.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace etcdlab
{
namespace
{

/// @param client whose requests count, or empty for all
Throughput
CompletionRateIn(const Window& window,
                 const std::vector<RequestRecord>& requests,
                 std::string_view client = {})
{
    constexpr Duration INSTANT = std::chrono::microseconds(1); // less has no meaningful rate
    constexpr std::int64_t SLICES = 10;
    std::vector<double> inSlice(SLICES);
    double measured = 0;
    Duration last = window.end;
    for (const auto& request : requests)
    {
        if (!client.empty() && request.client != client)
        {
            continue;
        }
        last = request.warmup ? last : std::max(last, request.end);
        measured += Succeeded(&request) && !request.warmup ? 1 : 0;
        if (Succeeded(&request) && request.end > window.start && request.end <= window.end)
        {
            ++inSlice[static_cast<std::size_t>((window.end - request.end) * SLICES /
                                               window.Length())];
        }
    }
    const double inWindow = std::accumulate(inSlice.begin(), inSlice.end(), 0.0);
    const auto time = inWindow > 0 ? window.Length() : last - window.start;
    if ((client.empty() && measured == 0) || time < INSTANT)
    {
        return {};
    }
    const double seconds = ToSeconds(time);
    return inWindow > 0 ? Throughput{inWindow / seconds,
                                     IntervalOfMean(inSlice, 0.95).halfWidth * SLICES / seconds}
                        : Throughput{measured / seconds, measured / seconds};
}

bool
NeverCompleted(const RequestRecord& request)
{
    return request.outcome == NEVER_COMPLETED;
}

/// A run ends early if its requests would wait forever, but the rest of its load still counts. Only
/// the stop time of an ns-3 program cuts a load short.
Duration
LatestEnd(const Scenario& scenario, const RunResult& result)
{
    constexpr Duration UNLIMITED = std::chrono::years(1); // leaves room for arithmetic
    return scenario.HasOwnNetwork() ? result.facts.simulatedTime : UNLIMITED;
}

/// When one client had sent its last request.
/// @param own its measured requests  @param endOfAll the end of the whole load
Duration
EndOfOwnLoad(const Scenario& scenario,
             const RunResult& result,
             const RequestList& own,
             Duration endOfAll)
{
    const auto first = own.front()->start;
    const auto last = own.back()->start;
    const auto& workload = scenario.workload;
    if (workload.duration > Duration{0})
    {
        if (workload.rate == 0) // It can stall after the others have finished.
        {
            const auto waited =
                NeverCompleted(*own.back()) ? LatestEnd(scenario, result) : own.back()->end;
            endOfAll = std::max(endOfAll, waited);
        }
        return std::min(endOfAll, std::max(last, first + workload.duration));
    }
    // With fewer requests, it hangs, or a program has stopped it.
    return own.size() >= workload.count ? last : endOfAll;
}

} // namespace

Throughput
CompletionRate(const std::vector<RequestRecord>& requests)
{
    return CompletionRateIn(ArrivalWindow(requests), requests);
}

Throughput
CompletionRate(const Scenario& scenario, const RunResult& result, const Window& load)
{
    if (scenario.kubernetes || scenario.workload.type.name != "mix" ||
        (scenario.HasOpenLoop() && scenario.HasScheduledEvents()))
    {
        return CompletionRateIn(load, result.requests); // their clients share one load
    }
    Throughput total;
    std::map<std::string_view, Duration> ends;
    auto firstEnd = load.end;
    for (const auto& own : MeasuredByClient(result.requests))
    {
        const auto end = EndOfOwnLoad(scenario, result, own, load.end);
        ends[own.front()->client] = end;
        firstEnd = std::min(firstEnd, end);
    }
    for (const auto& request : result.requests)
    {
        ends.try_emplace(request.client, firstEnd); // for one that a fault stopped in its warm-up
    }
    for (const auto& [client, end] : ends)
    {
        const auto own = CompletionRateIn({load.start, end}, result.requests, client);
        total.perSecond += own.perSecond;
        total.halfWidth += own.halfWidth; // A fault affects the clients together.
    }
    return total;
}

Window
LoadPeriod(const Scenario& scenario, const RunResult& result)
{
    const auto arrivals = ArrivalWindow(result.requests);
    auto end = arrivals.start + scenario.workload.duration;
    // A run ends early if its requests would wait forever, but the rest of its load still counts.
    if (std::ranges::none_of(result.requests, NeverCompleted))
    {
        end = std::min(end, result.facts.simulatedTime);
    }
    return {arrivals.start, std::max(arrivals.end, end)};
}

} // namespace etcdlab
