// SPDX-License-Identifier: GPL-2.0-only
// How long requests wait while a cluster cannot serve them, and what becomes of them.
#include "model/client/client-channel.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

/// Ten requests a second through e3 for 30 s; e1 leads.
FinishedRun
RunThroughE3(const std::string& faults, std::vector<std::string> settings = {})
{
    settings.insert(settings.end(),
                    {"transport=message",
                     "member.version=3.6",
                     "client.balancer=pinned",
                     "client.pinned_endpoint=e3",
                     "workload.rate=10/s",
                     "workload.count=300",
                     "workload.warmup=0",
                     "faults=" + faults});
    return RunShipped("reference-lan", settings);
}

std::string
E1AndE2AreDownFor(const std::string& time)
{
    return R"([{"type": "crash", "target": "e1", "at": "5.05s", "for": ")" + time +
           R"("}, {"type": "crash", "target": "e2", "at": "5.05s", "for": ")" + time + R"("}])";
}

TEST(Timeouts, AReadWaitsForTheRoundBeforeItsOwn)
{
    // Rounds of 7 s follow each other from 5.1 s on. The read of 5.2 s fails with the second, after 13.9 s.
    const auto run =
        RunThroughE3(E1AndE2AreDownFor("60s"), {"workload.put=0", "workload.linearizable_range=1"});
    std::vector<Duration> waits;
    for (const auto& request : run.result.requests)
    {
        if (request.outcome != "ok")
        {
            EXPECT_EQ(request.outcome, "etcdserver: request timed out");
            waits.push_back(request.end - request.start);
        }
    }
    ASSERT_EQ(waits.size(), 249U);
    const auto [least, most] = std::minmax_element(waits.begin(), waits.end());
    EXPECT_NEAR(ToSeconds(*least), 7, 0.01);
    EXPECT_NEAR(ToSeconds(*most), 13.95, 0.06);
}

TEST(Timeouts, AWriteWhoseWayToTheLeaderWasCutSaysSo)
{
    // e3 forwards to the dead e1 for a second more. When those writes time out, it has a leader again, but new connections.
    const auto run = RunThroughE3(E1AndE2AreDownFor("4s"));
    EXPECT_TRUE(run.summary.failures.contains(
        "etcdserver: request timed out, possibly due to connection lost"));
    EXPECT_FALSE(run.summary.failures.contains(
        "etcdserver: request timed out, possibly due to previous leader failure"));
}

TEST(Timeouts, AWriteThatWaitsForALeaderEndsWithItsClient)
{
    // Clients give up for at least 4 s while nobody leads. One write may be proposed just before its client leaves.
    const auto run = RunThroughE3(E1AndE2AreDownFor("8s"), {"client.timeout=2s"});
    EXPECT_GT(run.summary.failed, 40U);
    const auto written = run.Member("e3").revision - 1;
    EXPECT_GE(written, run.summary.ok);
    EXPECT_LE(written, run.summary.ok + 1);
}

TEST(Timeouts, AClientPingsEveryTenSecondsAtMost)
{
    for (const auto& [given, taken] : {std::pair(0s, 0s), {1s, 10s}, {11s, 11s}})
    {
        ClientConfig config;
        config.keepaliveTime = given;
        EXPECT_EQ(OptionsOf(config).keepalive.time, taken);
    }
}

} // namespace
} // namespace etcdlab
