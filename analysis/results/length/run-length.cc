// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/run-length.h"

#include "analysis/results/length/ending-early.h"
#include "analysis/results/measured-requests.h"
#include "model/workload/workload.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

namespace etcdlab
{
namespace
{

// The limits keep a stage below about half a minute of CPU time.
constexpr double MOST_OF_ALL = 200'000;
constexpr double MOST_BYTES_IN_PACKETS = 400e6;
constexpr double MOST_BYTES_IN_MESSAGES = 20e9;
constexpr double MAX_WATCH_EVENTS = 10e6;

/// A load is light if each API server has at most so many requests queued on average.
constexpr double MOST_QUEUED = 2;
/// The latencies that a stretch of the warm-up lasts at least. A longer queue changes more slowly.
constexpr double LATENCIES_OF_WARM_UP = 15;
/// The last requests may still widen an interval, so it must be a little narrower than is asked.
constexpr double RESERVE = 1.2;
/// In a closed loop, clients leave their warm-up at different times. They are measured together if the run is longer.
constexpr double TIMES_THE_WARMUP = 3;
/// The requests above a percentile. The default measurement of three API servers has nine above its p99.
constexpr double ABOVE_PERCENTILE = 10;

/// A cluster whose requests fail has no precise latency to wait for.
bool
HasFailures(const RunResult& result)
{
    constexpr std::ptrdiff_t ONE_IN = 100;
    const auto failed = std::ranges::count_if(
        result.requests, [](const auto& request) { return request.outcome != "ok"; });
    return failed * ONE_IN > std::ssize(result.requests);
}

} // namespace

double
MostRequestsOfStage(const Scenario& scenario)
{
    const double bytes =
        scenario.FirstTransport() == "message" ? MOST_BYTES_IN_MESSAGES : MOST_BYTES_IN_PACKETS;
    const auto watchers = scenario.workload.watchers * scenario.ClientNodes().size();
    return std::min({MOST_OF_ALL,
                     bytes / static_cast<double>(scenario.workload.valueSize.bytes + 1),
                     MAX_WATCH_EVENTS / static_cast<double>(watchers + 1)});
}

std::uint64_t
InWholeRounds(const Scenario& scenario, double requests)
{
    const auto round = RequestsInRound(scenario) * scenario.workload.burst;
    return static_cast<std::uint64_t>(std::ceil(requests / static_cast<double>(round))) * round;
}

bool
IsLightLoad(const Scenario& scenario, std::span<const SentRequest> requests, Window soFar)
{
    std::map<std::size_t, Duration> unloaded; // by queue
    std::size_t ended = 0;
    for (const auto& request : requests)
    {
        if (request.time.end <= soFar.end)
        {
            auto& least = unloaded.try_emplace(request.queue, Duration::max()).first->second;
            least = std::min(least, request.time.Length());
            ++ended;
        }
    }
    if (4 * ended <= 3 * requests.size()) // The first ones alone do not show a queue.
    {
        return false;
    }
    Duration queueing{0};
    for (const auto& request : requests)
    {
        queueing += request.time.end <= soFar.end
                        ? request.time.Length() - unloaded.at(request.queue)
                        : Duration{0};
    }
    return queueing <= MOST_QUEUED * std::ssize(scenario.ClientNodes()) * soFar.Length();
}

bool
HasKeptSlowingDown(std::span<const SentRequest> requests, Window soFar)
{
    const auto quarter = soFar.Length() / 4;
    const auto meanOf = [&](int i) {
        return MeanLatencyMs(requests,
                             {soFar.start + i * quarter, soFar.start + (i + 1) * quarter});
    };
    const std::array means = {meanOf(0), meanOf(1), meanOf(2), meanOf(3)};
    return std::ranges::is_sorted(means) && means[3] > (1 + 2 * MEAN_WITHIN) * means[1];
}

bool
HasSteadyLatency(std::span<const SentRequest> requests, Window stretch)
{
    const auto meanIn = [requests](Window time) { return MeanLatencyMs(requests, time); };
    const double mean = meanIn(stretch);
    return mean > 0 && Milliseconds(stretch.Length()) >= LATENCIES_OF_WARM_UP * mean &&
           HalvesAreAlike(stretch, 2 * MEAN_WITHIN, meanIn);
}

double
RequestsForPercentile(const Scenario& scenario)
{
    const double percentile = scenario.percentile.value;
    return percentile > 0
               ? ABOVE_PERCENTILE / (1 - percentile) / ShareOfRarestOperation(scenario.workload)
               : 0;
}

double
MissingFactor(const Scenario& scenario, const RunResult& soFar)
{
    const auto measured = MeasuredRequests(soFar.requests);
    if (measured.empty())
    {
        return 2;
    }
    const double ofPercentile =
        RequestsForPercentile(scenario) / static_cast<double>(measured.size());
    const auto state = AnalyzeWithOverload(scenario, soFar, std::nullopt);
    if (state.throughput == 0 || HasFailures(soFar))
    {
        return std::max(state.unsampledFactor, ofPercentile);
    }
    const auto& load = scenario.workload;
    const bool areApart = load.rate == 0 && scenario.ClientNodes().size() > 1 && !scenario.until;
    return std::max({RESERVE * (scenario.until ? state.ofUntil : state.widest).Factor(),
                     state.turnoverFactor,
                     state.unsampledFactor,
                     ofPercentile,
                     areApart ? TIMES_THE_WARMUP * static_cast<double>(load.warmup) /
                                    static_cast<double>(load.count)
                              : 0,
                     state.drift != 0 || state.transient > 0 ? 2.0 : 0.0});
}

} // namespace etcdlab
