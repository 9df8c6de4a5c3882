// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/sent-requests.h"

#include "analysis/results/statistics.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

namespace etcdlab
{

namespace
{

/// The fewest latencies that have distinct quartiles.
constexpr std::size_t FEWEST_REQUESTS = 5;
/// Seconds of latency that are added or removed in each second, which equals the share by which the
/// load exceeds the capacity. A slower change takes over a quarter of an hour to reach a deadline of 1 s.
constexpr double LEAST_SLOPE = 0.001;
/// A queue is overloaded if this share of its requests fails. Timeouts cap its latency, so it does not rise.
constexpr double MOST_FAILED = 0.1;

struct Queue
{
    std::array<std::vector<double>, 3> latenciesMs; //!< By the third in which they ended.
    double failed = 0;
};

Trend
TrendOfQueue(Queue& queue, Duration third, Duration deadline)
{
    auto& [first, middle, last] = queue.latenciesMs;
    if (std::min(first.size(), last.size()) < FEWEST_REQUESTS)
    {
        return Trend::STEADY;
    }
    std::ranges::sort(first);
    std::ranges::sort(last);
    const double median = QuantileOfNumbers(last, 0.5);
    const bool moves =
        std::abs(median - QuantileOfNumbers(first, 0.5)) > LEAST_SLOPE * Milliseconds(2 * third);
    if (moves && median < QuantileOfNumbers(first, 0.25))
    {
        return Trend::CHANGING;
    }
    if (moves && median > QuantileOfNumbers(first, 0.75))
    {
        return median > Milliseconds(deadline) ? Trend::OVERLOADED : Trend::CHANGING;
    }
    const auto all = static_cast<double>(first.size() + middle.size() + last.size());
    return queue.failed > MOST_FAILED * all ? Trend::OVERLOADED : Trend::STEADY;
}

} // namespace

Trend
TrendOfBacklog(std::span<const SentRequest> requests, Window stretch, Duration deadline)
{
    std::map<std::uint32_t, Queue> queues;
    for (const auto& request : requests)
    {
        if (!request.metOutage && stretch.start <= request.time.end &&
            request.time.end < stretch.end)
        {
            auto& queue = queues[request.queue];
            const auto third = 3 * (request.time.end - stretch.start) / stretch.Length();
            queue.latenciesMs.at(third).push_back(Milliseconds(request.time.Length()));
            queue.failed += request.succeeded ? 0 : 1;
        }
    }
    auto trend = Trend::STEADY;
    for (auto& [number, queue] : queues)
    {
        trend = std::max(trend, TrendOfQueue(queue, stretch.Length() / 3, deadline));
    }
    return trend;
}

} // namespace etcdlab
