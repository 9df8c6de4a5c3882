// SPDX-License-Identifier: GPL-2.0-only
// Clusters at and beyond their saturation point.
#include "analysis/report/run/finding-words.h"
#include "analysis/results/measured-requests.h"
#include "analysis/study/metrics/readings.h"
#include "test/system/cases.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

TEST(Overload, IsNamedWithItsBottleneck)
{
    const auto cpu = RunCase("reference-lan", {"workload.rate=50000/s"});
    // The leader's two cores need 5 us for a third of a request, 28 us for the entry, and 12 us for its bytes.
    // Messages add 2 us, and slow phases a tenth.
    EXPECT_NEAR(cpu.throughputPerSecond, 38'700, 38'700 * 0.15);
    EXPECT_EQ(cpu.facts.bottleneck.value().resource, Utilization::CPU);
    EXPECT_TRUE(Warns(cpu, "overloaded"));

    const auto apply = RunCase("reference-lan", {"workload.rate=600/s", "member.cpu.apply=2ms"});
    EXPECT_EQ(apply.facts.bottleneck.value().resource, Utilization::CPU)
        << "one core applies 500/s";

    // 1 Mbit/s carries about 107 puts of 1 KiB a second.
    const auto link =
        RunCase("until-saturated.json", {"workload.rate=150/s", "workload.count=1000"});
    EXPECT_NEAR(link.throughputPerSecond, 107, 5);
    EXPECT_EQ(link.facts.bottleneck.value().at, "api to e1");
    EXPECT_FALSE(RunCase("until-saturated.json", {"workload.rate=90/s", "workload.count=1000"})
                     .facts.bottleneck);
}

TEST(Overload, WithAFullDatabaseHasTheThroughputOfTheWholeRun)
{
    const auto run = RunCase("until-saturated.json",
                             {"workload.rate=150/s",
                              "workload.warmup=0",
                              "workload.count=3000",
                              "member.quota_backend_bytes=1MB"});
    EXPECT_TRUE(Warns(run, "overloaded"));
    EXPECT_GT(run.failed, 2000U) << "1 MB holds fewer than 1,000 values of 1 KiB";
    EXPECT_NEAR(run.throughputPerSecond, static_cast<double>(run.ok) / 20, 0.1)
        << "the load lasts 20 s";
}

TEST(Overload, IsNotHiddenByAFullDatabase)
{
    // The WAL alone needs 600/s x 200 KiB = 123 MB/s of the disk's 125 MB/s, and the backend as much.
    const auto run = RunShipped("lan",
                                {"transport=message",
                                 "member.disk=block-storage",
                                 "member.quota_backend_bytes=300MiB",
                                 "workload.value_size=200KiB",
                                 "workload.rate=600/s",
                                 "workload.duration=20s"});
    EXPECT_TRUE(Warns(run.summary, "overloaded"));
    EXPECT_TRUE(Warns(run.summary, "full-database"));

    // The alarm waits behind the backlog for seconds, but the outage begins with the first rejection.
    const auto& periods = run.summary.facts.timelines.value().apiServers.at("api");
    ASSERT_FALSE(periods.empty());
    EXPECT_EQ(periods.front().reason, OutageReason::NO_SPACE);
    EXPECT_NEAR(ToSeconds(periods.front().time.start),
                ToSeconds(DatabaseFullAt(run.result.requests).value()),
                0.1);
}

TEST(Overload, IsNotCausedByAFullDatabase)
{
    const auto run =
        RunCase("until-saturated.json",
                {"workload.rate=50/s", "workload.count=2500", "member.quota_backend_bytes=1MB"});
    EXPECT_TRUE(Warns(run, "full-database"));
    EXPECT_FALSE(Warns(run, "overloaded"));
    EXPECT_FALSE(Warns(run, "start-up")) << "the time before the alarm is no transient";
}

TEST(FullDatabase, IsReportedInARunWithFaults)
{
    // 50 puts of 1 KiB per second fill 1 MB in 20 s.
    const auto run = RunCase("lan",
                             {"workload.rate=50/s",
                              "workload.duration=40s",
                              "member.quota_backend_bytes=1MB",
                              R"(faults=[{"at":"5s","type":"crash","target":"e3"}])"});
    EXPECT_TRUE(Warns(run, "full-database"));
}

TEST(Overload, IsThatWithoutFaultsAndQuota)
{
    // The leader's links of 10 Mbit/s carry about 58 puts of 20 KiB a second.
    for (
        const std::string disturbance :
        {"member.quota_backend_bytes=10MiB",
         R"(faults=[{"at":"0s","type":"pause","target":"e3","for":"100ms"}])",
         R"(faults=[{"at":"8s","type":"crash","target":"e1"},{"at":"8s","type":"crash","target":"e2"}])"})
    {
        const auto at = [&disturbance](const std::string& rate) {
            return RunCase("reference-lan",
                           {disturbance,
                            "transport=message",
                            "leader=e1",
                            "default_link.queue=10240p",
                            "links.e1-e2.rate=10Mbps",
                            "links.e1-e3.rate=10Mbps",
                            "workload.value_size=20KiB",
                            "workload.duration=25s",
                            "workload.rate=" + rate})
                .facts.bottleneck;
        };
        SCOPED_TRACE(disturbance);
        EXPECT_FALSE(at("55/s"));
        for (const auto* rate : {"62/s", "90/s"})
        {
            const auto bottleneck = at(rate).value();
            EXPECT_EQ(bottleneck.resource, Utilization::LINK) << rate;
            EXPECT_TRUE(bottleneck.at.starts_with("e1 to e")) << rate;
            EXPECT_GT(bottleneck.share, 0.95) << rate;
        }
    }
}

/// The leader's links of 10 Mbit/s carry about 58 puts of 20 KiB a second, until one becomes faster.
Scenario
OverloadedUntilALinkIsUpgraded()
{
    return ReadScenarioText(R"({"extends": "lan", "transport": "message", "leader": "e1",
        "links": {"e1-e2": {"rate": "10Mbps"}, "e1-e3": {"rate": "10Mbps"}},
        "client": {"balancer": "pinned", "pinned_endpoint": "e1"},
        "workload": {"value_size": "20KiB", "rate": "90/s", "duration": "20s"},
        "faults": [{"at": "5s", "type": "link-change", "link": "e1-e2", "rate": "1Gbps"}]})",
                            "upgraded");
}

/// Only during the control run does a watch see a finished result.
template <class Error>
std::function<void(const RunSoFar&)>
EndControlWith(const Error& error)
{
    return [error](const RunSoFar& run) {
        if (run.ended == run.total && run.result().facts.outcomes)
        {
            throw Error(error);
        }
    };
}

std::string
FirstSentence(const RunResult& result)
{
    const auto run = MakeSummary(result);
    return report::FindingSentence(report::FindingsOf(run).at(0), run, result.requests);
}

TEST(Overload, IsNotClaimedForAPhaseAfterAFault)
{
    const auto run = MakeSummary(RunScenario(OverloadedUntilALinkIsUpgraded()));
    ASSERT_TRUE(run.phases.contains("degraded"));
    const auto readings = study::ReadingsOf(run).byPath;
    EXPECT_EQ(readings.at("/latency_by_phase_ms/healthy/writes/mean").unbounded,
              Unbounded::OVERLOADED);
    EXPECT_FALSE(readings.contains("/latency_by_phase_ms/degraded/writes/mean"));
}

TEST(ControlRun, ThatFailsKeepsTheResultAndNamesNoBottleneck)
{
    const auto scenario = OverloadedUntilALinkIsUpgraded();
    const auto whole = RunScenario(scenario);
    EXPECT_TRUE(whole.facts.hadControlRun);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "the link from e1", FirstSentence(whole));

    for (const auto& look : {EndControlWith(std::bad_alloc()), EndControlWith(RunError("stuck"))})
    {
        const auto result = RunScenario(scenario, {.look = look});
        EXPECT_EQ(result.requests.size(), whole.requests.size());
        EXPECT_FALSE(result.facts.hadControlRun);
        EXPECT_EQ(FirstSentence(result),
                  "Overloaded: the cluster did not keep up with 90 writes per second, even before "
                  "the first fault.");
    }
}

TEST(ControlRun, CanBeStoppedAndLeavesTheResultInTheLog)
{
    RunLog log;
    EXPECT_THROW(RunScenario(OverloadedUntilALinkIsUpgraded(),
                             {.log = &log, .look = EndControlWith(std::runtime_error("stop"))}),
                 std::runtime_error);
    EXPECT_GE(log.unfinished.requests.size(), 90U * 20);
}

TEST(Overload, IsNotImitatedByAShortTimeout)
{
    // A write takes two RTTs at the leader, and three if a follower forwards it.
    const auto run = RunCase("lan",
                             {"transport=message",
                              "default_link.rtt=150ms",
                              "client.timeout=400ms",
                              "workload.rate=10/s",
                              "workload.count=300"});
    EXPECT_EQ(run.failed, 200U);
    EXPECT_FALSE(run.facts.bottleneck);
}

TEST(Overload, IsNotBlamedOnADiskThatAWindowKeepsIdle)
{
    // The disk could not write 2 x 64 KiB x 1,000/s either. But a window of 1 MiB admits at most
    // 16 puts in an RTT of 50 ms, which need a third of its 125 MB/s.
    const auto run = RunCase("lan",
                             {"transport=message",
                              "member.disk=block-storage",
                              "links.api-e1.rtt=50ms",
                              "client.balancer=pinned",
                              "client.tls=true",
                              "workload.value_size=64KiB",
                              "workload.rate=1000/s",
                              "workload.duration=2s"});
    EXPECT_EQ(run.facts.bottleneck.value().resource, Utilization::WINDOW);
}

TEST(Overload, OfAWindowIsFound)
{
    // At most 4 MiB are in flight for an RTT of 200 ms, which is 320 puts of 64 KiB a second.
    const auto run = RunCase("lan",
                             {"links.api-e1.rtt=200ms",
                              "client.balancer=pinned",
                              "client.tls=true",
                              "workload.value_size=64KiB",
                              "workload.rate=400/s",
                              "workload.count=auto"});
    EXPECT_EQ(run.facts.bottleneck.value().resource, Utilization::WINDOW);
    EXPECT_LT(run.throughputPerSecond, 320);
    EXPECT_TRUE(run.facts.outcomes->writes.windows.empty()) << "slow start is no outage";
}

/// 10 Mbit/s carry about 280 puts of 4 KiB a second.
Summary
RunWithSlowFollowers(std::vector<std::string> settings)
{
    settings.insert(settings.begin(),
                    {"links.e1-e2.rate=10Mbps",
                     "links.e1-e3.rate=5Mbps",
                     "leader=e1",
                     "client.balancer=pinned",
                     "workload.value_size=4KiB",
                     "workload.count=2000"});
    return RunCase("lan", settings);
}

TEST(LargeCluster, RunsWithManyMembersOrConnections)
{
    const auto at = [](const std::string& members, const std::string& clients) {
        return RunCase("reference-lan",
                       {"topology.members=" + members,
                        "default_link.rtt=10ms",
                        "member={\"disk\": \"ideal\", \"cpu\": \"ideal\"}",
                        "client.balancer=pinned",
                        "workload.concurrency=" + clients,
                        "workload.connections=" + clients,
                        "workload.value_size=8B",
                        "workload.count=" + clients + "0"});
    };
    const auto light = at("25", "1");
    EXPECT_NEAR(light.throughputPerSecond, 50, 0.5) << "two RTTs for each write";
    EXPECT_EQ(at("3", "1000").ok, 10'000U);
}

TEST(LargeCluster, IsSlowerMainlyIfItsMembersShareAMachineOrAnInterface)
{
    const auto factor = [](const std::string& setting, const std::string& size) {
        const auto at = [&](const std::string& members) {
            return RunCase("reference-lan",
                           {setting,
                            "topology.members=" + members,
                            "workload.value_size=" + size,
                            "client.balancer=pinned",
                            "workload.count=300"})
                .throughputPerSecond;
        };
        return at("11") / at("3");
    };
    EXPECT_GT(factor("seed=1", "256B"), 0.8);
    EXPECT_NEAR(factor("member.machine=m", "256B"), 0.26, 0.1) << "as SingularityNET published";
    EXPECT_NEAR(factor("interfaces.all.rate=10Mbps", "4KiB"), 0.2, 0.03)
        << "10 copies instead of 2";
}

TEST(Overload, IsNotClaimedForAShortRunThatKeepsUp)
{
    const auto run = RunCase("lan",
                             {"default_link.rtt=25ms",
                              "default_link.jitter=2ms",
                              "member.disk=hdd",
                              "workload.rate=100/s",
                              "workload.count=80",
                              "seed=3"});
    EXPECT_FALSE(Warns(run, "overloaded"));
}

TEST(Overload, IsNotClaimedWhileBatchesAreStillGrowing)
{
    // Latency rises for longer than each of these runs measures.
    const auto with = [](std::vector<std::string> settings) {
        settings.insert(settings.begin(), "workload.duration=6s");
        return RunCase("busy-disks.json", settings);
    };
    const auto run = with({});
    EXPECT_FALSE(run.facts.bottleneck);
    EXPECT_FALSE(
        with({"transport=tcp", "workload.warmup=0", "workload.duration=5s"}).facts.bottleneck);
    const std::string pause = R"(faults=[{"at":"3s","type":"pause","target":"c","for":"1ms"}])";
    const auto paused = with({pause});
    EXPECT_FALSE(paused.facts.bottleneck);
    EXPECT_GE(paused.warmup, 60U * 66) << "the fault waits for the steady state";
    EXPECT_TRUE(with({"workload.rate=26.5/s"}).facts.bottleneck) << "3 x 26.5 is more than 76";
}

TEST(Overload, IsFoundAlthoughTheControlRunIsAtFirstTooShort)
{
    // The WAL and the backend each write 17 values of 200 KiB a second. That is 7 MB/s, and c has 5.6.
    const auto run = RunCase("mixed-disks.json",
                             {"member_overrides.c.disk.bandwidth=45Mbps",
                              "workload.duration=20s",
                              R"(faults=[{"at":"5s","type":"crash","target":"b"}])"});
    EXPECT_EQ(run.facts.bottleneck.value().at, "c");
}

TEST(Overload, AfterARestartIsFollowedUntilItsBacklogHasDrained)
{
    // b misses 20 s of writes, and the disks are 70 % busy, so the backlog lasts until about 75 s.
    const auto until = [](const std::string& end) {
        return RunCase("mixed-disks.json",
                       {"workload.duration=" + end,
                        R"(faults=[{"at":"10s","type":"crash","target":"b","for":"20s"}])"});
    };
    const auto early = until("45s");
    const auto whole = until("120s");
    EXPECT_EQ(early.facts.clients.value().badTime, whole.facts.clients.value().badTime);
    EXPECT_GT(early.facts.clients.value().periods.back().time.end, early.facts.simulatedTime);
}

TEST(Overload, IsNotClaimedForABurstOfLossesButTheirLimitIsNamed)
{
    // At 2 % loss and an RTT of 20 ms, TCP carries 1.22 * 1448 B / 20 ms / sqrt(0.02) = 625 kB/s.
    const auto at = [](const std::string& rate) {
        return RunCase("lan",
                       {"topology.type=stacked",
                        "topology.api_servers=3",
                        "leader=e1",
                        "seed=2",
                        "default_link.rtt=20ms",
                        "default_link.loss=2%",
                        "workload.duration=10s",
                        "workload.rate=" + rate});
    };
    const auto near = at("130/s"); // 390 puts of 1.2 kB per second to each follower
    EXPECT_TRUE(Warns(near, "loss-limited"));
    EXPECT_FALSE(Warns(near, "overloaded"));
    EXPECT_FALSE(Warns(at("20/s"), "loss-limited"));
    EXPECT_TRUE(Warns(at("400/s"), "overloaded"));
}

TEST(Overload, IsThatOfTheQuorum)
{
    EXPECT_EQ(RunWithSlowFollowers({"workload.rate=400/s"}).facts.bottleneck.value().at,
              "e1 to e2");
    const auto run = RunWithSlowFollowers({"workload.rate=250/s"});
    EXPECT_FALSE(run.facts.bottleneck);
    EXPECT_TRUE(Warns(run, "lagging-member"));
}

TEST(Overload, IncludesALaggingMemberThatHasClients)
{
    // 200/s x 10 KiB = 16 Mbit/s, and round robin sends every third put to e3.
    const auto run = RunCase("lan",
                             {"transport=message",
                              "leader=e1",
                              "member.disk=ideal",
                              "member_overrides.e3.disk.bandwidth=10Mbps",
                              "workload.value_size=10KiB",
                              "workload.rate=200/s",
                              "workload.duration=30s"});
    EXPECT_EQ(run.facts.bottleneck.value().resource, Utilization::DISK);
    EXPECT_EQ(run.facts.bottleneck.value().at, "e3");
    EXPECT_TRUE(run.facts.freeOfCharge.empty()) << "a disk with a bandwidth takes time";
}

TEST(Overload, IsFoundInTheRequestsOfOneMember)
{
    // Two of three writes go to a and b, and stay fast.
    const auto at = [](const std::string& rate) {
        return RunCase("thin-links.json",
                       {"leader=a", "workload.duration=7s", "workload.rate=" + rate});
    };
    EXPECT_EQ(at("15.4/s").facts.bottleneck.value().at, "a to c");
    EXPECT_FALSE(at("13/s").facts.bottleneck);
}

TEST(Overload, OfALeaderWithoutClientsIsNotBlamedOnAnIdleResource)
{
    // Each API server forwards 900 x 16 KiB to the leader, which takes 30 s. Its acknowledgements queue up behind them,
    // so only a long election timeout keeps the leader. That needs 59 s to send both bursts back.
    const auto run = RunCase("thin-links.json",
                             {"topology.type=stacked",
                              R"(topology.api_servers=["a","b"])",
                              "leader=c",
                              "workload.burst=900",
                              "member.election_timeout=50s",
                              "workload.duration=10s"});
    EXPECT_EQ(run.facts.bottleneck.value().resource, Utilization::LINK);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "c to ", run.facts.bottleneck.value().at);
}

TEST(Overload, IsNotBlamedOnAFault)
{
    const std::string crash = R"(faults=[{"at":"4s","type":"crash","target":"e3","for":"1s"}])";
    EXPECT_TRUE(Warns(RunWithSlowFollowers({"workload.rate=400/s", crash}), "overloaded"));
    EXPECT_FALSE(Warns(RunWithSlowFollowers({"workload.rate=100/s", crash}), "overloaded"));
}

TEST(Saturation, OfTheCpuDoesNotDependOnTheDisk)
{
    // Four cores spend 48 us on each request, 19 us on its entry and 9 us on sending it twice.
    // With a tenth for slow phases, that allows 47,800 a second.
    for (const std::string disk : {"ssd", "nvme", "ideal"})
    {
        const auto run = RunCase("reference-lan",
                                 {"member.disk=" + disk,
                                  "member.cpu=null",
                                  "client.balancer=pinned",
                                  "workload.value_size=8B",
                                  "workload.concurrency=1000",
                                  "workload.warmup=3000",
                                  "workload.count=30000"});
        EXPECT_NEAR(run.throughputPerSecond, 47'800, 47'800 * 0.1) << disk;
    }
}

} // namespace
} // namespace etcdlab
