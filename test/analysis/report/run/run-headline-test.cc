// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/outage-words.h"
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
              "Mean write latency was 20 ms.\nAll 99 writes succeeded. Mean write latency ranged "
              "from 10 ms through e1 (the leader) to 30 ms through e3.\n");
}

TEST(RunHeadline, OfASingleRequestIsInTheSingular)
{
    const auto why = HeadlineOfMade(MadeRun([](int) { return 4; }, 1)).why;
    EXPECT_TRUE(why.starts_with("The only write succeeded. ")) << why;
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

TEST(RunHeadline, NamesTheFaultThatAnOutageBeganWith)
{
    MadeRun run;
    run.Strike({"pause", "e3", 1s, 2s}).Strike({"crash", "e1", 5s, {}}).Fail(50, 66, 2s);
    run.facts.outcomes->acknowledged = 84;
    EXPECT_EQ(HeadlineOfMade(run).Text(),
              "The leader crashed, and writes were unavailable for 1.6 s.\ne3 was paused as well. "
              "16 of 100 writes failed, "
              "each after 2 s. The mean latency of successful writes was 4 ms. No acknowledged "
              "write was lost.\n");
    EXPECT_EQ(BriefRunHeadline(MakeSummary(run), run.requests).Text(),
              "The leader crashed, and writes were unavailable for 1.6 s.\ne3 was paused as well. "
              "16 of 100 writes failed, each after 2 s.\n");
    run.facts.outcomes->lost = 3;
    EXPECT_EQ(HeadlineOfMade(run).sentence,
              "e3 was paused, the leader crashed, and 3 acknowledged writes were lost.");
}

TEST(RunHeadline, ListsTheOtherFaultsInOneSentence)
{
    MadeRun run;
    run.Strike({"pause", "e3", 1s, 2s}).Strike({"graceful-stop", "e2", 2s, 3s});
    run.Strike({"crash", "e1", 5s, {}}).Fail(50, 66, 2s);
    EXPECT_EQ(BriefRunHeadline(MakeSummary(run), run.requests).why,
              "e3 was paused and e2 was stopped as well. 16 of 100 writes failed, each after 2 s.");
}

TEST(RunHeadline, GivesNoLengthToAnOutageThatNeverEnded)
{
    EXPECT_EQ(HeadlineOfMade(
                  MadeRun().Strike({"site-loss", "fra", 5s, {}}, {"e1", "e2"}).Fail(50, 100, 7s))
                  .sentence,
              "fra lost power, and writes were unavailable for the rest of the run.");
}

TEST(RunHeadline, NamesALostQuorum)
{
    const auto namesIt = [](MadeRun run) {
        run.Fail(50, 80, 2s).facts.outcomes->failover = Window{5s, 8s};
        return HeadlineOfMade(run).why.find("for a quorum") != std::string::npos;
    };
    auto run = MadeRun().Strike({"crash", "e2", 1s, {}});
    EXPECT_FALSE(namesIt(run));
    EXPECT_TRUE(namesIt(MadeRun(run).Strike({"crash", "e1", 5s, 7s})));
    EXPECT_FALSE(namesIt(MadeRun(run).Strike({"crash", "e1", 5s, 5100ms})));
    EXPECT_FALSE(namesIt(run.Strike({"restart", "e2", 2s, 2s}).Strike({"crash", "e1", 5s, {}})));
}

TEST(RunHeadline, DoesNotHideEarlierOutagesBehindAShortOneAtTheEnd)
{
    const auto sentence =
        HeadlineOfMade(MadeRun().Strike({"crash", "e1", 1s, {}}).Fail(10, 60, 1s).Fail(95, 100, 1s))
            .sentence;
    // From 1 to 6 s, and from 9.5 s to the end of the last request at 10.9 s.
    EXPECT_EQ(sentence,
              "The leader crashed, and writes were unavailable twice, for 6.4 s in total (longest "
              "outage 5 s), the last time until the run ended.");
}

TEST(RunHeadline, CountsFailures)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Fail(5, 6, 1ms)).sentence, "1 of 100 writes failed.");
    EXPECT_EQ(HeadlineOfMade(MadeRun().Fail(0, 100, 1s)).sentence, "All 100 writes failed.");
}

TEST(RunHeadline, SaysWhatAFaultDidToLatency)
{
    const FaultRecord slow{"slow-disk", "e2", 5s, {}};
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike(slow)).sentence,
              "e2 had a slow disk, and writes continued.");
    EXPECT_EQ(HeadlineOfMade(MadeRun([](int i) { return i < 50 ? 4 : 30; }).Strike(slow)).sentence,
              "e2 had a slow disk, and mean write latency rose from 4 ms to 30 ms.");
    EXPECT_EQ(HeadlineOfMade(MadeRun([](int i) { return i == 60 ? 90 : 4; }).Strike(slow)).sentence,
              "e2 had a slow disk, and write latency peaked at 90 ms.");
}

TEST(RunHeadline, SaysThatAQueueGrows)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun([](int i) { return 5 + 5 * i; })).sentence,
              "The cluster was overloaded: write latency kept growing, up to 500 ms.");
}

TEST(RunHeadline, TakesNoClientThatFinishesLastForAQueue)
{
    MadeRun run([](int i) { return i < 34 ? 10 : i < 67 ? 20 : 40; });
    for (auto& request : run.requests)
    {
        request.client = "api" + std::to_string((request.end - request.start) / 10ms);
    }
    // (34 x 10 + 33 x 20 + 33 x 40) / 100
    EXPECT_EQ(HeadlineOfMade(run).sentence, "Mean write latency was 23 ms.");
}

TEST(RunHeadline, TellsOfNoFaultThatDidNotHappen)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"crash", "", 5s, {}})).sentence,
              "Mean write latency was 4 ms.");
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"add-member", "e4", 5s, 6s, "unhealthy"})).sentence,
              "etcd refused add-member of e4, and writes continued.");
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

TEST(RunHeadline, SaysHowLongFailuresWentOnAfterTheOutage)
{
    // Ten puts a second for 40 s. None succeeds from 1 to 3 s, and then every second one fails.
    const auto failingUntil = [](int last) {
        auto run = MadeRun([](int) { return 4; }, 400).Fail(10, 30, 1s);
        for (int i = 32; i <= last; i += 2)
        {
            run.Fail(i, i + 1, 1ms);
        }
        return run;
    };
    const auto says = [](const MadeRun& run) {
        return LaterFailuresSentence(MakeSummary(run), run.requests);
    };
    const std::string half = "After the outage, 50 % of the requests failed ";
    EXPECT_TRUE(HeadlineOfMade(failingUntil(130)).why.starts_with(half + "for another 10 s."));
    EXPECT_EQ(says(failingUntil(130).Fail(300, 301, 1ms)), half + "for another 10 s.");
    EXPECT_EQ(says(failingUntil(398)), half + "until the load ended.");
    EXPECT_EQ(says(failingUntil(398).Strike({"crash", "e2", 20s, {}})),
              half + "at least until the next fault.");
    EXPECT_EQ(says(failingUntil(46)), "") << "for less time than the outage";
}

TEST(RunHeadline, GivesTheTotalOfAnApiServerWithSeveralOutages)
{
    MadeRun run;
    run.facts.outcomes->apiServers = {{"fra", {0, 0, Outage{{1s, 8s}}, 10s}},
                                      {"lon", {0, 0, Outage{{1s, 3s}}, 2s}}};
    EXPECT_TRUE(
        HeadlineOfMade(run).why.starts_with("Another API server was unavailable for 2 s. The API "
                                            "server fra had several outages, 10 s in total."))
        << HeadlineOfMade(run).why;
}

TEST(FaultWords, OfANewTypeAreItsName)
{
    EXPECT_EQ(HeadlineOfMade(MadeRun().Strike({"flood", "e2", 5s, {}})).sentence,
              "e2 was affected by flood, and writes continued.");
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
