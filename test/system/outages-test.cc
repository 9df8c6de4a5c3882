// SPDX-License-Identifier: GPL-2.0-only
// The outages and lost writes that a run with faults reports.
#include "analysis/report/run/run-headline.h"
#include "analysis/results/fault-warnings.h"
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

TEST(PowerLoss, OfAnApiServerIsReportedEvenIfItSentNoRequest)
{
    const auto run = RunCase("three-cities.json",
                             {"workload.rate=20/s",
                              "workload.count=20",
                              "workload.warmup=0",
                              R"(faults=[{"type":"site-loss","target":"nyc","at":"0s"}])"});
    const auto& server = run.facts.outcomes->apiServers.at("nyc");
    EXPECT_EQ(server.ok + server.failed, 0U);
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
        // Of the requests from 1 s on, those up to 4 s have waited for a second.
        EXPECT_NEAR(run.failures.at("the API server lost power"), 31, 1) << returns;
        EXPECT_NEAR(ToSeconds(OutageAt(run, "fra").time.Length()), 4.05, 0.11) << returns;
        EXPECT_FALSE(OutageAt(run, "fra").StaysDown()) << "the time without power is no outage";
    }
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

TEST(Outages, OnAPausedMemberOrACrashedProxyAreOnADeadEndpoint)
{
    const auto paused =
        RunCase("three-sites.json",
                {"workload.duration=20s",
                 R"(faults=[{"at":"1s","type":"pause","target":"e3","for":"15s"}])"});
    EXPECT_EQ(OutageAt(paused, "api").reason, Outage::DEAD_ENDPOINT);
    const auto proxy =
        RunCase("three-sites.json",
                {"proxy.target_policy=leader",
                 "workload.rate=20/s",
                 "workload.duration=10s",
                 R"(faults=[{"at":"1s","type":"crash","target":"proxy","for":"3s"}])"});
    EXPECT_EQ(OutageAt(proxy, "api").reason, Outage::DEAD_ENDPOINT);
}

TEST(Outages, HaveTheReasonOfTheFailureThatEndedThem)
{
    // Requests at a follower time out in etcd after 7 s. A later one hangs at the lost leader for longer.
    const auto run = RunCase("three-sites.json",
                             {"workload.concurrency=4",
                              "workload.duration=14s",
                              R"(faults=[{"type":"power-off","target":"e1","at":"1s"}])"});
    const auto outage = OutageAt(run, "api");
    EXPECT_NEAR(ToSeconds(outage.time.end - run.facts.faults.at(0).record.start), 7, 0.2);
    EXPECT_EQ(outage.reason, Outage::ETCD_TIMEOUT);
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

TEST(Outages, AreRoughIfNoWriteHappenedToBeSentAfterTheElection)
{
    // Ten puts a second. The election ends at 2 s, and the outage with the first put after it.
    const auto warns = [](Duration pause) {
        RunResult result;
        for (Duration time = 0s; time < 10s; time += time == 1900ms ? pause : 100ms)
        {
            auto& put = result.requests.emplace_back();
            put.operation = "put";
            put.start = time;
            put.end = time + 1ms;
        }
        result.facts.offeredPerSecond = 10;
        auto& outcomes = result.facts.outcomes.emplace();
        outcomes.reigns = {{"e1", {0s, 1s}}, {"e2", {2s, 10s}}};
        outcomes.failover = {1s, 2s};
        outcomes.writes.windows = {{1s, 1901ms + pause}};
        Scenario scenario;
        scenario.workload.rate = 10;
        return SparseRequestsWarning(scenario, result).has_value();
    };
    EXPECT_FALSE(warns(400ms)) << "0.3 of 1.3 s";
    EXPECT_TRUE(warns(500ms)) << "0.4 of 1.4 s";
}

TEST(Outages, UntilTheKeepaliveLeavesALostMemberAreOnADeadEndpoint)
{
    // Most requests wait for the new connection, so the median latency is several seconds.
    const auto run = RunCase("lan",
                             {"client.balancer=pick-first",
                              "leader=e2",
                              "workload.rate=20/s",
                              "workload.duration=35s",
                              R"(faults=[{"at":"1s","type":"power-off","target":"e1"}])"});
    ASSERT_GT(Puts(run).p50, 4000);
    EXPECT_EQ(OutageAt(run, "api").reason, Outage::DEAD_ENDPOINT);
    EXPECT_EQ(run.facts.outcomes->writes.threshold, 7s);
    // Of the failures, only those of the last 500 ms before the connection closed did not wait.
    EXPECT_NEAR(run.latencyWithTimeouts.at("put").count, run.ok + run.failed - 10, 1);
}

TEST(LongestGap, EndsWithTheLoad)
{
    // Every third request hangs on e3 until long after the load. The others are at most 100 ms apart.
    for (const std::string duration : {"3s", "3.05s", "3.1s"})
    {
        const auto run = RunCase("lan",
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

std::string
FirstSentence(const FinishedRun& run)
{
    return report::RunHeadline(run.summary, run.result.requests).sentence;
}

TEST(Outages, OfAClosedLoopAreAllItsLongGaps)
{
    // One request after another hangs on the lost member, until none is left to send.
    for (const auto* loop : {"workload.concurrency=2", "workload.concurrency=4"})
    {
        const auto run =
            RunOneApiServer({loop,
                             "workload.duration=45s",
                             R"(faults=[{"at":"1s","type":"site-loss","target":"fra"}])"});
        std::vector<Duration> successes;
        for (const auto& request : run.result.requests)
        {
            successes.push_back(request.outcome == "ok" ? request.end
                                                        : run.result.requests.front().end);
        }
        std::ranges::sort(successes);
        Duration gaps{0};
        for (std::size_t i = 1; i < successes.size(); ++i)
        {
            gaps += successes[i] - successes[i - 1] > 1s ? successes[i] - successes[i - 1] : 0s;
        }
        const auto& writes = run.summary.facts.outcomes->writes;
        EXPECT_GT(gaps, 8s) << loop;
        EXPECT_NEAR(ToSeconds(writes.Total()), ToSeconds(gaps), 0.01) << loop;
        EXPECT_FALSE(writes.lowerBound) << loop;
    }
}

TEST(Outages, OfAClosedLoopHoldUpItsWritesAlsoIfAReadWaits)
{
    const auto run =
        RunOneApiServer({"workload.put=1",
                         "workload.linearizable_range=19",
                         "workload.duration=8s",
                         R"(faults=[{"at":"1s","type":"pause","target":"e3","for":"4s"}])"});
    EXPECT_NEAR(ToSeconds(run.summary.facts.outcomes->writes.Total()), 4, 0.4);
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
    EXPECT_TRUE(writes(R"("type":"power-off","target":"api","for":"20s")").lowerBound);
    // This run ends at the moment at which the power returns.
    EXPECT_TRUE(
        RunCase(
            "three-sites.json",
            {"workload.duration=2s",
             R"(faults=[{"at":"1s","type":"pause","target":"e3"}, {"at":"1.5s","type":"site-loss","target":"ams","for":"3s"}])"})
            .facts.outcomes->writes.lowerBound);
}

TEST(Outages, AreALowerBoundIfALongerLoadWouldEndThem)
{
    // The only request hangs until the keepalive closes its connection, after 30 + 10 s.
    const auto paused = RunOneApiServer(
        {"workload.duration=3s", R"(faults=[{"at":"1s","type":"pause","target":"e3"}])"});
    EXPECT_EQ(FirstSentence(paused),
              "e3 was paused, and writes were unavailable for at least 40 s.");
    EXPECT_TRUE(Warns(paused.summary, "load-ended"));

    // The quorum is lost for good, or until after the run.
    const auto crash = [](const std::string& more) {
        return RunOneApiServer(
                   {"workload.rate=20/s",
                    "workload.duration=3s",
                    R"(faults=[{"at":"1s","type":"crash","target":"e1"}, {"at":"1s","type":"crash","target":"e2")" +
                        more + "}]"})
            .summary;
    };
    EXPECT_TRUE(crash("").facts.outcomes->writes.StaysDown());
    EXPECT_FALSE(Warns(crash(""), "load-ended"));
    EXPECT_TRUE(crash(R"(,"for":"60s")").facts.outcomes->writes.lowerBound);
}

TEST(Outages, OfOneApiServerAreNotTheClustersIfTheOthersHadFinished)
{
    const auto run = RunCase("three-cities.json",
                             {"leader=fra",
                              "workload.count=60",
                              R"(faults=[{"at":"4s","type":"partition","groups":[["nyc"]]}])"});
    EXPECT_TRUE(OutageAt(run, "nyc").StaysDown());
    EXPECT_TRUE(run.facts.outcomes->writes.windows.empty());
    EXPECT_TRUE(Warns(run, "fault-not-reached"));
}

TEST(Outages, OfAnApiServerOmitTheTimeInWhichItWasDownAndSaySo)
{
    const auto headline = [](const std::string& fault) {
        const auto run = RunShipped(CASES + "three-cities.json",
                                    {"transport=message",
                                     "workload.rate=20/s",
                                     "workload.duration=15s",
                                     R"(faults=[{"at":"2s","for":"10s",)" + fault + "}]"});
        return report::RunHeadline(run.summary, run.result.requests);
    };
    const auto reboot = headline(R"("type":"reboot","target":"nyc")");
    EXPECT_TRUE(reboot.sentence.ends_with(" after it was back.")) << reboot.sentence;
    EXPECT_NE(reboot.why.find("The API server nyc was down for 10 s."), std::string::npos);
    // lon leads, and is the fastest. Neither its member nor the others' latency is affected.
    EXPECT_EQ(headline(R"("type":"restart-api-server","target":"lon")").sentence,
              "The API server lon was restarted, and writes continued.");
}

TEST(Outages, OfOneApiServerAreNotTheClustersIfTheOthersWriteRarely)
{
    const auto run = RunCase("three-cities.json",
                             {"workload.rate=10/s",
                              "workload.duration=30s",
                              "workload.linearizable_range=19",
                              R"(faults=[{"at":"1s","type":"pause","target":"nyc","for":"25s"}])"});
    EXPECT_GT(OutageAt(run, "nyc").time.Length(), 20s);
    EXPECT_TRUE(run.facts.outcomes->writes.windows.empty());
}

TEST(Outages, AreNotCausedByConnectionsThatAllTurnToALostFollower)
{
    const auto run = RunCase("three-sites.json",
                             {"workload.rate=20/s",
                              "workload.duration=8s",
                              "workload.connections=40",
                              R"(faults=[{"at":"1s","type":"power-off","target":"e3"}])"});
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
    EXPECT_TRUE(run.facts.outcomes->writes.lowerBound);
}

TEST(Outages, DependOnTheLoadsLengthAndConnectionsWithAWarning)
{
    const std::string random =
        R"(random_faults={"types":["crash"],"every":"5s","until":"20s","keep_quorum":true})";
    const auto lasting = [&random](const std::string& duration) {
        return RunCase("three-sites.json",
                       {"workload.rate=10/s", "workload.duration=" + duration, random});
    };
    EXPECT_TRUE(Warns(lasting("3s"), "fault-not-reached"));
    EXPECT_FALSE(Warns(lasting("25s"), "fault-not-reached"));
    const auto balancing = [](const std::string& connections) {
        return RunCase("three-sites.json",
                       {"workload.duration=2s",
                        "proxy.target_policy=round-robin",
                        "workload.connections=" + connections,
                        R"(faults=[{"at":"1s","type":"crash","target":"e3"}])"});
    };
    EXPECT_TRUE(Warns(balancing("1"), "few-connections"));
    EXPECT_FALSE(Warns(balancing("3"), "few-connections"));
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
    const std::string crash = R"(faults=[{"at":"2s","type":"crash","target":"leader"}])";
    EXPECT_TRUE(Warns(
        RunCase("three-sites.json", {"workload.think_time=2s", "workload.duration=20s", crash}),
        "sparse-requests"));
    EXPECT_TRUE(
        Warns(RunCase("three-sites.json",
                      {"workload.rate=10/s", "workload.burst=20", "workload.duration=10s", crash}),
              "sparse-requests"));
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

TEST(Outages, OfTwoLeadersNameThemAndTheFailures)
{
    const auto run = RunShipped(
        CASES + "three-cities.json",
        {"transport=message",
         "workload.rate=10/s",
         "workload.duration=16s",
         R"(faults=[{"at":"1s","type":"crash","target":"leader","for":"3s"}, {"at":"10s","type":"crash","target":"leader"}])"});
    const auto text = report::BriefRunHeadline(run.summary, run.result.requests).Text();
    EXPECT_NE(text.find("lon crashed as well."), std::string::npos) << text;
    EXPECT_NE(text.find(" writes failed"), std::string::npos) << text;
}

} // namespace
} // namespace etcdlab
