// SPDX-License-Identifier: GPL-2.0-only
// The throughput that a run with faults reports.
#include "test/system/cases.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

// In three-cities.json, a write takes the RTT to the leader lon, 14 ms to a quorum, and 2.5 ms for
// two fsyncs and the CPUs. A closed loop completes one write in that time.
constexpr double LON_PER_S = 1000 / 16.5;
constexpr double FRA_PER_S = 1000 / 30.5;
constexpr double NYC_PER_S = 1000 / 88.5;
constexpr const char* CLOSED_LOOP = "workload.concurrency=1";

TEST(Throughput, OfNearAndDistantApiServersIsNotLoweredByAHarmlessFault)
{
    for (const auto* length : {"workload.count=200", "workload.duration=5s"})
    {
        const auto run = RunCase(
            "three-cities.json",
            {length,
             CLOSED_LOOP,
             R"(faults=[{"type":"slow-disk","target":"nyc","at":"1s","for":"1s","latency":"1ms"}])"});
        EXPECT_NEAR(run.throughputPerSecond, LON_PER_S + FRA_PER_S + NYC_PER_S, 3) << length;
        // Each rate is constant, so the interval is within the 5 % of a steady state.
        const auto interval = run.facts.intervals.value().throughput;
        EXPECT_GT(interval.low, 0.95 * run.throughputPerSecond) << length;
        EXPECT_LT(interval.high, 1.05 * run.throughputPerSecond) << length;
    }
}

TEST(Throughput, OfTheOtherApiServersIsNotLoweredByOneThatIsDownInItsWarmUp)
{
    const auto run =
        RunCase("three-cities.json",
                {"workload.duration=8s",
                 CLOSED_LOOP,
                 "member.peer_read_deadline=true",
                 R"(faults=[{"type":"power-off","target":"nyc","at":"1s","for":"6s"}])"});
    // nyc is down for 6 s, and its 8 s of load begin after that and the rest of its warm-up.
    EXPECT_GT(run.throughputPerSecond, LON_PER_S + FRA_PER_S + NYC_PER_S / 2 - 3);
    EXPECT_LT(run.throughputPerSecond, LON_PER_S + FRA_PER_S + NYC_PER_S * 2 / 3 + 3);
}

TEST(Throughput, OfAnApiServerThatStopsIsSpreadOverItsWholeLoad)
{
    for (const std::string type : {"power-off", "pause"})
    {
        const auto fault = R"(faults=[{"target":"nyc","at":"2s","type":")" + type + R"("}])";
        // nyc's load is served for 2 s, and by the others after 6 more seconds.
        const auto open =
            RunCase("three-cities.json", {"workload.rate=10/s", "workload.count=100", fault});
        EXPECT_NEAR(open.throughputPerSecond, 10 + 10 + 10 * 4 / 10.0, 0.5) << type;
    }
}

TEST(Throughput, IncludesAStallOfTheLastApiServerAfterTheOthersHaveFinished)
{
    const auto with = [](const std::string& type) {
        return RunCase("three-cities.json",
                       {"workload.duration=3s",
                        CLOSED_LOOP,
                        R"(faults=[{"target":"nyc","at":"4s","type":)" + type + "}]"});
    };
    // The 30 requests of nyc's warm-up take 72 ms longer each than lon's, so its load ends at 5.16 s.
    const double unharmed = with(R"("slow-disk","latency":"1us")").throughputPerSecond;
    EXPECT_NEAR(
        unharmed - with(R"("pause")").throughputPerSecond, NYC_PER_S * 1.16 / 5.16, 2 / 5.16);
}

TEST(Throughput, OfAClosedLoopIncludesTheTimeInWhichItHangs)
{
    const auto run = RunCase("three-sites.json",
                             {"workload.duration=8s",
                              CLOSED_LOOP,
                              R"(faults=[{"type":"pause","target":"e3","at":"2s"}])"});
    EXPECT_NEAR(run.throughputPerSecond, static_cast<double>(run.ok) / 8, 0.2);
}

TEST(Throughput, IncludesTheRestOfTheDurationIfAllRequestsHangForever)
{
    const auto run = RunCase("lan",
                             {"workload.duration=100s",
                              "workload.concurrency=1",
                              "workload.think_time=40ms",
                              "client.keepalive_time=0s",
                              R"(faults=[{"type":"pause","target":"e3","at":"2s"}])"});
    ASSERT_LT(run.facts.simulatedTime, std::chrono::seconds(50));
    EXPECT_NEAR(run.throughputPerSecond, static_cast<double>(run.ok) / 100, 0.02);
}

TEST(Throughput, IncludesTheEndOfALoadThatIsNotServed)
{
    // The faults come after a quarter of the load, and outlast it.
    const std::string powerOff = R"(faults=[{"type":"power-off","target":"api","at":"2s"}])";
    const std::string pause = R"(faults=[{"type":"pause","target":"e3","at":"2s","for":"6.5s"}])";
    for (auto settings : std::vector<std::vector<std::string>>{
             {"workload.duration=8s", "workload.think_time=40ms", pause},
             {"workload.duration=8s", "workload.think_time=40ms", powerOff},
             {"workload.duration=8s", "workload.rate=20/s", powerOff},
             {"workload.count=160", "workload.rate=20/s", powerOff}})
    {
        SCOPED_TRACE(testing::PrintToString(settings));
        settings.emplace_back("workload.concurrency=1"); // One request can straddle either end.
        const auto run = RunCase("reference-lan", settings);
        ASSERT_GT(run.ok, 35U);
        EXPECT_NEAR(run.throughputPerSecond, static_cast<double>(run.ok) / 8, 0.2);
    }
}

} // namespace
} // namespace etcdlab
