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
              "A write took 20 ms on average.\nAll 99 writes were answered. Through e1 (the "
              "leader) a write took 10 ms, through e3 30 ms.\n");
}

TEST(RunHeadline, OfASingleRequestIsInTheSingular)
{
    const auto why = HeadlineOfMade(MadeRun([](int) { return 4; }, 1)).why;
    EXPECT_TRUE(why.starts_with("The one write was answered. ")) << why;
}

TEST(RunHeadline, TellsReadsFromWrites)
{
    MadeRun run([](int i) { return i == 0 ? 9 : 2; }, 2);
    run.requests[0].operation = "update";
    run.requests[1].operation = "list";
    EXPECT_EQ(HeadlineOfMade(run).sentence, "A write took 9 ms on average, a read 2 ms.");
    run.requests[0].operation = "Range-get";
    EXPECT_EQ(HeadlineOfMade(run).sentence, "A read took 5.5 ms on average.");
}

TEST(RunHeadline, NamesTheFaultThatAnOutageBeganWith)
{
    MadeRun run;
    run.Strike({"pause", "e3", 1s, 2s}).Strike({"crash", "e1", 5s, {}}).Fail(50, 66, 2s);
    run.facts.outcomes->acknowledged = 84;
    EXPECT_EQ(HeadlineOfMade(run).Text(),
              "The leader died, and writes stopped for 1.6 s.\n16 of 100 writes failed, after 2 s "
              "each. An answered write took 4 ms on average. No answered write was lost.\n");
    run.facts.outcomes->lost = 3;
    EXPECT_EQ(HeadlineOfMade(run).sentence,
              "e3 hung, the leader died, and 3 answered writes were lost.");
}

TEST(RunHeadline, GivesNoLengthToAnOutageThatNeverEnded)
{
    EXPECT_EQ(HeadlineOfMade(
                  MadeRun().Strike({"site-loss", "fra", 5s, {}}, {"e1", "e2"}).Fail(50, 100, 7s))
                  .sentence,
              "fra lost its power, and writes stopped for the rest of the run.");
}

TEST(RunHeadline, CountsFailures)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Fail(5, 6, 1ms)).sentence, "1 of 100 writes failed.");
    EXPECT_EQ(HeadlineOfMade(MadeRun().Fail(0, 100, 1s)).sentence,
              "None of 100 writes was answered.");
}

TEST(RunHeadline, SaysWhatAFaultDidToLatency)
{
    const FaultRecord slow{"slow-disk", "e2", 5s, {}};
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike(slow)).sentence,
              "e2 had a slow disk, and writes went on.");
    EXPECT_EQ(HeadlineOfMade(MadeRun([](int i) { return i < 50 ? 4 : 30; }).Strike(slow)).sentence,
              "e2 had a slow disk, and writes then took 30 ms instead of 4 ms.");
    EXPECT_EQ(HeadlineOfMade(MadeRun([](int i) { return i == 60 ? 90 : 4; }).Strike(slow)).sentence,
              "e2 had a slow disk, and writes took up to 90 ms.");
}

TEST(RunHeadline, SaysThatAQueueGrows)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun([](int i) { return 5 + 5 * i; })).sentence,
              "The cluster did not keep up: writes took ever longer, up to 500 ms.");
}

TEST(RunHeadline, TakesNoClientThatFinishesLastForAQueue)
{
    MadeRun run([](int i) { return i < 34 ? 10 : i < 67 ? 20 : 40; });
    for (auto& request : run.requests)
    {
        request.client = "api" + std::to_string((request.end - request.start) / 10ms);
    }
    // (34 x 10 + 33 x 20 + 33 x 40) / 100
    EXPECT_EQ(HeadlineOfMade(run).sentence, "A write took 23 ms on average.");
}

TEST(RunHeadline, TellsOfNoFaultThatDidNotHappen)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"crash", "", 5s, {}})).sentence,
              "A write took 4 ms on average.");
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"add-member", "e4", 5s, 6s, "unhealthy"})).sentence,
              "etcd refused add-member of e4, and writes went on.");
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

TEST(FaultWords, OfANewTypeAreItsName)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"flood", "e2", 5s, {}})).sentence,
              "e2 was struck by flood, and writes went on.");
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
