// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/availability.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

/// A probe every 250 ms for 30 s. @param outcome its latency and status, by its start and number
std::vector<kube::ApiRequest>
Probes(const std::function<std::pair<Duration, int>(Duration, int)>& outcome)
{
    std::vector<kube::ApiRequest> probes(120);
    for (int i = 0; i < 120; ++i)
    {
        auto& probe = probes[static_cast<std::size_t>(i)];
        probe.component = kube::PROBE_COMPONENT;
        probe.start = i * 250ms;
        const auto [latency, status] = outcome(probe.start, i);
        probe.end = probe.start + latency;
        probe.status = status;
    }
    return probes;
}

TEST(ApiOutages, AGapBetweenSuccessesIsUnavailability)
{
    const auto probes = Probes([](Duration start, int) {
        return std::pair<Duration, int>(start >= 10s && start < 14s ? 14s - start : 10ms, 404);
    });
    const auto outages = FindApiOutages(probes, {0s, 30s}, DEFAULT_DEADLINE);
    EXPECT_EQ(outages.unavailable, (std::vector<Window>{{9760ms, 14s}}));
    EXPECT_EQ(outages.degraded, outages.unavailable);
}

TEST(ApiOutages, OneFailedServerOfThreeOnlyDegradesTheApi)
{
    const auto probes = Probes([](Duration start, int number) {
        const bool fails = start >= 9s && start <= 18s && number % 3 == 0;
        return std::pair<Duration, int>(10ms, fails ? 500 : 404);
    });
    const auto outages = FindApiOutages(probes, {0s, 30s}, DEFAULT_DEADLINE);
    EXPECT_TRUE(outages.unavailable.empty());
    EXPECT_EQ(outages.degraded, (std::vector<Window>{{9s, 18250ms}}));
}

TEST(ApiOutages, ASteadilySlowApiIsAvailableWithinALongerDeadline)
{
    const auto probes = Probes([](auto...) { return std::pair<Duration, int>(2s, 404); });
    EXPECT_FALSE(FindApiOutages(probes, {0s, 30s}, DEFAULT_DEADLINE).degraded.empty());
    EXPECT_TRUE(FindApiOutages(probes, {0s, 30s}, 3s).degraded.empty());
}

TEST(ApiOutages, ASlowdownDoesNotRaiseTheThreshold)
{
    const auto outages =
        FindApiOutages(Probes([](Duration start, int) {
                           return std::pair<Duration, int>(start < 5s ? 10ms : 1100ms, 404);
                       }),
                       {0s, 30s},
                       DEFAULT_DEADLINE);
    EXPECT_EQ(outages.threshold, 1s);
    ASSERT_EQ(outages.degraded.size(), 1U);
    EXPECT_EQ(outages.degraded[0].end, 30s);
}

TEST(ApiOutages, AnOutageLastsToTheEndAlthoughTheLastProbesAreStillInFlight)
{
    auto probes = Probes([](auto...) { return std::pair<Duration, int>(10ms, 404); });
    probes.resize(100);
    EXPECT_EQ(FindApiOutages(probes, {0s, 30s}, DEFAULT_DEADLINE).unavailable,
              (std::vector<Window>{{24760ms, 30s}}));
}

TEST(LeaseGaps, LastFromTheEndOfATermUntilTheNextHolderHasListed)
{
    const std::vector<kube::LeaseTerm> terms = {
        {"a", "n1", 0s, 1s, 10s, false}, {"b", "n1", 0s, 1s}, {"a", "n2", 26s, 27s, 40s, true}};
    EXPECT_EQ(kube::GapsBetween(terms, 50s),
              (std::vector<kube::LostLock>{{"a", 10s, 27s, true, "n1", "n2", false},
                                           {"a", 40s, 50s, false, "n2", "", true}}));
}

} // namespace
} // namespace etcdlab
