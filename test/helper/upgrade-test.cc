// SPDX-License-Identifier: GPL-2.0-only
// A running cluster gets another version of etcd, member by member.
#include "helper/world.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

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

/// The warnings if three members run `from`, and get these versions one after the other.
std::vector<std::string>
UpgradeWarnings(const std::string& from,
                const std::vector<std::pair<std::string, std::string>>& upgrades)
{
    auto faults = nlohmann::json::array();
    for (const auto& [target, version] : upgrades)
    {
        faults.push_back({{"type", "upgrade"},
                          {"target", target},
                          {"version", version},
                          {"at", std::to_string(2 * faults.size()) + "s"},
                          {"for", "1s"}});
    }
    return ScenarioWarnings(
        ReadScenarioFile("lan", {"member.version=" + from, "faults=" + faults.dump()}));
}

TEST(Upgrade, WarnsUnlessEtcdSupportsIt)
{
    EXPECT_EQ(UpgradeWarnings("3.6.10", {{"e3", "3.7"}, {"e2", "3.7"}}),
              std::vector<std::string>{
                  "etcd supports an upgrade to 3.7 only when all members run 3.6.11 or later, but "
                  "e1 runs 3.6.10: the simulated upgrade succeeds, but a real one may fail"});
    EXPECT_TRUE(UpgradeWarnings("3.6.11", {{"e3", "3.7"}, {"e2", "3.7"}}).empty());
    EXPECT_EQ(UpgradeWarnings("3.5.33", {{"leader", "3.7"}}).size(), 1U);
    EXPECT_EQ(UpgradeWarnings("3.5.31", {{"e1", "3.6"}}).size(), 1U);
    EXPECT_TRUE(UpgradeWarnings("3.5.32", {{"e1", "3.6"}}).empty());
    // All members need the patch release first.
    EXPECT_EQ(UpgradeWarnings("3.6.5", {{"e1", "3.6.11"}, {"e1", "3.7"}}).size(), 1U);
    EXPECT_TRUE(
        UpgradeWarnings("3.6.5", {{"e1", "3.6"}, {"e2", "3.6"}, {"e3", "3.6"}, {"e1", "3.7"}})
            .empty());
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
