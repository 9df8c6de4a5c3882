// SPDX-License-Identifier: GPL-2.0-only
// A running cluster gets another version of etcd, member by member.
#include "helper/world.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

TEST(Upgrade, AMemberComesBackWithTheNewVersionAndItsDefaults)
{
    const auto scenario = ReadScenarioFile(
        "lan",
        {"transport=message",
         "member.version=3.4",
         "member.snapshot_count=777",
         "workload.rate=10/s",
         "workload.count=100",
         R"(faults=[{"type": "upgrade", "target": "e3", "version": "3.5.11", "at": "2s", "for": "1s"}])"});
    World world(scenario);
    world.Run();
    const auto& upgraded = *world.GetMembers().at(2);
    EXPECT_TRUE(upgraded.IsRunning());
    EXPECT_EQ(upgraded.GetConfig().Version().release, "3.5.11");
    EXPECT_TRUE(upgraded.GetConfig().PreVote());
    EXPECT_EQ(upgraded.GetConfig().SnapshotCount(), 777U);
    EXPECT_FALSE(world.GetMembers().at(0)->GetConfig().PreVote());
}

/// The mean latency in ms of the writes of ten seconds, counted from the first request.
double
MeanOfTenSeconds(const FinishedRun& run, int from)
{
    double sum = 0;
    int count = 0;
    for (const auto& request : run.result.requests)
    {
        const auto at = ToSeconds(request.start - run.result.requests.front().start);
        if (at >= from && at < from + 10)
        {
            sum += Milliseconds(request.end - request.start);
            ++count;
        }
    }
    return sum / count;
}

TEST(Upgrade, To37SlowsWritesOverLongLinksAndLosesNone)
{
    const auto run = RunShipped("upgrade");
    // 160 ms by the links, and some milliseconds of the disks.
    EXPECT_NEAR(MeanOfTenSeconds(run, 0), 163, 3);
    EXPECT_GT(MeanOfTenSeconds(run, 58), 1.05 * MeanOfTenSeconds(run, 0));
    EXPECT_EQ(run.summary.facts.leader, "e1");
    EXPECT_EQ(run.summary.facts.outcomes.value_or(Outcomes{}).lost, 0U);
}

} // namespace
} // namespace etcdlab
