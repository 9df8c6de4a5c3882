// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/known-latency.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <random>
#include <string>

namespace etcdlab
{
namespace
{

/// After how many requests it is known; 0: not after 100 000.
std::size_t
RequestsNeeded(KnownLatency latency, const std::function<double(std::size_t)>& of)
{
    for (std::size_t i = 0; i < 100'000; ++i)
    {
        latency.Add(of(i));
        if (latency.IsKnown())
        {
            return i + 1;
        }
    }
    return 0;
}

double
InTurn(std::size_t request)
{
    return request % 3 == 0 ? 710 : request % 3 == 1 ? 210 : 430;
}

TEST(KnownLatency, FiveRoundsTellIfNothingIsLeftToChanceElseTwenty)
{
    EXPECT_EQ(RequestsNeeded({{}, 3, false}, InTurn), 15U);
    EXPECT_EQ(RequestsNeeded({{.metric = "p99"}, 3, false}, InTurn), 15U);
    EXPECT_EQ(RequestsNeeded({{.atLeast = 40}, 3, false}, InTurn), 40U);
    EXPECT_EQ(RequestsNeeded({{}, 3, true}, InTurn), 60U);
}

TEST(KnownLatency, AQueueThatGrowsIsNeverKnown)
{
    const auto growing = [](std::size_t i) { return 10 + 0.1 * static_cast<double>(i); };
    EXPECT_EQ(RequestsNeeded({{}, 3, false}, growing), 0U);
}

// The upper rank, 0.99 n + 1.96 √(0.0099 n) + 1, exists from n = 562 on. The next look is at 20 · 29.
TEST(KnownLatency, AQuantileNeedsRequestsBeyondIt)
{
    EXPECT_EQ(RequestsNeeded({{.metric = "p99"}, 1, true}, [](std::size_t) { return 5; }), 580U);
}

// Each latency keeps a share of the one before, as behind a queue. The mean is 10 ms, and so is the median.
TEST(KnownLatency, TheTruthIsWithinTheLimitInNineOfTenRuns)
{
    for (const auto& [metric, kept] :
         {std::pair("mean", 0.0), std::pair("mean", 0.8), std::pair("p50", 0.0)})
    {
        std::mt19937_64 random(42);
        std::normal_distribution<double> noise(0, 2 * std::sqrt(1 - kept * kept));
        int within = 0;
        for (int run = 0; run < 300; ++run)
        {
            std::vector<double> all;
            RequestsNeeded(
                {{.metric = metric, .within = {0.02}}, 1, true}, [&, share = kept](std::size_t) {
                    return all.emplace_back(10 + noise(random) +
                                            (all.empty() ? 0 : share * (all.back() - 10)));
                });
            std::sort(all.begin(), all.end());
            const auto found = std::string(metric) == "p50"
                                   ? all[all.size() / 2]
                                   : std::accumulate(all.begin(), all.end(), 0.0) /
                                         static_cast<double>(all.size());
            within += std::abs(found - 10) <= 0.2 ? 1 : 0;
        }
        EXPECT_GE(within, 270) << metric << " " << kept;
    }
}

} // namespace
} // namespace etcdlab
