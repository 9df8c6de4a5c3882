// SPDX-License-Identifier: GPL-2.0-only
// Runs with faults: they judge themselves, and say what became of requests.
#include "analysis/report/run/run-text.h"
#include "analysis/stored/run-figures.h"
#include "analysis/study/compare/comparison.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/swarm/random-world.h"
#include "test/analysis/printed.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// Three members on a LAN. The fault strikes after two seconds, and heals after three more.
Scenario
StruckBy(const std::string& fault)
{
    return ReadScenarioText(R"({
        "topology": {"members": 3}, "default_link": {"rtt": "1ms"}, "leader": "e1",
        "workload": {"put": 1, "linearizable_range": 1, "count": 400, "warmup": 0, "rate": "50/s", "keys": 20},
        "faults": [{)" + fault + R"(, "at": "2s", "for": "3s"}]
    })",
                            "struck.json",
                            {});
}

const std::string LEADER_CRASH = R"("type": "crash", "target": "e1")";

TEST(Outcomes, OfALeadersCrashAreAnElectionAndATimeWithoutWrites)
{
    const auto run = RunChecked(StruckBy(LEADER_CRASH));
    ASSERT_TRUE(run.summary.facts.outcomes.has_value());
    const auto& outcomes = *run.summary.facts.outcomes;
    EXPECT_EQ(outcomes.verdict, "ok");
    EXPECT_EQ(outcomes.lost, 0U);
    EXPECT_EQ(outcomes.duplicated, 0U);
    ASSERT_EQ(outcomes.elections.size(), 2U);
    EXPECT_EQ(outcomes.elections[0].leader, "e1");
    EXPECT_NE(outcomes.elections[1].leader, "e1");
    EXPECT_EQ(run.summary.facts.firstLeader, "e1") << "as the scenario says";
    EXPECT_GT(outcomes.elections[1].term, outcomes.elections[0].term);
    // A follower stands 1 to 2 s after the last heartbeat, which was up to 100 ms before the crash.
    EXPECT_GT(outcomes.leaderless, 900ms);
    EXPECT_LT(outcomes.leaderless, 4s);
    const auto begin = run.result.requests.front().start;
    ASSERT_FALSE(outcomes.writes.windows.empty());
    EXPECT_NEAR(Milliseconds(outcomes.writes.windows[0].start - begin), 2000, 100)
        << "from the crash";
    ASSERT_EQ(outcomes.reigns.size(), 2U);
    EXPECT_EQ(outcomes.reigns[1].leader, outcomes.elections[1].leader);
    EXPECT_EQ(outcomes.leaderChanges, 1U);
    EXPECT_GE(outcomes.writes.windows[0].end, outcomes.elections[1].time)
        << "to the next leader, at least";
}

/// The members do not notice at once. They hear from their leader every 100 ms, its heartbeat interval.
TEST(Outcomes, OfASilentLeaderAreItsReignUntilAMajorityLastHeardFromIt)
{
    for (const char* fault :
         {R"("type": "partition", "groups": [["e1"]])", R"("type": "pause", "target": "e1")"})
    {
        const auto run = RunChecked(StruckBy(fault));
        const auto& outcomes = run.summary.facts.outcomes.value();
        ASSERT_EQ(outcomes.reigns.size(), 2U) << fault;
        const auto struck = run.result.requests.front().start + 2s;
        EXPECT_GE(outcomes.reigns[0].time.end, struck - 100ms) << fault;
        EXPECT_LE(outcomes.reigns[0].time.end, struck + 1ms) << "its last message was on the way";
        // A follower stands at the earliest at its tenth tick of 100 ms after that message.
        EXPECT_GE(outcomes.leaderless, 900ms) << fault;
        EXPECT_EQ(outcomes.leaderless, outcomes.reigns[1].time.start - outcomes.reigns[0].time.end);
    }
}

TEST(Outcomes, OfARunWithoutFaultsHaveItsLeadersToo)
{
    const auto run = RunShipped("lan", {"workload.count=50"});
    const auto& outcomes = run.summary.facts.outcomes.value();
    ASSERT_EQ(outcomes.reigns.size(), 1U);
    EXPECT_EQ(outcomes.reigns[0].leader, "e1");
    EXPECT_EQ(outcomes.leaderChanges, 0U);
    EXPECT_EQ(outcomes.leaderless, 0s);
    EXPECT_TRUE(outcomes.all.windows.empty());
    EXPECT_EQ(outcomes.verdict, "") << "nobody judged it";
    EXPECT_EQ(
        RunFigures{.summary = SummaryJson(run.summary)}.Take(FigurePath("/outcomes/elections")), 1)
        << "a sweep can ask for it";
}

/// Two members near the API server, and a leader far away behind a link that loses a fifth.
TEST(Outcomes, OfALeadershipThatFlapsAreItsChanges)
{
    auto scenario = ReadScenarioText(R"({
        "topology": { "members": ["a1", "a2", "b"] }, "transport": "message",
        "default_link": { "rtt": "180ms", "jitter": "40ms", "loss": "20%" },
        "links": { "a1-a2": { "rtt": "1ms" }, "api-a1": { "rtt": "1ms" }, "api-a2": { "rtt": "1ms" } },
        "member": { "disk": "ssd", "cpu": "ideal", "version": "3.4" }, "leader": "b",
        "workload": { "rate": "5/s", "count": 12000, "warmup": 30 }
    })",
                                     "flapping.json",
                                     {});
    const auto run = RunChecked(scenario);
    scenario.transport = "tcp";
    const auto withPackets = RunChecked(scenario).summary.facts.outcomes.value().elections.size();
    const auto& outcomes = run.summary.facts.outcomes.value();
    // In 40 minutes, the leader is lost every 10 s or so: whenever a few heartbeats in a row are.
    // Two such counts of about 300 differ by chance with a standard deviation of 25.
    EXPECT_NEAR(
        static_cast<double>(outcomes.elections.size()), static_cast<double>(withPackets), 60);
    EXPECT_GT(outcomes.leaderChanges, 180U);
    EXPECT_GT(outcomes.leaderless, 120s);
    EXPECT_NE(Printed(report::RunDocument(run.summary)).find("\n  Leader "), std::string::npos)
        << Printed(report::RunDocument(run.summary));
}

/// A follower is cut off: of three connections of the client, one hangs.
TEST(Outcomes, OfOneConnectionThatHangsAreNoInterruption)
{
    const auto run = RunChecked(ReadScenarioText(R"({
        "default_link": { "rtt": "1ms" }, "leader": "e1", "member": { "disk": "ssd" },
        "workload": { "rate": "20/s", "count": 400 },
        "faults": [ { "at": "10s", "type": "partition", "groups": [["e2"]] } ]
    })",
                                                 "hanging.json",
                                                 {}));
    EXPECT_GT(run.summary.failed, 0U);
    const auto& outcomes = run.summary.facts.outcomes.value();
    EXPECT_TRUE(outcomes.all.windows.empty());
    EXPECT_TRUE(outcomes.writes.windows.empty());
    EXPECT_EQ(outcomes.leaderChanges, 0U);
}

/// Clients that ask again as soon as they are answered all wait since before the last answer.
TEST(Outcomes, OfALeadersDeathAreOneInterruptionHoweverClientsAsk)
{
    for (const char* concurrency : {"1", "4", "64"})
    {
        for (const char* seed : {"2", "3", "4"})
        {
            const auto run =
                RunShipped("lan",
                           {std::string("workload.concurrency=") + concurrency,
                            std::string("seed=") + seed,
                            "transport=message",
                            "workload.count=4000",
                            R"(faults=[{"at": "200ms", "type": "crash", "target": "leader"}])"});
            const auto& windows = run.summary.facts.outcomes.value().writes.windows;
            ASSERT_EQ(windows.size(), 1U) << concurrency << " clients, seed " << seed;
            // Followers stand 0.9 s after the last heartbeat at the earliest, which came up to 0.1 s before.
            EXPECT_GT(windows[0].Length(), 800ms);
        }
    }
}

/// A client that learns who leads from answers asks a far member once, in the warm-up.
TEST(Outcomes, OfTheFirstRequestThroughAFarMemberAreNoInterruption)
{
    for (const char* balancer : {"leader-aware-responses", "leader-aware"})
    {
        const auto run = RunShipped(
            "baseline", {std::string("client.balancer=") + balancer, "workload.count=20"});
        EXPECT_TRUE(run.summary.facts.outcomes.value().all.windows.empty()) << balancer;
    }
}

/// Reads through a member that is cut off end with their connection, after 10 s.
TEST(Outcomes, OfAHangingMemberAreInTheLatenciesWithTimeouts)
{
    const auto run = RunChecked(ReadScenarioText(R"({
        "default_link": { "rtt": "0.5ms" }, "leader": "e1", "transport": "message",
        "workload": { "put": 0, "linearizable_range": 1, "rate": "20/s", "count": 400 },
        "faults": [ { "at": "5s", "type": "partition", "groups": [["e3"]] } ]
    })",
                                                 "hanging.json",
                                                 {}));
    EXPECT_EQ(run.summary.failures.count("transport is closing"), 1U);
    const auto& whole = run.summary.latencyWithTimeouts.at("linearizable_range");
    EXPECT_EQ(whole.count, 400U);
    EXPECT_NEAR(whole.max, 10'000, 1);
    EXPECT_LT(run.summary.latency.at("linearizable_range").at(ALL_MEMBERS).max, 10);
}

/// TCP sends a lost packet again after 200 ms, and after 400 ms if it is lost again. Of some 10 000 packets on
/// which requests wait, about one is.
TEST(Outcomes, OfLostPacketsAreNoInterruptions)
{
    const auto run = RunChecked(ReadScenarioText(R"({
        "default_link": { "rtt": "0.2ms", "loss": "1%" }, "leader": "e1", "member": { "disk": "ssd" },
        "client": { "balancer": "pick-first" }, "workload": { "count": 2000 }
    })",
                                                 "lossy.json",
                                                 {}));
    EXPECT_GT(run.summary.latency.at("put").at(ALL_MEMBERS).max, 200) << "some were lost";
    EXPECT_LE(run.summary.facts.outcomes.value().all.windows.size(), 4U);
}

/// e3 hears from nobody for 30 s, and goes on answering serializable reads.
TEST(Outcomes, OfSerializableReadsAreTheirAge)
{
    const auto run = RunChecked(ReadScenarioText(R"({
        "default_link": { "rtt": "1ms" }, "leader": "e1", "member": { "disk": "ssd" },
        "workload": { "rate": "50/s", "arrivals": "even", "count": 2200, "put": 1, "serializable_range": 9, "keys": 5 },
        "faults": [ { "at": "10s", "type": "link-down", "link": "e1-e3", "for": "30s" },
                    { "at": "10s", "type": "link-down", "link": "e2-e3", "for": "30s" } ]
    })",
                                                 "stale.json",
                                                 {}));
    const auto& reads = run.summary.facts.outcomes.value().serializable;
    // From the first put after 10 s, which comes within a second or so, until e3 is connected again and
    // the election that it then causes is over. There are five puts a second; some wait for elections.
    EXPECT_GT(reads.at("e3").oldest, 29s);
    EXPECT_LT(reads.at("e3").oldest, 34s);
    EXPECT_NEAR(static_cast<double>(reads.at("e3").revisions), 30 * 5, 50);
    EXPECT_LT(reads.at("e2").oldest, 1s);
    EXPECT_EQ(reads.at(ALL_MEMBERS).oldest, reads.at("e3").oldest);
}

/// Runs with seeds 1 and 2 in which e2 crashes, or the leader e1 is cut off.
std::vector<Summary>
RunsWith(const std::string& name, const std::string& fault)
{
    std::vector<Summary> runs;
    for (const char* seed : {"seed=1", "seed=2"})
    {
        runs.push_back(RunChecked(ReadScenarioText(R"({
            "default_link": { "rtt": "1ms" }, "leader": "e1", "member": { "disk": "ssd" },
            "transport": "message", "workload": { "rate": "20/s", "count": 400 },
            "faults": [ { "at": "10s", )" + fault + "} ]}",
                                                   name + ".json",
                                                   {seed}))
                           .summary);
    }
    return runs;
}

TEST(Outcomes, OfOneSideThatFailsAreADifference)
{
    const auto all = study::ContendersOf(
        {{{}, RunsWith("calm", R"("type": "crash", "target": "e2")")},
         {{}, RunsWith("rough", R"("type": "partition", "groups": [["e1"]])")}});
    EXPECT_EQ(study::VerdictOf(all[0].runs, all[1].runs).kind, study::Verdict::WORSE);
}

TEST(Outcomes, CountAWriteThatARestartedMemberHasOnlyInItsWal)
{
    // The commit index of the last write is not synced, and the member stops before it is elected again.
    const auto scenario = ReadScenarioText(R"({"transport": "message", "leader": "m1",
        "topology": {"type": "stacked", "members": ["m1"]}, "client": {"timeout": "3s"},
        "workload": {"count": 20, "rate": "10/s"},
        "faults": [{"type": "crash", "at": "1.05s", "target": "m1", "for": "200ms"},
                   {"type": "crash", "at": "1.31s", "target": "m1"}]})",
                                           "one.json");
    const auto outcomes = RunChecked(scenario).summary.facts.outcomes.value();
    EXPECT_GE(outcomes.acknowledged, 10U);
    EXPECT_EQ(outcomes.lost, 0U);
}

TEST(Outcomes, SurviveTheWayThroughAFile)
{
    const auto summary = RunChecked(StruckBy(LEADER_CRASH)).summary;
    EXPECT_EQ(ParseSummary(SummaryText(summary), "x"), summary);
}

// `run` goes on until the faults have settled, and the swarm does not.
TEST(Swarm, AWorldOfTheSwarmIsTheBeginningOfARunOfItsScenario)
{
    const auto scenario = study::RandomScenario(3);
    const auto run = RunChecked(scenario).summary.facts;
    auto world = study::RunRandomWorld(scenario).coverage;
    ASSERT_FALSE(run.faults.empty());
    for (const auto& fault : run.faults)
    {
        const auto type = [](const LoggedFault& each) { return each.record.type; };
        EXPECT_EQ(world["fault: " + type(fault)],
                  std::ranges::count(run.faults, type(fault), type));
    }
    EXPECT_GT(run.outcomes.value().acknowledged, world.at("writes acknowledged"));
}

} // namespace

} // namespace etcdlab
