// SPDX-License-Identifier: GPL-2.0-only
// The outages and lost writes that a run with faults reports.
#include "test/system/cases.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

Outage
OutageAt(const Summary& run, const std::string& server)
{
    return run.facts.outcomes->apiServers.at(server).longestOutage.value();
}

TEST(PowerLoss, AnApiServerReconnectsSoonHoweverLongItWasOff)
{
    const auto run =
        RunCase("lan",
                {"topology.type=stacked",
                 "topology.api_servers=3",
                 "workload.rate=2/s",
                 "workload.duration=220s",
                 R"(faults=[{"type": "power-off", "target": "e2", "at": "1s", "for": "200s"}])"});
    const auto& server = run.facts.outcomes->apiServers.at("e2");
    EXPECT_GT(server.ok, 30U);
    EXPECT_LT(server.longestOutage.value_or(Outage{}).time.Length(), std::chrono::seconds(3))
        << "its member's start, and gRPC's first backoff of 1 s";
}

TEST(PowerLoss, OfAnApiServerFailsAllItsRequests)
{
    const auto run = RunCase("three-cities.json",
                             {"workload.rate=20/s",
                              "workload.count=20",
                              "workload.warmup=0",
                              R"(faults=[{"type":"site-loss","target":"nyc","at":"0s"}])"});
    const auto& server = run.facts.outcomes->apiServers.at("nyc");
    EXPECT_EQ(server.ok, 0U);
    EXPECT_EQ(server.failed, 20U);
    EXPECT_EQ(server.down.size(), 1U);
}

TEST(PowerLoss, EndsTheRequestsThatAnApiServerHadInFlight)
{
    // Some of these faults come while a request is at a member, whose response is then lost.
    for (int ms = 1000; ms < 1200; ms += 25)
    {
        const auto run =
            RunCase("three-sites.json",
                    {"workload.duration=20s",
                     R"(faults=[{"type":"site-loss","target":"ams","for":"12s","at":")" +
                         std::to_string(ms) + R"(ms"}])"});
        EXPECT_NEAR(ToSeconds(run.facts.outcomes->writes.Total()), 13, 1) << ms;
    }
}

TEST(PowerLoss, DoesNotEraseTheOutageBeforeIt)
{
    for (const std::string returns : {"", R"(,"for":"1s")"})
    {
        const auto run = RunCase(
            "three-cities.json",
            {"workload.rate=10/s",
             "workload.duration=12s",
             R"(faults=[{"type":"pause","target":"fra","at":"1s","for":"5s"}, {"type":"power-off","target":"fra","at":"5.05s")" +
                 returns + "}]"});
        // The requests from 1 s on are still waiting.
        EXPECT_NEAR(run.failures.at("the API server lost power"), 41, 1) << returns;
        EXPECT_NEAR(ToSeconds(OutageAt(run, "fra").time.Length()), 4.05, 0.11) << returns;
        EXPECT_FALSE(OutageAt(run, "fra").StaysDown()) << "the time without power is no outage";
    }
}

TEST(Outages, AreThoseOfEachApiServer)
{
    const auto run = RunCase("one-link-down.json");
    EXPECT_NEAR(ToSeconds(OutageAt(run, "n1").time.Length()), 362, 1);
    EXPECT_EQ(OutageAt(run, "n1").reason, Outage::PARTITION);
    EXPECT_LT(OutageAt(run, "n2").time.Length(), 2s);
    EXPECT_EQ(OutageAt(run, "n2").reason, Outage::NO_LEADER);
}

TEST(Outages, OnACrashedProxyAreOnADeadEndpoint)
{
    const auto proxy =
        RunCase("three-sites.json",
                {"proxy.target_policy=leader",
                 "workload.rate=20/s",
                 "workload.duration=10s",
                 R"(faults=[{"at":"1s","type":"crash","target":"proxy","for":"3s"}])"});
    EXPECT_EQ(OutageAt(proxy, "api").reason, Outage::DEAD_ENDPOINT);
}

TEST(Outages, AreDueToAPartitionThatOutlastsATimeoutOrHoldsUpOnlyReads)
{
    for (const std::string reads : {"0", "19"})
    {
        const auto run =
            RunCase("three-cities.json",
                    {"workload.duration=14s",
                     "workload.linearizable_range=" + reads,
                     R"(faults=[{"type":"partition","groups":[["lon"]],"at":"1s","for":"10s"}])"});
        EXPECT_GT(OutageAt(run, "lon").time.Length(), 10s) << reads;
        EXPECT_EQ(OutageAt(run, "lon").reason, Outage::PARTITION) << reads;
    }
}

TEST(Outages, OnACrashedMemberAreNotDueToALinkBetweenTheOthers)
{
    const auto run = RunCase(
        "three-cities.json",
        {"workload.rate=10/s",
         "workload.duration=14s",
         R"(faults=[{"type":"link-down","link":"lon-nyc","at":"1s","for":"3s"}, {"type":"crash","target":"fra","at":"1s","for":"5s"}])"});
    EXPECT_EQ(OutageAt(run, "fra").reason, Outage::DEAD_ENDPOINT);
}

TEST(Outages, UntilTheKeepaliveLeavesALostMemberAreOnADeadEndpoint)
{
    // Most requests wait for the new connection, so the median latency is several seconds.
    const auto run = RunCase("reference-lan",
                             {"client.balancer=pick-first",
                              "leader=e2",
                              "workload.rate=20/s",
                              "workload.duration=35s",
                              R"(faults=[{"at":"1s","type":"power-off","target":"e1"}])"});
    ASSERT_GT(Puts(run).p50, 4000);
    EXPECT_EQ(OutageAt(run, "api").reason, Outage::DEAD_ENDPOINT);
    // Of the failures, only those of the last 500 ms before the connection closed did not wait.
    EXPECT_NEAR(run.latencyWithTimeouts.at("put").count, run.ok + run.failed - 10, 1);
}

TEST(LongestGap, EndsWithTheLoad)
{
    // Every third request hangs on e3 until long after the load. The others are at most 100 ms apart.
    for (const std::string duration : {"3s", "3.05s", "3.1s"})
    {
        const auto run = RunCase("reference-lan",
                                 {"leader=e1",
                                  "workload.rate=20/s",
                                  "workload.duration=" + duration,
                                  R"(faults=[{"at":"1s","type":"power-off","target":"e3"}])"});
        ASSERT_GT(run.facts.simulatedTime, 10s);
        EXPECT_NEAR(Milliseconds(run.facts.outcomes->silences.at("api").all), 100, 10) << duration;
    }
}

TEST(Outages, HaveNoThreshold)
{
    const auto crash = RunCase("leader-crash",
                               {"member.election_timeout=250ms",
                                "member.heartbeat_interval=50ms",
                                "workload.count=150",
                                R"(faults=[{"at":"1s","type":"crash","target":"leader"}])"});
    EXPECT_GE(crash.facts.outcomes->writes.Longest(), crash.facts.outcomes->leaderless - 20ms);
    const auto pause =
        RunCase("leader-crash",
                {"workload.count=150",
                 R"(faults=[{"at":"1s","type":"pause","target":"leader","for":"200ms"}])"});
    EXPECT_NEAR(Milliseconds(pause.facts.outcomes->writes.Longest()), 200, 25);
}

TEST(Outages, DoNotCountTheTimeBeforeAMemberJoined)
{
    for (const auto* count : {"workload.warmup=30", "workload.warmup=300"})
    {
        EXPECT_NEAR(
            ToSeconds(RunCase("leaderless-time.json", {count}).facts.outcomes->leaderless), 11, 1);
    }
}

TEST(Outages, ThatNeverEndListNoLeaderAfterTheRun)
{
    // While the requests of b wait for minutes, packet loss makes a and c hold an election.
    const auto run = RunChecked(ReadScenarioText(R"(
topology: {type: stacked, members: [a, b, c]}
links:
  a-b: {rtt: 20ms, loss: 2%, loss_burst: 3, jitter: 10ms}
  a-c: {rtt: 90ms, loss: 2%, jitter: 40ms, jitter_distribution: pareto}
  b-c: {rtt: 100ms, loss: 2%, jitter: 40ms}
transport: message
leader: c
workload: {arrivals: poisson, duration: 48s}
faults: [{at: 1s, type: crash, target: b}]
)",
                                                 "lossy.yaml"))
                         .summary;
    ASSERT_GT(run.facts.outcomes->elections.back().time, run.facts.simulatedTime);
    EXPECT_EQ(run.facts.outcomes->reigns.back().leader, "c");
    EXPECT_EQ(run.facts.outcomes->reigns.back().time.end, run.facts.simulatedTime);
}

TEST(Outages, ThatNeverEndHaveAResult)
{
    const auto run = RunCase("stacked-member-lost.json");
    EXPECT_TRUE(Warns(run, "never-completed"));
    EXPECT_FALSE(OutageAt(run, "e2").recovered);
    EXPECT_EQ(OutageAt(run, "e2").reason, Outage::DEAD_ENDPOINT);
    EXPECT_NEAR(ToSeconds(OutageAt(run, "e1").time.Length()), 1.4, 0.2);

    const auto alone =
        RunCase("return-delay.json",
                {"workload.rate=0/s", R"(faults=[{"at":"1s","type":"crash","target":"e1"}])"});
    EXPECT_FALSE(OutageAt(alone, "api").recovered);
}

TEST(Outages, OfOneApiServerAreNotTheClustersAfterTheLoad)
{
    // lon waits long after fra and nyc have finished. These two only lost the failover.
    for (const auto* fault : {R"(faults=[{"at":"2s","type":"crash","target":"lon"}])",
                              R"(faults=[{"at":"2s","type":"crash","target":"lon","for":"30s"}])"})
    {
        const auto run =
            RunCase("three-cities.json", {"workload.rate=20/s", "workload.duration=15s", fault});
        EXPECT_GT(OutageAt(run, "lon").time.Length(), 12900ms) << "at least the rest of the load";
        EXPECT_NEAR(ToSeconds(run.facts.outcomes->writes.Total()), 1.7, 0.7);
    }
}

/// An API server in ams, and one member in each of three sites. e1 leads.
FinishedRun
RunOneApiServer(std::vector<std::string> settings)
{
    settings.insert(settings.begin(), "transport=message");
    return RunShipped(CASES + "three-sites.json", settings);
}

TEST(Outages, IncludeTheTimeInWhichTheOnlyApiServerWasDown)
{
    const auto writes = [](const std::string& fault) {
        const auto run = RunOneApiServer({"workload.rate=20/s",
                                          "workload.duration=10s",
                                          R"(faults=[{"at":"2s",)" + fault + "}]"});
        const auto& facts = run.summary.facts;
        EXPECT_EQ(facts.outcomes->writes.windows.at(0).start, facts.faults.at(0).record.start);
        return facts.outcomes->writes;
    };
    const auto lost = writes(R"("type":"site-loss","target":"ams")");
    EXPECT_TRUE(lost.StaysDown());
    EXPECT_GT(lost.Total(), 7900ms);
    const auto restarted = writes(R"("type":"restart-api-server","for":"3s")");
    EXPECT_TRUE(restarted.recovered && !restarted.lowerBound);
    EXPECT_NEAR(ToSeconds(restarted.Total()), 3, 0.3);
    EXPECT_NEAR(
        ToSeconds(writes(R"("type":"power-off","target":"api","for":"20s")").Total()), 20, 0.3)
        << "it is followed beyond the load";
}

TEST(Outages, OfOneApiServerAreNotTheClustersIfTheOthersHadFinished)
{
    const auto run = RunCase("three-cities.json",
                             {"leader=fra",
                              "workload.count=60",
                              R"(faults=[{"at":"4s","type":"partition","groups":[["nyc"]]}])"});
    EXPECT_TRUE(OutageAt(run, "nyc").StaysDown());
    EXPECT_TRUE(run.facts.outcomes->writes.windows.empty());
}

TEST(Outages, WithoutAKeepaliveEndWhenTcpGivesUp)
{
    const auto run = RunCase("three-sites.json",
                             {"workload.duration=15s",
                              "workload.rate=10/s",
                              "client.balancer=pick-first",
                              "client.keepalive_time=0s",
                              R"(faults=[{"at":"1s","type":"power-off","target":"e1"}])"});
    EXPECT_FALSE(Warns(run, "never-completed"));
    EXPECT_GT(run.facts.outcomes->writes.Total(), 60s);
}

TEST(Outages, IncludeTheTimeInWhichNoApiServerHadPower)
{
    const auto lose = [](const std::string& more) {
        std::string faults;
        for (const std::string site : {"fra", "lon", "nyc"})
        {
            faults += (faults.empty() ? "" : ",");
            faults += R"({"at":"2s","type":"site-loss","target":")" + site + '"' + more + "}";
        }
        return RunCase("three-cities.json",
                       {"workload.rate=20/s", "workload.duration=25s", "faults=[" + faults + "]"})
            .facts.outcomes->writes;
    };
    // Ten seconds without power, an election, and at most etcd's request timeout of 7 s.
    const auto restored = lose(R"(,"for":"10s")");
    EXPECT_GT(restored.Longest(), 10s);
    EXPECT_LT(restored.Total(), 20s);
    EXPECT_TRUE(lose("").StaysDown());
}

TEST(Outages, OfALeaderThatIsPausedWithItsQuorumHaveNoLeader)
{
    for (const std::string third : {"", R"(,{"at":"1s","type":"pause","target":"e3"})"})
    {
        const auto run = RunCase(
            "lan",
            {"workload.concurrency=1",
             "workload.rate=20/s",
             "workload.duration=5s",
             R"(faults=[{"at":"1s","type":"pause","target":"e1"}, {"at":"1s","type":"pause","target":"e2"})" +
                 third + "]"});
        const auto failover = run.facts.outcomes->failover.value();
        EXPECT_NEAR(ToSeconds(failover.start - run.facts.faults.front().record.start), 0, 0.2);
        EXPECT_EQ(failover.end, HarmEnd(run.facts.settling));
        EXPECT_EQ(OutageAt(run, "api").reason, Outage::NO_LEADER);
    }
}

TEST(Durability, CountsEntriesThatNoLeaderCanCommitAgain)
{
    // e1 restarts with the last write in its log, but is cut off from e3, which applied it.
    for (const auto* seed : {"seed=1", "seed=2", "seed=3"})
    {
        const auto run = RunCase(
            "lan",
            {seed,
             "workload.rate=10/s",
             "workload.count=100",
             "leader=e3",
             R"(faults=[{"at":"1s","type":"crash","target":"e2"}, {"at":"3s","type":"crash","target":"e1","for":"2s"}, {"at":"4s","type":"partition","groups":[["e1"]]}])"});
        EXPECT_EQ(run.facts.outcomes->lost, 0U);
    }
}

TEST(Durability, CountsEntriesInTheLogOfAMemberThatIsDown)
{
    // lon stops after it has logged a write, and before it hears that the write is committed.
    for (const std::string type : {"crash", "site-loss", "stuck-disk", "pause"})
    {
        const auto run = RunCase(
            "three-cities.json",
            {"leader=fra",
             "workload.rate=100/s",
             "workload.duration=3s",
             R"(faults=[{"at":"1s","type":"crash","target":"nyc"}, {"at":"2s","target":"lon","type":")" +
                 type + R"("}])"});
        EXPECT_GT(run.facts.outcomes->acknowledged, 300U) << type;
        EXPECT_EQ(run.facts.outcomes->lost, 0U) << type;
    }
}

TEST(Outages, EndWithTheElectionIfTheLoadEndsBeforeIt)
{
    for (const std::string topology : {"topology.api_servers=1", "topology.api_servers=3"})
    {
        const auto lasting = [&](const std::string& duration) {
            return RunCase("lan",
                           {topology,
                            "workload.concurrency=1",
                            "workload.rate=20/s",
                            "workload.duration=" + duration,
                            "client.timeout=7s",
                            R"(faults=[{"at":"2s","type":"crash","target":"leader"}])"});
        };
        const auto cut = lasting("2.5s");
        EXPECT_NEAR(ToSeconds(cut.facts.outcomes->writes.Total()),
                    ToSeconds(lasting("6s").facts.outcomes->writes.Total()),
                    0.01);
        EXPECT_TRUE(cut.facts.outcomes->writes.recovered);
    }
}

} // namespace
} // namespace etcdlab
