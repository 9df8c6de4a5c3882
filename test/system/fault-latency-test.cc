// SPDX-License-Identifier: GPL-2.0-only
// Which requests the latency statistics and the headline of a run with faults cover.
#include "analysis/report/run/run-headline.h"
#include "test/system/cases.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

std::string
HeadlineOfThreeCities(std::vector<std::string> settings)
{
    settings.insert(settings.end(), {"transport=message", "workload.duration=6s"});
    const auto run = RunShipped(CASES + "three-cities.json", settings);
    return report::RunHeadline(run.summary, run.result.requests).Text();
}

TEST(LatencyChange, IsOfTheApiServersThatStillSucceed)
{
    // The leader's nearest follower is lost, so a commit takes 72 instead of 14 ms.
    const auto text = HeadlineOfThreeCities(
        {"workload.rate=20/s", R"(faults=[{"at":"3s","type":"site-loss","target":"fra"}])"});
    EXPECT_NE(text.find("latency at lon and nyc rose from"), std::string::npos) << text;
}

TEST(LatencyChange, IsNoGainIfTheSlowestSiteIsLost)
{
    const auto text = HeadlineOfThreeCities(
        {"workload.rate=20/s", R"(faults=[{"at":"3s","type":"site-loss","target":"nyc"}])"});
    EXPECT_EQ(text.find("latency fell"), std::string::npos) << text;
}

TEST(LatencyChange, IsCalledUnknownIfTheFaultComesFirst)
{
    for (const std::string at : {"0s", "3s"})
    {
        const auto text = HeadlineOfThreeCities(
            {"workload.rate=20/s",
             R"(faults=[{"type":"slow-disk","target":"nyc","latency":"1ms","at":")" + at + "\"}]"});
        EXPECT_EQ(text.find("whether latency changed") != std::string::npos, at == "0s") << text;
    }
}

// The 30 requests of a warm-up take 0.5 s in lon, 0.9 s in fra and 2.7 s in nyc. Faults count from
// the first of these.

TEST(LatencyChange, LeavesOutAnApiServerThatWasStillWarmingUp)
{
    const auto text = HeadlineOfThreeCities(
        {R"(faults=[{"at":"1.5s","type":"slow-disk","target":"fra","latency":"10ms"}])"});
    EXPECT_NE(text.find("latency at fra and lon rose from"), std::string::npos) << text;
}

TEST(FaultInWarmUp, HasAWarningThatBothOfItsRemediesRemove)
{
    const auto crashAt = [](const std::string& at, const std::string& warmUp) {
        return RunCase(
            "three-cities.json",
            {"workload.duration=5s",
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
