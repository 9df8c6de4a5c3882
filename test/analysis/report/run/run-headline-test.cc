// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-headline.h"
#include "test/analysis/report/run/made-run.h"

#include <gtest/gtest.h>

namespace etcdlab::report
{

namespace
{

using namespace std::chrono_literals;

Headline
HeadlineOfMade(const MadeRun& run)
{
    return RunHeadline(MakeSummary(run), run.requests);
}

TEST(RunHeadline, OfACalmRunIsWhatAWriteTook)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun([](int i) { return 10 + 10 * (i % 3); }, 99)).Text(),
              "Mean write latency was 20 ms.\n");
}

TEST(RunHeadline, TellsReadsFromWrites)
{
    MadeRun run([](int i) { return i == 0 ? 9 : 2; }, 2);
    run.requests[0].operation = "update";
    run.requests[1].operation = "list";
    EXPECT_EQ(HeadlineOfMade(run).sentence, "Mean latency was 9 ms for writes and 2 ms for reads.");
    run.requests[0].operation = "Range-get";
    EXPECT_EQ(HeadlineOfMade(run).sentence, "Mean read latency was 5.5 ms.");
}

TEST(RunHeadline, NamesTheFaultsInEffectWhenAnOutageBegan)
{
    MadeRun run;
    run.Strike({"pause", "e3", 1s, 2s})
        .Strike({"graceful-stop", "e2", 2s, 3s})
        .Strike({"crash", "e1", 5s, {}});
    run.Fail(50, 66, 2s).facts.outcomes->acknowledged = 84;
    run.facts.timelines.emplace().commit = {{{5s, 6600ms}, OutageReason::ELECTION}};
    EXPECT_EQ(HeadlineOfMade(run).Text(),
              "The leader crashed, and the cluster could not commit writes for 1.6 s.\n"
              "e3 was paused and e2 was stopped as well.\n");
    run.facts.outcomes->lost = 3;
    EXPECT_EQ(HeadlineOfMade(run).sentence,
              "3 faults were injected, and 3 acknowledged writes were lost.");
}

TEST(RunHeadline, GivesTheStartOfAnOutageThatNeverEndedOnTheClockOfTheLoad)
{
    auto run = MadeRun().Strike({"site-loss", "a", 5s, {}}, {"e1", "e2"});
    run.facts.loadBegin = 2s;
    auto& timelines = run.facts.timelines.emplace();
    timelines.quorum = timelines.commit = {{.time = {5s, 10s}, .downAtEnd = true}};
    EXPECT_EQ(HeadlineOfMade(run).sentence,
              "a lost power, and the cluster had no quorum from 3 s on.");
    timelines.quorum.insert(timelines.quorum.begin(), {{{2s, 2500ms}}, {{3s, 4s}}});
    EXPECT_EQ(
        HeadlineOfMade(run).sentence,
        "a lost power, and the cluster had no quorum twice, for 1.5 s in total (longest 1 s), and "
        "again from 3 s on.");
}

TEST(RunHeadline, OfInferredTimelinesHasTheGapsBetweenSuccesses)
{
    // From 1 to 6 s, and from 9.5 s to the end of the last request.
    const auto headline = HeadlineOfMade(
        MadeRun().Strike({"crash", "e1", 1s, {}}).Fail(10, 60, 1s).Fail(95, 100, 1s));
    EXPECT_EQ(headline.sentence,
              "The leader crashed, and the cluster could not commit writes for 5 s, and again from "
              "9.5 s on.");
}

TEST(RunHeadline, CountsFailures)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Fail(5, 6, 1ms)).sentence, "1 of 100 writes failed.");
    EXPECT_EQ(HeadlineOfMade(MadeRun().Fail(0, 100, 1s)).sentence, "All 100 writes failed.");
}

TEST(RunHeadline, TellsOfNoFaultThatDidNotHappen)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"crash", "", 5s, {}})).sentence,
              "Mean write latency was 4 ms.");
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"add-member", "e4", 5s, 6s, "unhealthy"})).sentence,
              "etcd refused add-member of e4.");
}

TEST(RunHeadline, OfReleasesIsWhatBecameOfThem)
{
    auto run = MakeSummary(MadeRun());
    auto& cluster = run.kubernetes.emplace();
    auto& release = cluster.releases.emplace_back();
    release.release = "prometheus";
    release.phases = {{.name = "hook-pre-install"}};
    cluster.wall = 122400ms;
    EXPECT_EQ(RunHeadline(run, {}).sentence, "The install took 122 s.");
    release.error = "timed out";
    EXPECT_EQ(RunHeadline(run, {}).sentence, "The install of prometheus failed.");
}

TEST(RunHeadline, KeepsTheSpellingOfAComponentThatLostItsLease)
{
    auto run = MakeSummary(MadeRun());
    auto& lost = run.kubernetes.emplace().lostLocks.emplace_back();
    lost.component = "kube-scheduler";
    lost.end = lost.start + 27s;
    lost.regained = true;
    EXPECT_EQ(RunHeadline(run, {}).sentence,
              "kube-scheduler lost its leader-election lease, so no pod was scheduled for 27 s.");
}

TEST(FaultWords, OfANewTypeAreItsName)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"flood", "e2", 5s, {}})).sentence,
              "e2 was affected by flood, and there was no outage.");
}

TEST(SpokenTime, HasTheDigitsThatOneSays)
{
    EXPECT_EQ(SpokenTime(432us), "0.43 ms");
    EXPECT_EQ(SpokenTime(450'030us), "450 ms");
    EXPECT_EQ(SpokenTime(999'700us), "1 s");
    EXPECT_EQ(SpokenTime(1602ms), "1.6 s");
}

} // namespace

} // namespace etcdlab::report
