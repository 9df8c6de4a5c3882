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

report::RunFinding
DegradedLatencyOf(const Summary& run)
{
    const auto findings = report::FindingsOf(run);
    return findings.at(std::ranges::find(findings,
                                         report::FindingKind::DEGRADED_LATENCY,
                                         &report::RunFinding::kind) -
                       findings.begin());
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

TEST(LatencyByPhase, IsNotCalledAGainIfTheSlowestSiteIsLost)
{
    const auto run = RunThreeCities(R"({"at":"3s","type":"site-loss","target":"nyc"})");
    EXPECT_EQ(DegradedLatencyOf(run.summary).subjects, std::vector<std::string>{"nyc"});
    const auto text = report::RunHeadline(run.summary, run.result.requests).Text();
    EXPECT_EQ(text.find("while healthy"), std::string::npos) << text;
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
        EXPECT_TRUE(DegradedLatencyOf(run).subjects.empty());
    }
}

// The 30 requests of a warm-up take 0.5 s in lon, 0.9 s in fra and 2.7 s in nyc. Faults count from
// the first of these.

TEST(FaultInWarmUp, HasAWarningThatBothOfItsRemediesRemove)
{
    const auto crashAt = [](const std::string& at, const std::string& warmUp) {
        return RunCase(
            "three-cities.json",
            {"workload.duration=5s",
             "workload.concurrency=1",
             "workload.warmup=" + warmUp,
             "client.timeout=1s",
             R"(faults=[{"type":"crash","target":"nyc","for":"2s","at":")" + at + "\"}]"});
    };
    const auto early = crashAt("1s", "30");
    EXPECT_EQ(early.failed, 0U);
    const auto& warnings = early.facts.warnings;
    const auto warning = std::ranges::find(warnings, "fault-in-warm-up", &Warning::code);
    ASSERT_NE(warning, warnings.end());
    EXPECT_NE(warning->message.find("of nyc,"), std::string::npos) << warning->message;
    EXPECT_NE(warning->message.find("failed requests"), std::string::npos) << warning->message;
    for (const auto& run : {crashAt("2.5s", "30"), crashAt("1s", "0")})
    {
        EXPECT_GT(run.failed, 0U);
        EXPECT_FALSE(Warns(run, "fault-in-warm-up"));
    }
}

} // namespace
} // namespace etcdlab
