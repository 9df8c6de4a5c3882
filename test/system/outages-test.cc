// SPDX-License-Identifier: GPL-2.0-only
// The outages and lost writes that a run with faults reports.
#include "analysis/report/run/run-headline.h"
#include "analysis/results/outages.h"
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

TEST(Outage, IsFoundAlsoIfMostRequestsWaitedForIt)
{
    using std::chrono::seconds;
    std::vector<RequestRecord> requests(100); // one a second, and none is answered from 10 to 100 s
    for (int i = 0; i < 100; ++i)
    {
        requests[i].start = seconds(i);
        requests[i].end = seconds(i < 10 ? i : 100) + std::chrono::milliseconds(20);
    }
    const auto found =
        FindOutages(requests, [](const auto&) { return true; }, {}, {{seconds(1), seconds(2)}});
    EXPECT_EQ(found.Longest(), seconds(90) + std::chrono::milliseconds(20));
}

TEST(Outages, AreThoseOfEachApiServer)
{
    const auto run = RunCase("one-link-down.json");
    EXPECT_NEAR(ToSeconds(OutageAt(run, "n1").time.Length()), 362, 1);
    EXPECT_EQ(OutageAt(run, "n1").reason, Outage::PARTITION);
    EXPECT_LT(OutageAt(run, "n2").time.Length(), 2s);
    EXPECT_EQ(OutageAt(run, "n2").reason, Outage::NO_LEADER);
}

TEST(Outages, TellTheFailoverFromTheClientsTimeout)
{
    const auto run =
        RunCase("three-regions", {R"(faults=[{"at":"5s","type":"site-loss","target":"us-east"}])"});
    EXPECT_NEAR(ToSeconds(run.facts.outcomes->failover->Length()), 2, 0.5);
    for (const auto* server : {"api2", "api3"})
    {
        EXPECT_NEAR(ToSeconds(OutageAt(run, server).time.Length()), 10.3, 0.1);
        EXPECT_EQ(OutageAt(run, server).reason, Outage::CLIENT_TIMEOUT);
    }
    EXPECT_FALSE(run.facts.outcomes->apiServers.at("api1").longestOutage) << "it has no power";
}

TEST(Outages, TellTheFailoverFromEtcdsTimeout)
{
    for (const auto* seed : {"seed=1", "seed=2"})
    {
        const auto run =
            RunCase("three-cities.json",
                    {seed, R"(faults=[{"at":"5s","type":"crash","target":"leader","for":"20s"}])"});
        EXPECT_LT(run.facts.outcomes->failover->Length(), 2s);
        EXPECT_NEAR(ToSeconds(OutageAt(run, "nyc").time.Length()), 7.1, 0.15);
        EXPECT_EQ(OutageAt(run, "nyc").reason, Outage::ETCD_TIMEOUT);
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
        EXPECT_GT(OutageAt(run, "lon").time.Length(), 20s);
        EXPECT_NEAR(ToSeconds(run.facts.outcomes->writes.Total()), 1.7, 0.7);
    }
}

TEST(Outages, OfTheClusterEndWithAResponseToAnyApiServer)
{
    // a1's last request failed at 20 s. The cluster answered a2 again at 25 s.
    Outcomes outcomes;
    outcomes.writes.windows = {{15s, 25s}};
    outcomes.apiServers["a1"].longestOutage = Outage{.time = {5s, 20s}, .recovered = false};
    outcomes.apiServers["a2"].longestOutage = Outage{.time = {15s, 25s}, .recovered = true};
    EXPECT_FALSE(ClusterStaysDown(outcomes));
    outcomes.apiServers["a2"].longestOutage->recovered = false;
    EXPECT_TRUE(ClusterStaysDown(outcomes));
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
    EXPECT_NEAR(ToSeconds(lose("").Total()), 23, 0.2);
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
        EXPECT_EQ(failover.end, run.facts.simulatedTime);
        EXPECT_EQ(OutageAt(run, "api").reason, Outage::NO_LEADER);
    }
}

TEST(Outages, ThatDelayMostRequestsAreFound)
{
    const auto run = RunCase("return-delay.json",
                             {"workload.rate=20/s",
                              "workload.count=200",
                              R"(faults=[{"at":"2s","type":"crash","target":"e1","for":"12s"}])"});
    EXPECT_GE(run.facts.outcomes->writes.Longest(), 12s);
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
        const auto failover = cut.facts.outcomes->failover.value();
        EXPECT_EQ(cut.facts.outcomes->writes.windows.at(0).end, failover.end);
        EXPECT_TRUE(Warns(cut, "load-ended"));
        EXPECT_FALSE(Warns(lasting("6s"), "load-ended"));
    }
}

TEST(Outages, AreRoughIfRequestsAreFarApart)
{
    const auto warnsAt = [](const std::string& rate) {
        return Warns(RunCase("lan",
                             {"workload.concurrency=1",
                              "workload.rate=" + rate,
                              "workload.duration=10s",
                              R"(faults=[{"at":"2s","type":"crash","target":"leader"}])"}),
                     "sparse-requests");
    };
    EXPECT_TRUE(warnsAt("1/s"));
    EXPECT_FALSE(warnsAt("10/s")) << "a failover takes at least 0.9 s";
}

TEST(Outages, OfARollingRestartAreNotReportedAsOne)
{
    const auto run = RunShipped(
        CASES + "three-cities.json",
        {"transport=message",
         "leader=lon",
         "workload.rate=10/s",
         "workload.duration=30s",
         R"(faults=[{"at":"2s","type":"crash","target":"fra","for":"5s"}, {"at":"17s","type":"crash","target":"nyc","for":"5s"}])"});
    const auto sentence = report::RunHeadline(run.summary, run.result.requests).sentence;
    EXPECT_TRUE(sentence.starts_with("fra and nyc crashed one after another, and the API servers "
                                     "fra and nyc completed no write for up to"))
        << sentence;
    EXPECT_TRUE(sentence.ends_with(", at different times.")) << sentence;
}

TEST(Outages, OfTheSlowestSiteAreNoGainInLatency)
{
    const auto run = RunShipped(CASES + "three-cities.json",
                                {"transport=message",
                                 "leader=lon",
                                 "workload.rate=20/s",
                                 "workload.duration=6s",
                                 R"(faults=[{"at":"3s","type":"site-loss","target":"nyc"}])"});
    const auto text = report::RunHeadline(run.summary, run.result.requests).Text();
    EXPECT_EQ(text.find("latency fell"), std::string::npos) << text;
}

} // namespace
} // namespace etcdlab
