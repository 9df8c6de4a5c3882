// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/backlog.h"

#include "analysis/results/measured-requests.h"
#include "analysis/results/numbers/statistics.h"
#include "helper/scenario/scenario.h"
#include "model/etcd/store/errors.h"
#include "model/storage/sync-times.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

namespace etcdlab
{

namespace
{

// Our own conventions. A slope is the latency that is added in each second, which equals the share of the
// load that exceeds the capacity.

/// At a lower slope, a backlog takes over a quarter of an hour to reach a second.
constexpr double LEAST_SLOPE = 0.001;
/// Chance does not keep up this slope for a long stretch, nor a lower one until the backlog is long.
constexpr double RISING_SLOPE = 0.01;
/// Larger batches do not make up for this one, once the backlog is long.
constexpr double STEEP_SLOPE = 0.1;
constexpr double LONG_BACKLOG_MS = 1000;
/// The fewest latencies that have distinct quartiles, and the fewest requests that make a backlog.
constexpr std::size_t FEWEST_REQUESTS = 5;
/// A stretch of so many latencies outlasts TCP's slow start, and replaces the requests in flight often enough.
constexpr double LATENCIES_IN_STRETCH = 15;
/// A load is being shed if this share of its reads or of its writes is.
constexpr double MOST_SHED = 0.1;

using Thirds = std::array<std::vector<double>, 3>;

/// Lost packets or one slow fsync can stall a queue until its requests time out. It then drains, so each
/// third of a stretch must be that long to tell a stall from an overload. It is 0 if nothing stalls.
Duration
StretchToOutlastStalls(const Scenario& scenario)
{
    const auto hasStallingDisk = [&scenario](const std::string& name) {
        const auto& member = scenario.Member(name);
        return Milliseconds(std::max(LongestFsync(member.disk), LongestFsync(member.WalDisk()))) >
               LONG_BACKLOG_MS;
    };
    const bool stalls =
        scenario.HasLossyLink() || std::ranges::any_of(scenario.topology.members, hasStallingDisk);
    return stalls ? 3 * scenario.member.RequestTimeout() : Duration{0};
}

/// @param latenciesMs by the third in which they ended
/// @param shortest the stretch that it takes to show an overload
Trend
TrendOfQueue(Thirds& latenciesMs, Window stretch, Duration shortest, const Scenario& scenario)
{
    for (auto& third : latenciesMs)
    {
        if (third.size() < FEWEST_REQUESTS)
        {
            return Trend::STEADY;
        }
        SortSamples(third);
    }
    const auto& [first, middle, last] = latenciesMs;
    const auto median = [](const auto& sorted) { return QuantileOfNumbers(sorted, 0.5); };
    const double thirdMs = Milliseconds(stretch.Length()) / 3;
    const double slope = (median(last) - median(first)) / (2 * thirdMs);
    const double moreWaiting = 2 * std::abs(slope) * static_cast<double>(last.size());
    if (std::abs(slope) < LEAST_SLOPE || moreWaiting < 1 ||
        (QuantileOfNumbers(first, 0.25) <= median(last) &&
         median(last) <= QuantileOfNumbers(first, 0.75)))
    {
        return Trend::STEADY;
    }
    const bool isLongEnough = stretch.Length() >= shortest;
    const bool isSteep = median(last) > LONG_BACKLOG_MS &&
                         std::min(median(middle) - median(first), median(last) - median(middle)) >
                             STEEP_SLOPE * thirdMs;
    const bool nearsTimeout =
        slope > 0 && 2 * median(last) > Milliseconds(scenario.member.RequestTimeout());
    if (isLongEnough && (isSteep || nearsTimeout))
    {
        return Trend::OVERLOADED;
    }
    const bool isRising = slope > RISING_SLOPE || (slope > 0 && median(last) > LONG_BACKLOG_MS);
    return isRising ? Trend::RISING : Trend::CHANGING;
}

struct ShedCount
{
    double shed = 0;
    double all = 0;

    void Add(const SentRequest& request)
    {
        shed += request.isShed ? 1 : 0;
        ++all;
    }

    double Share() const
    {
        return all > 0 ? shed / all : 0;
    }
};

/// A client's timeout that is shorter than the unloaded latency fails the first requests as well, and is no overload.
Trend
TrendOfShedding(const ShedCount& atFirst, const std::array<ShedCount, 3>& thirds, bool isLongEnough)
{
    const auto isShed = [&atFirst](const ShedCount& third) {
        return third.Share() > MOST_SHED + 2 * atFirst.Share();
    };
    return isLongEnough && std::ranges::all_of(thirds, isShed) ? Trend::OVERLOADED
           : isShed(thirds.back())                             ? Trend::RISING
                                                               : Trend::STEADY;
}

} // namespace

SentRequest
OutlineOf(const RequestRecord& record, std::uint32_t sender)
{
    const std::hash<std::string> hash;
    const bool isWrite = IsWrite(record);
    return {.time = {record.start, record.end},
            .queue = 2 * (hash(record.client) + 3 * hash(record.member)) + (isWrite ? 1 : 0),
            .sender = sender,
            .isWrite = isWrite,
            .succeeded = Succeeded(&record),
            .isShed = !Succeeded(&record) &&
                      (IsTimeout(record.outcome) || record.outcome == ERROR_TOO_MANY_REQUESTS)};
}

Trend
TrendOfBacklog(const Scenario& scenario, std::span<const SentRequest> requests, Window stretch)
{
    std::map<std::size_t, Thirds> queues;
    std::array<ShedCount, 2> atFirst; // These two are by SentRequest::isWrite.
    std::array<std::array<ShedCount, 3>, 2> later;
    double waiting = 0;
    double ended = 0;
    auto unloaded = Duration::max();
    const auto shortest = ShortestStretch(scenario);
    const auto ofOverload = std::max(shortest, StretchToOutlastStalls(scenario));
    auto stall = ofOverload; // The shedding of one stall may last so long.
    for (const auto& request : requests)
    {
        const auto [start, end] = request.time;
        if (auto& first = atFirst.at(request.isWrite);
            scenario.client.timeout > Duration{0} &&
            first.all < static_cast<double>(WorkloadConfig().warmup))
        {
            first.Add(request);
        }
        unloaded = request.succeeded ? std::min(unloaded, end - start) : unloaded;
        if (request.metOutage || end < stretch.start || start >= stretch.end)
        {
            continue;
        }
        if (end >= stretch.end)
        {
            waiting += start >= stretch.start - shortest ? 1 : 0;
            continue;
        }
        ++ended;
        stall = request.isShed ? std::max(stall, end - start) : stall;
        const auto third = 3 * (end - stretch.start) / stretch.Length();
        later.at(request.isWrite).at(third).Add(request);
        if (request.succeeded)
        {
            queues[request.queue].at(third).push_back(Milliseconds(end - start));
        }
    }
    auto trend = waiting > FEWEST_REQUESTS && ended < LATENCIES_IN_STRETCH * waiting
                     ? Trend::CHANGING
                     : Trend::STEADY;
    const bool mayBeSlowStart =
        ToSeconds(stretch.Length()) < LATENCIES_IN_STRETCH * ToSeconds(unloaded);
    for (auto& [number, latencies] : queues)
    {
        trend = std::max(trend,
                         std::min(TrendOfQueue(latencies, stretch, ofOverload, scenario),
                                  mayBeSlowStart ? Trend::RISING : Trend::OVERLOADED));
    }
    const bool outlastsStall = stretch.Length() >= stall;
    return std::max({trend,
                     TrendOfShedding(atFirst[0], later[0], outlastsStall),
                     TrendOfShedding(atFirst[1], later[1], outlastsStall)});
}

Duration
ShortestStretch(const Scenario& scenario)
{
    const auto& load = scenario.workload;
    const double ofBursts = load.burst > 1 && load.rate > 0
                                ? static_cast<double>(FEWEST_REQUESTS * load.burst) / load.rate
                                : 0;
    return std::chrono::ceil<Duration>(std::chrono::seconds(1) * std::max(1.0, ofBursts));
}

Window
SecondHalf(Window time)
{
    return {time.start + time.Length() / 2, time.end};
}

bool
HalvesAreAlike(Window stretch, double within, const std::function<double(Window)>& valueIn)
{
    const auto second = SecondHalf(stretch);
    const double later = valueIn(second);
    return std::abs(later - valueIn({stretch.start, second.start})) <= within * later;
}

double
MeanLatencyMs(std::span<const SentRequest> requests, Window time)
{
    double sum = 0;
    double count = 0;
    for (const auto& request : requests)
    {
        if (time.start <= request.time.end && request.time.end < time.end)
        {
            sum += Milliseconds(request.time.Length());
            ++count;
        }
    }
    return count > 0 ? sum / count : 0;
}

} // namespace etcdlab
