// SPDX-License-Identifier: GPL-2.0-only
// Which requests the latency statistics and the headline of a run with faults cover.
#include "analysis/report/run/findings.h"
#include "analysis/report/run/run-headline.h"
#include "analysis/results/phases.h"
#include "test/system/cases.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

FinishedRun
RunThreeCities(const std::string& fault)
{
    return RunShipped(CASES + "three-cities.json",
                      {"transport=message",
                       "workload.duration=6s",
                       "workload.rate=20/s",
                       "faults=[" + fault + "]"});
}

TEST(LatencyByPhase, IsOfTheApiServersThatReachTheLeader)
{
    // lon leads. A write takes its API server's RTT to lon, and lon's RTT to its nearest follower.
    const auto run = RunThreeCities(R"({"at":"3s","type":"site-loss","target":"fra"})").summary;
    constexpr double DISKS_AND_CPUS = 4; // ms
    EXPECT_NEAR(PhaseLatency(run, HEALTHY_PHASE, PHASE_WRITES)->mean,
                (14 + 0 + 72) / 3.0 + 14,
                DISKS_AND_CPUS);
    EXPECT_NEAR(
        PhaseLatency(run, DEGRADED_PHASE, PHASE_WRITES)->mean, (0 + 72) / 2.0 + 72, DISKS_AND_CPUS);
}

TEST(LatencyByPhase, HasNoHealthyPhaseIfTheFaultComesFirst)
{
    for (const std::string at : {"0s", "3s"})
    {
        const auto run =
            RunThreeCities(R"({"type":"slow-disk","target":"nyc","latency":"1ms","at":")" + at +
                           "\"}")
                .summary;
        EXPECT_EQ(run.phases.contains(HEALTHY_PHASE), at == "3s");
    }
}

// The 30 requests of a warm-up take 0.5 s in lon, 0.9 s in fra and 2.7 s in nyc. Faults count from
// the first of these.

TEST(FaultInWarmUp, HasItsBadSecondsAlthoughItsRequestsAreNotMeasured)
{
    const auto run = RunCase("three-cities.json",
                             {"workload.duration=5s",
                              "workload.concurrency=1",
                              "workload.warmup=30",
                              "client.timeout=1s",
                              R"(faults=[{"type":"crash","target":"nyc","for":"2s","at":"1s"}])"});
    EXPECT_EQ(run.failed, 0U);
    // One of three API servers is without its member for 2 s, and then waits for it to start.
    EXPECT_NEAR(ToSeconds(run.facts.clients.value().badTime), 2.5 / 3, 0.4);
}

} // namespace
} // namespace etcdlab
