// SPDX-License-Identifier: GPL-2.0-only
// The timelines, the clients' view and the findings of runs whose right result follows from their faults.
#include "analysis/report/run/finding-words.h"
#include "analysis/results/phases.h"
#include "analysis/study/compare/comparison.h"
#include "model/fault/fault-type.h"
#include "test/system/cases.h"

#include <gtest/gtest.h>

#include <fmt/ranges.h>

namespace etcdlab::report
{
namespace
{

using namespace std::chrono_literals;
using Names = std::vector<std::string>;

/// A scenario of `cases/faults`. All have three members, of which the first one leads.
Summary
RunFaults(const std::string& name, Names settings, const Names& faults = {})
{
    if (!faults.empty())
    {
        settings.push_back(fmt::format("faults=[{}]", fmt::join(faults, ",")));
    }
    return RunShipped(CASES + "faults/" + name + ".yaml", settings).summary;
}

/// @param seconds how long it lasts; 0: to the end
std::string
FaultOn(const std::string& type, const std::string& target, int at, int seconds = 0)
{
    return fmt::format(R"({{"type": "{}", "target": "{}", "at": "{}s"{}}})",
                       type,
                       target,
                       at,
                       seconds > 0 ? fmt::format(R"(, "for": "{}s")", seconds) : "");
}

std::optional<RunFinding>
FindingOf(const Summary& run, FindingKind kind, bool isOfKubelets = false)
{
    for (const auto& finding : FindingsOf(run))
    {
        if (finding.kind == kind && finding.isOfKubelets == isOfKubelets)
        {
            return finding;
        }
    }
    return std::nullopt;
}

/// In seconds since the start of the load.
double
OnLoadClock(const Summary& run, Duration time)
{
    return ToSeconds(time - run.facts.loadBegin.value());
}

double
NoCommitSeconds(const Summary& run)
{
    return ToSeconds(TotalLength(WindowsOf(run.facts.timelines.value().commit)));
}

const Names LOADS[] = {{"workload.rate=1/s"},
                       {"workload.rate=100/s"},
                       {"workload.concurrency=4", "workload.think_time=20ms"}};

TEST(Findings, BeginWithALostQuorum)
{
    const auto run = RunFaults("stacked",
                               {"workload.rate=30/s", "workload.duration=75s"},
                               {FaultOn("crash", "a1", 5, 30), FaultOn("crash", "b1", 10, 20)});
    const auto first = FindingsOf(run).at(0);
    EXPECT_EQ(first.kind, FindingKind::NO_QUORUM);
    ASSERT_EQ(first.times.size(), 1U);
    EXPECT_EQ(OnLoadClock(run, first.times[0].start), 10);
    EXPECT_EQ(first.times[0].Length(), 20s);
    EXPECT_EQ(first.faults, run.facts.faults);
    EXPECT_EQ(run.facts.timelines->quorum.at(0).cause, 1U);
    EXPECT_EQ(run.facts.timelines->toleratedFailures, 1U);
}

TEST(Findings, OfALostSiteAreOneElectionUnderEveryLoad)
{
    for (auto load : LOADS)
    {
        load.emplace_back("workload.duration=15s");
        const auto run = RunFaults("stacked", load, {FaultOn("site-loss", "a", 10)});
        // A closed loop has no load to move, so that of a1 stays bad.
        EXPECT_EQ(FindingsOf(run).at(run.facts.offeredPerSecond ? 0 : 1).kind,
                  FindingKind::NO_COMMIT)
            << load[0];
        // The followers time out after 1 to 2 s, counted from the last heartbeat.
        EXPECT_NEAR(NoCommitSeconds(run), 1.45, 0.55) << load[0];
        EXPECT_TRUE(run.facts.timelines->quorum.empty());
        EXPECT_EQ(FindingOf(run, FindingKind::API_SERVER_DOWN).value().subjects, Names{"a1"});
        EXPECT_TRUE(FindingOf(run, FindingKind::NO_TOLERANCE));
    }
}

TEST(Timelines, OfAPausedLeaderDoNotDependOnTheLoad)
{
    for (auto load : LOADS)
    {
        load.emplace_back("workload.duration=45s");
        const auto stacked = RunFaults("stacked", load, {FaultOn("pause", "a1", 10, 30)});
        const auto cutOff = FindingOf(stacked, FindingKind::CUT_OFF).value();
        EXPECT_EQ(cutOff.subjects, Names{"a1"}) << load[0];
        EXPECT_GE(TotalLength(cutOff.times), 30s) << load[0];
        EXPECT_LT(TotalLength(cutOff.times), 31s)
            << "it redials and follows before an election timeout";

        // Round robin keeps sending a third of the requests to the paused member.
        const auto external = RunFaults("external", load, {FaultOn("pause", "a1", 10, 30)});
        EXPECT_EQ(FindingOf(external, FindingKind::PARTLY_CUT_OFF).value().subjects,
                  (Names{"pa", "pb", "pc"}));
        const auto partly = external.facts.timelines->apiServers.at("pb").at(1);
        EXPECT_NEAR(partly.share, 2.0 / 3, 0.001) << load[0];
        EXPECT_NEAR(OnLoadClock(external, partly.time.end), 40.5, 0.5) << load[0];
    }
}

TEST(ClientView, OfAPausedLeaderIsTheSameForStackedAndExternalEtcd)
{
    for (const auto* layout : {"stacked", "external"})
    {
        const auto run =
            RunFaults(layout,
                      {"workload.rate=33/s", "workload.duration=60s", "workload.tied=true"},
                      {FaultOn("pause", "a1", 10, 30)});
        // A third of the requests for 30 s, and the others during an election of 0.9 to 2 s.
        const auto& clients = run.facts.clients.value();
        EXPECT_NEAR(ToSeconds(clients.badTime), 11, 0.4) << layout;
        EXPECT_NEAR(static_cast<double>(clients.bad) / (60 * 99), 11.0 / 60, 0.4 / 60) << layout;
        double area = 0;
        for (const auto& [time, share] : clients.periods)
        {
            area += share * ToSeconds(time.Length());
        }
        EXPECT_NEAR(area, ToSeconds(clients.badTime), 0.001) << layout;
        EXPECT_EQ(
            OnLoadClock(run, std::ranges::max(clients.periods, {}, &BadPeriod::share).time.start),
            10);
    }
}

TEST(Timelines, CountAMemberFromWhenItHasCaughtUp)
{
    const auto run =
        RunFaults("stacked",
                  {"workload.rate=10/s",
                   "workload.duration=25s",
                   "workload.value_size=10kB",
                   "default_link.rate=8Mbps"},
                  {R"({"type": "partition", "groups": [["c1"]], "at": "1s", "for": "15s"})"});
    // c1 has missed 15 s * 20 writes/s * 10 kB, which take 3 s on its link.
    EXPECT_GT(OnLoadClock(run, run.facts.timelines->apiServers.at("c1").back().time.end), 16 + 3);
}

TEST(Timelines, CountNoCommitsWhileTheOnlyFollowerCatchesUp)
{
    const auto run = RunFaults("stacked",
                               {"workload.rate=10/s",
                                "workload.duration=25s",
                                "workload.value_size=10kB",
                                "default_interfaces=false",
                                "default_link.rate=8Mbps"},
                               {FaultOn("crash", "c1", 1, 15), FaultOn("crash", "b1", 16)});
    EXPECT_GT(NoCommitSeconds(run), 3) << "as above";
}

TEST(Timelines, OfASlowLeaderCountFromWhenItFellSilent)
{
    const std::string slow =
        R"({"type": "slow-disk", "target": "a1", "latency": "5s", "at": "1200ms"})";
    for (const auto& faults : {Names{slow}, Names{slow, FaultOn("crash", "a1", 2)}})
    {
        const auto run = RunFaults("stacked", {"workload.duration=10s"}, faults);
        // It blocks on the next write, and the followers time out 0.9 to 2 s later.
        const auto silent = run.facts.timelines->commit.at(0).time;
        EXPECT_NEAR(OnLoadClock(run, silent.start), 1.25, 0.05);
        EXPECT_NEAR(ToSeconds(silent.Length()), 1.45, 0.55);
        for (const auto& [name, timeline] : run.facts.timelines->apiServers)
        {
            EXPECT_EQ(timeline.at(0).time.start, silent.start) << name;
        }
    }
}

TEST(Phases, AreDegradedOnlyUntilAFaultWithoutADurationIsOver)
{
    const auto degraded = [](const Names& faults) {
        const auto run = RunFaults("stacked", {"workload.duration=10s"}, faults);
        const auto* writes = PhaseLatency(run, DEGRADED_PHASE, PHASE_WRITES);
        return writes == nullptr ? 0 : writes->count;
    };
    EXPECT_EQ(degraded({FaultOn("crash", "c1", 1), FaultOn("restart", "c1", 3)}), 40U)
        << "2 s * 10/s from a1 and b1";
    EXPECT_LE(degraded({FaultOn("defrag", "c1", 1)}), 1U)
        << "so small a database takes a millisecond";
}

TEST(Timelines, OfAOneWayPartitionCountUntilALeaderCanCommit)
{
    const auto run = RunFaults(
        "stacked",
        {"workload.rate=60/s", "workload.duration=40s"},
        {R"({"type": "partition", "groups": [["b1", "c1"]], "one_way": true, "at": "10s", "for": "20s"})"});
    // a1 gets no acknowledgements, so TCP holds its heartbeats back after 0.2 s. A follower times out 0.9 to 1.9 s later.
    EXPECT_EQ(OnLoadClock(run, run.facts.timelines->commit.at(0).time.start), 10);
    EXPECT_NEAR(NoCommitSeconds(run), 1.6, 0.5);
    EXPECT_TRUE(run.facts.timelines->quorum.empty());
}

TEST(Timelines, DoNotDependOnTheNameOfAFault)
{
    static const bool registered =
        AddProcessFault("freeze", "a user's own pause", TraitsOf("freeze"), &FaultSite::Pause);
    ASSERT_TRUE(registered);
    const auto under = [](const std::string& type) {
        return RunFaults("stacked", {"workload.duration=10s"}, {FaultOn(type, "a1", 1, 5)}).facts;
    };
    const auto own = under("freeze");
    const auto builtIn = under("pause");
    EXPECT_EQ(own.timelines, builtIn.timelines);
    EXPECT_EQ(own.clients, builtIn.clients);
    EXPECT_EQ(own.outcomes->apiServers, builtIn.outcomes->apiServers);
}

TEST(ClientView, CountsRequestsThatWaitedWhileNoMemberRan)
{
    const auto run = RunFaults("stacked",
                               {"workload.rate=60/s", "workload.duration=60s"},
                               {FaultOn("crash", "a1", 10, 30),
                                FaultOn("crash", "b1", 10, 30),
                                FaultOn("crash", "c1", 10, 30)});
    const auto& clients = run.facts.clients.value();
    EXPECT_GT(clients.bad, (run.ok + run.failed) / 2);
    EXPECT_NEAR(ToSeconds(clients.badTime), static_cast<double>(clients.bad) / 180, 0.001);
    EXPECT_EQ(clients.badWhileHealthy, 0U);
}

TEST(ClientView, IsTheOnlyOneThatShowsASlowDisk)
{
    const auto run = RunFaults(
        "stacked",
        {"workload.rate=20/s", "workload.duration=60s"},
        {R"({"type": "slow-disk", "target": "a1", "latency": "400ms", "at": "10s", "for": "30s"})"});
    EXPECT_EQ(FindingsOf(run).at(0).kind, FindingKind::BAD_SECONDS);
    EXPECT_TRUE(FindingOf(run, FindingKind::NO_OUTAGE));
    EXPECT_GT(PhaseLatency(run, DEGRADED_PHASE, PHASE_WRITES)->mean, 400);
    EXPECT_LT(PhaseLatency(run, HEALTHY_PHASE, PHASE_WRITES)->mean, 10);
}

TEST(ClientView, NamesADeadlineThatHealthyRequestsMiss)
{
    const auto within = [](const std::string& deadline) {
        return RunFaults(
            "far", {"workload.duration=5s", "deadline=" + deadline}, {FaultOn("crash", "a1", 2)});
    };
    EXPECT_TRUE(FindingOf(within("50ms"), FindingKind::TIGHT_DEADLINE)) << "c1 needs 65 + 25 ms";
    EXPECT_FALSE(FindingOf(within("100ms"), FindingKind::TIGHT_DEADLINE));
}

TEST(DefaultLoad, UnderFaultsIsAnOpenLoopUnlessTheUserChoseOne)
{
    const auto offered = [](const std::string& setting) {
        return RunFaults("stacked", {"workload.duration=2s", setting}, {FaultOn("crash", "c1", 1)})
            .facts.offeredPerSecond;
    };
    EXPECT_EQ(offered("seed=1"), 30);
    EXPECT_FALSE(offered("workload.concurrency=1"));
}

TEST(Findings, NameARefusedReplacement)
{
    const auto run = RunFaults("refused", {"workload.rate=60/s", "workload.duration=40s"});
    const auto first = FindingsOf(run).at(0);
    EXPECT_EQ(first.kind, FindingKind::REFUSED);
    EXPECT_EQ(first.operation, "add-member");
    EXPECT_TRUE(FindingOf(run, FindingKind::NO_TOLERANCE));
}

TEST(Findings, CallAnApiServerThatUsesALearnerCutOff)
{
    const auto first = FindingsOf(RunFaults("learner-endpoint", {"workload.duration=20s"})).at(0);
    EXPECT_EQ(first.kind, FindingKind::CUT_OFF);
    EXPECT_TRUE(first.downAtEnd);
}

TEST(Findings, BeginWithTwoClustersThatCommit)
{
    const auto findings = FindingsOf(RunFaults("two-clusters", {"workload.duration=30s"}));
    const auto split = std::ranges::find(findings, FindingKind::TWO_CLUSTERS, &RunFinding::kind);
    ASSERT_NE(split, findings.end());
    EXPECT_NEAR(ToSeconds(TotalLength(split->times)), 15, 1)
        << "from 10 s until the partition heals";
    EXPECT_TRUE(split == findings.begin() || findings[0].kind == FindingKind::LOST_WRITES);
}

TEST(Findings, DoNotSplitAnAlarmAtAnotherFault)
{
    const auto run = RunFaults("external",
                               {"workload.duration=20s", "member.quota_backend_bytes=200kB"},
                               {FaultOn("pause", "c1", 15, 2)});
    const auto first = FindingsOf(run).at(0);
    EXPECT_EQ(first.kind, FindingKind::NO_SPACE);
    EXPECT_EQ(first.times.size(), 1U);
    EXPECT_FALSE(FindingOf(run, FindingKind::CUT_OFF));
}

TEST(Timelines, TellNoToleranceOfTwoClusters)
{
    const auto run = RunFaults("stacked",
                               {"workload.duration=10s"},
                               {R"({"type": "partition", "groups": [["c1"]], "at": "1s"})",
                                FaultOn("force-new-cluster", "c1", 5)});
    EXPECT_TRUE(FindingOf(run, FindingKind::TWO_CLUSTERS).value().downAtEnd);
    EXPECT_FALSE(run.facts.timelines->toleratedFailures);
}

TEST(Timelines, AreNoOutageOfReadsThatNeedNoLeader)
{
    for (const std::string kind : {"serializable", "linearizable"})
    {
        const auto outcomes =
            RunFaults("stacked",
                      {"workload.duration=10s", "workload." + kind + "_range=1"},
                      {FaultOn("crash", "a1", 1, 5), FaultOn("crash", "b1", 1, 5)})
                .facts.outcomes.value();
        EXPECT_GE(outcomes.writes.Total(), 5s);
        EXPECT_EQ(outcomes.all.windows.empty(), kind == "serializable");
    }
}

TEST(Findings, CountWhatKubeletsExperienced)
{
    const auto run = RunFaults("kube",
                               {"kubernetes.leader_election.holder=c1", "kubernetes.duration=100s"},
                               {FaultOn("crash", "b1", 10, 60)});
    const auto kubelets = FindingOf(run, FindingKind::PARTLY_CUT_OFF, true).value();
    EXPECT_GE(OnLoadClock(run, kubelets.times.back().end), 70) << "they stay connected to b1";
    EXPECT_TRUE(FindingOf(run, FindingKind::NOT_READY));
    EXPECT_GT(run.facts.clients.value().bad, 0U);
}

TEST(Findings, OfKubernetesDoNotBlameALaterFault)
{
    const auto run = RunFaults("kube",
                               {"kubernetes.duration=50s"},
                               {FaultOn("site-loss", "a", 5), FaultOn("defrag", "b1", 45)});
    EXPECT_EQ(FindingOf(run, FindingKind::LOST_LEASE).value().faults,
              std::vector{run.facts.faults[0]});
}

TEST(Findings, OfADeadClusterWinNothingByEvictingNoPods)
{
    const auto side = [](const std::string& name) {
        return study::Side{
            std::nullopt,
            {RunFaults(name, {"kubernetes.duration=8m"}, {FaultOn("site-loss", "a", 10)})}};
    };
    const std::vector sides = {side("quorum-lost-no-evictions"), side("kube")};
    EXPECT_EQ(FindingsOf(sides[0].seeds[0]).at(0).kind, FindingKind::NO_QUORUM);
    EXPECT_FALSE(sides[1].seeds[0].kubernetes->availability->history.evictions.empty());
    EXPECT_EQ(study::Unbeaten(study::ContendersOf(sides)), std::vector<std::size_t>{1});
}

TEST(Findings, ExplainThatNoPodWasEvictedByItsToleration)
{
    const auto run =
        RunFaults("kube-far",
                  {"kubernetes.duration=2m"},
                  {R"({"type": "partition", "groups": [["a"]], "at": "10s", "for": "90s"})"});
    const auto clause = FindingClause(FindingOf(run, FindingKind::EVICTIONS).value(), run, {});
    EXPECT_TRUE(clause.ends_with("toleration of 300 s")) << clause;
}

} // namespace
} // namespace etcdlab::report
