// SPDX-License-Identifier: GPL-2.0-only
// Machines as people have them: what they do with load, large lists, full stores, and their upkeep.
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

FinishedRun
RunOf(const std::string& text)
{
    return RunChecked(ReadScenarioText(text, "x.json"));
}

/// 10 000 objects of 2 kB are 20 MB: 160 ms on 1 Gbit/s at the least.
TEST(OrdinaryMachines, SendListsAsLongAsTheyAre)
{
    const auto run = RunOf(R"({
        "default_link": { "rtt": "0.5ms" }, "leader": "e1", "transport": "message",
        "workload": { "type": "kubernetes", "list": 1, "update": 99, "create": 1, "delete": 0, "keys": 10000, "value_size": "2kB",
                      "concurrency": 8, "warmup": 12000, "count": 2000 } })");
    EXPECT_GE(run.summary.latency.at("list").at("all").min, 160);
    EXPECT_LE(run.summary.latency.at("list").at("all").p50, 1000);
}

/// A defragmentation answers nobody, but Raft goes on: the leader stays (etcd issue 15477).
TEST(OrdinaryMachines, KeepTheirLeaderWhileItIsDefragmented)
{
    const auto run = RunOf(R"({
        "default_link": { "rtt": "1ms" }, "leader": "e1", "workload": { "rate": "20/s", "count": 1000 },
        "faults": [ { "at": "10s", "type": "defrag", "target": "leader", "for": "17s" } ] })");
    const auto& outcomes = run.summary.facts.outcomes.value();
    EXPECT_EQ(outcomes.leaderChanges, 0U);
    EXPECT_EQ(run.summary.facts.leader, "e1");
    const auto& latency = run.summary.latency.at("put");
    EXPECT_GT(latency.at("e1").max, 5000) << "who asks it waits";
    EXPECT_LT(latency.at("e2").max, 100) << "who asks others does not";
    // A third of the requests go to e1. Those of the first 10 of 17 s wait for more than etcd's 7 s.
    EXPECT_NEAR(static_cast<double>(run.summary.failed), 10 * 20 / 3.0, 4);
}

/// 3.8 GB take 17 to 21 s. The length follows from the size.
TEST(OrdinaryMachines, DefragmentLargerStoresForLonger)
{
    const auto longest = [](const char* size) {
        const auto run =
            RunOf(R"({
            "default_link": { "rtt": "1ms" }, "leader": "e1", "transport": "message", "default_interfaces": false,
            "client": { "balancer": "pinned", "pinned_endpoint": "e1" },
            "member": { "quota_backend_bytes": "8GB", "disk": "nvme" },
            "workload": { "rate": "50/s", "arrivals": "even", "count": 500, "warmup": 300, "keys": 400, "value_size": ")" +
                  std::string(size) +
                  R"(" }, "faults": [ { "at": "2s", "type": "defrag", "target": "e1" } ] })");
        return run.summary.latency.at("put").at("all").max;
    };
    // 400 puts until then: 100 or 400 MB at 200 MB/s.
    EXPECT_NEAR(longest("250kB"), 500, 100);
    EXPECT_NEAR(longest("1MB"), 2000, 300);
}

TEST(OrdinaryMachines, LevelOffWithCompactions)
{
    // In 5 min 60 MB are written; 3000 revisions of 10 kB stay. Without compactions 160 MB would not fit.
    const std::string text = R"({
        "default_link": { "rtt": "0.2ms" }, "leader": "e1", "transport": "message",
        "member": { "quota_backend_bytes": "100MB", "auto_compaction_mode": "revision", "auto_compaction_retention": "KEPT" },
        "workload": { "value_size": "10kB", "rate": "20/s", "count": 16000 } })";
    const auto with = [&text](const std::string& kept) {
        auto changed = text;
        return RunOf(changed.replace(changed.find("KEPT"), 4, kept));
    };
    EXPECT_EQ(with("3000").summary.failed, 0U);
    const auto full = with("0");
    EXPECT_GT(full.summary.failed, 5000U);
    EXPECT_TRUE(full.summary.failures.contains("etcdserver: mvcc: database space exceeded"));
}

TEST(OrdinaryMachines, RunWithTheShortestRetention)
{
    const auto run = RunOf(R"({
        "default_link": { "rtt": "0.2ms" }, "leader": "e1",
        "member": { "auto_compaction_retention": "1ns" }, "workload": { "count": 20 } })");
    EXPECT_EQ(run.summary.failed, 0U);
}

/// The way out of the alarm: compact, defragment each member, disarm.
TEST(OrdinaryMachines, ComeBackFromAFullStore)
{
    const auto run = RunOf(R"({
        "default_link": { "rtt": "0.2ms" }, "leader": "e1", "transport": "message",
        "member": { "quota_backend_bytes": "20MB" },
        "workload": { "value_size": "10kB", "rate": "100/s", "count": 4000, "keys": 100 },
        "faults": [ { "at": "25s", "type": "compact" },
                    { "at": "26s", "type": "defrag", "target": "e1" }, { "at": "27s", "type": "defrag", "target": "e2" },
                    { "at": "28s", "type": "defrag", "target": "e3" }, { "at": "29s", "type": "disarm-alarm" } ] })");
    // 20 MB are full after 2000 puts; from 29 s on the last 1100 succeed.
    EXPECT_NEAR(static_cast<double>(run.summary.failed), 4000 - 2000 - 1100, 120);
}

/**
 * A third of 200 watches use each member's link of 1 Gbit/s, so 200 puts of 30 kB per second offer it 3.2 Gbit/s, or 3.34 with
 * the packets' headers. An event that arrives at the time t has then waited t (1 - 1 / 3.34), and the mean is that of the middle of
 * the run. So the delay grows with the run's length, which an automatic warm-up would leave to the seed.
 * This holds only while puts do not queue behind the events, which depends on the timing of the first responses. So the CPU is fixed.
 */
TEST(OrdinaryMachines, DelayWatchesAlikeOverBothTransports)
{
    const auto delay = [](const std::string& transport, int warmup) {
        const auto run = RunChecked(ReadScenarioText(
            R"({ "default_link": { "rtt": "0.5ms" }, "leader": "e1", "default_interfaces": false,
                 "client": { "tls": false },
                 "member": { "cpu": { "profile": "ideal", "cores": 4, "request": "140us", "batched_request": "140us" } },
                 "workload": { "rate": "200/s", "arrivals": "even", "count": 100, "value_size": "30kB", "watchers": 200, "keys": 1000 } })",
            "x.json",
            {"transport=" + transport, "workload.warmup=" + std::to_string(warmup)}));
        const double mean = run.summary.watchDelay.at("api").mean;
        const double length = 5 * (warmup + 99) + run.Mean("put");
        EXPECT_NEAR(mean, length / 2 * (1 - 1 / 3.34), 0.05 * mean) << transport << " " << warmup;
        return mean;
    };
    const auto exact = delay("tcp", 30);
    EXPECT_NEAR(delay("message", 30), exact, 0.05 * exact);
    EXPECT_GT(delay("message", 70), 1.25 * exact);
}

} // namespace

} // namespace etcdlab
