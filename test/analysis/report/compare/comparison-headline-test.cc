// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-headline.h"
#include "analysis/report/compare/comparison-report.h"
#include "helper/scenario/read-scenario.h"
#include "test/analysis/report/run/made-run.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

/// @param means of each seed, in ms
Side
SideTaking(const std::string& name,
           const std::vector<int>& means,
           const std::vector<std::string>& settings = {})
{
    Side side{ReadScenarioText(R"({"default_link": {"rtt": "1ms"}})", name, settings), {}};
    for (const int ms : means)
    {
        side.seeds.push_back(
            MadeRun([ms](int) { return ms; }).Reported(name, side.seeds.size() + 1).summary);
    }
    return side;
}

std::string
SentenceOfSides(const std::vector<Side>& sides)
{
    return report::AnswerComparison(sides).headline.sentence;
}

TEST(ComparisonHeadline, NamesTheOneSettingThatDiffers)
{
    const auto plain = SideTaking("a", {450});
    const auto proxy = SideTaking("b", {210}, {"proxy={}"});
    EXPECT_EQ(SentenceOfSides({plain, proxy}), "With the proxy, writes are 2.14 times as fast.");
    EXPECT_EQ(SentenceOfSides({proxy, plain}),
              "Without the proxy, writes take 2.14 times as long.");
    EXPECT_EQ(SentenceOfSides({plain, SideTaking("a", {900}, {"member.disk=hdd"})}),
              "With member.disk hdd, writes take 2 times as long.");
    EXPECT_EQ(SentenceOfSides({plain, SideTaking("b", {900}, {"member.disk=hdd", "proxy={}"})}),
              "With b, writes take 2 times as long.");
}

TEST(ComparisonHeadline, ExplainsTheProxyByTheSettingsAndNotByAName)
{
    const auto why = [](const Side& second) {
        return report::AnswerComparison({SideTaking("a", {450}), second}).headline.why;
    };
    const std::string plain = "Mean latency is 210 ms instead of 450 ms.";
    EXPECT_EQ(why(SideTaking("the proxy", {210})), plain);
    EXPECT_EQ(why({{}, SideTaking("the proxy", {210}).seeds}), plain);
    EXPECT_TRUE(why(SideTaking("b", {210}, {"proxy={}"})).starts_with(plain + " The proxy "));
}

TEST(ComparisonHeadline, SetsTheBestOfManyAgainstTheWorst)
{
    const auto answer = report::AnswerComparison(
        {SideTaking("a", {20}), SideTaking("b", {30}), SideTaking("c", {10})});
    EXPECT_EQ(answer.headline.sentence, "With c, writes are 3 times as fast as with b.");
    EXPECT_TRUE(answer.headline.why.ends_with("With a, mean write latency is 20 ms."));
}

TEST(ComparisonHeadline, DoubtsADifferenceBetweenSingleRunsWhoseIntervalsOverlap)
{
    const auto why = [](double high) {
        std::vector sides = {SideTaking("a", {21}), SideTaking("b", {15})};
        sides[0].seeds[0].facts.intervals.emplace().latency["put"].mean = {18, 24};
        sides[1].seeds[0].facts.intervals.emplace().latency["put"].mean = {11, high};
        return report::AnswerComparison(sides).headline.why;
    };
    EXPECT_NE(why(19).find("may be chance"), std::string::npos);
    EXPECT_EQ(why(17).find("may be chance"), std::string::npos);
}

TEST(ComparisonHeadline, GivesTheOverloadOfAllSeeds)
{
    auto side = SideTaking("b", {10, 10, 10});
    for (const std::size_t seed : {1, 2})
    {
        auto& run = side.seeds[seed];
        run.facts.bottleneck.emplace();
        run.facts.offeredPerSecond = 300;
        run.throughputPerSecond = seed == 1 ? 262 : 179;
    }
    EXPECT_EQ(SentenceOfSides({SideTaking("a", {10, 10, 10}), side}),
              "Overloaded: b completed 179 to 262 of 300 requests per second with 2 of 3 seeds.");
}

TEST(ComparisonDocument, NotesThatTheLengthOfALastingOutageIsArbitrary)
{
    for (const bool recovered : {false, true})
    {
        Comparison comparison;
        comparison.sides = {SideTaking("a", {10}), SideTaking("b", {10})};
        comparison.sides[1].seeds[0].facts.outcomes->writes = {.windows = {{10s, 30s}},
                                                               .recovered = recovered};
        const auto last = report::ComparisonDocument(comparison).parts.back();
        const auto& note = std::get<output::Paragraph>(last.content).text;
        EXPECT_EQ(note.find("never ends") == std::string::npos, recovered) << note;
    }
}

TEST(ComparisonHeadline, DoesNotPreferAClusterThatLostAllPower)
{
    // No request fails, because no API server sends any.
    auto dead = SideTaking("dead", {5});
    auto& facts = dead.seeds[0].facts;
    facts.outcomes->writes = {.windows = {{10s, 30s}}, .recovered = false};
    facts.outcomes->apiServers["api"].down = {{10s, 30s}};
    const auto* sentence =
        "With dead, writes are unavailable for the rest of the run, with no API server running.";
    EXPECT_EQ(SentenceOfSides({SideTaking("a", {10}), dead}), sentence);
    // A longer outage that ends, and in which requests fail, is not worse.
    auto failing = SideTaking("a", {10});
    failing.seeds[0].facts.outcomes->writes.windows = {{1s, 29s}};
    failing.seeds[0].failed = 50;
    EXPECT_EQ(report::AnswerComparison({failing, dead}).best, 0U);
    EXPECT_EQ(SentenceOfSides({failing, dead}), sentence);
    EXPECT_EQ(report::AnswerComparison({failing, dead}).headline.why,
              "With a, writes are unavailable for 28 s.");
}

TEST(ComparisonHeadline, NamesALostQuorumBeforeAnApiServerThatIsDown)
{
    std::vector sides = {SideTaking("a", {10}), SideTaking("b", {10}, {"member.disk=hdd"})};
    for (auto& side : sides)
    {
        auto& facts = side.seeds[0].facts;
        facts.outcomes->apiServers["fra"] = {.longestOutage = Outage{{5s, 30s}},
                                             .totalOutage = 25s};
        facts.outcomes->apiServers["lon"] = {};
    }
    const auto loseQuorum = [](Side& side) {
        side.seeds[0].facts.outcomes->writes = {.windows = {{20s, 30s}}, .recovered = false};
    };
    const std::string outage = "writes are unavailable for the rest of the run.";
    loseQuorum(sides[1]);
    EXPECT_EQ(SentenceOfSides(sides), "With member.disk hdd, " + outage);
    // Also if the other side's API server is down for longer.
    sides[1].seeds[0].facts.outcomes->apiServers["fra"] = {.longestOutage = Outage{{20s, 30s}},
                                                           .totalOutage = 10s};
    EXPECT_EQ(SentenceOfSides(sides), "With member.disk hdd, " + outage);
    EXPECT_EQ(report::AnswerComparison(sides).best, 0U);
    loseQuorum(sides[0]);
    EXPECT_EQ(SentenceOfSides(sides), "In both cases, " + outage);
}

TEST(ComparisonHeadline, RanksOutagesThatDoNotEndByTheirStart)
{
    std::vector sides = {SideTaking("a", {10}), SideTaking("b", {20})};
    sides[0].seeds[0].facts.outcomes->writes = {.windows = {{10s, 20s}}, .recovered = false};
    sides[1].seeds[0].facts.outcomes->writes = {.windows = {{14987ms, 60s}}, .recovered = false};
    for (auto& side : sides)
    {
        side.seeds[0].facts.faults = {{{"crash", "e1", 10s, {}}, {}, {}}};
    }
    const auto answer = report::AnswerComparison(sides);
    EXPECT_EQ(answer.best, 1U);
    EXPECT_EQ(answer.headline.Text(),
              "With a, writes are unavailable for the rest of the run.\nWith b, writes are "
              "unavailable for the rest of the run (from 5 s after the first fault).\n");
}

TEST(ComparisonHeadline, SaysThatAnApiServerWasDown)
{
    std::vector sides = {SideTaking("a", {10}), SideTaking("b", {20})};
    sides[0].seeds[0].facts.outcomes->apiServers = {{"fra", {.down = {{1s, 9s}}}}, {"lon", {}}};
    EXPECT_NE(report::AnswerComparison(sides).headline.why.find("With a, an API server is down"),
              std::string::npos);
}

TEST(ComparisonHeadline, RanksAnApiServerThatStaysDownBelowOneThatRecovers)
{
    std::vector sides = {SideTaking("a", {10}), SideTaking("b", {20})};
    sides[0].seeds[0].facts.outcomes->apiServers = {{"fra", {0, 0, Outage{{5s, 25s}}, 20s}},
                                                    {"lon", {}}};
    sides[1].seeds[0].facts.outcomes->apiServers = {{"fra", {0, 0, Outage{{20s, 30s}, false}, 10s}},
                                                    {"lon", {}}};
    EXPECT_EQ(report::AnswerComparison(sides).best, 0U);
    EXPECT_EQ(SentenceOfSides(sides),
              "With b, the worst-affected API server is unavailable for the rest of the run.");
}

TEST(ComparisonHeadline, DoesNotRankByALowerBound)
{
    // Latencies differ, and the outages hardly do.
    std::vector sides = {SideTaking("a", {10}), SideTaking("b", {20})};
    sides[0].seeds[0].facts.outcomes->writes = {
        .windows = {{1s, 3s}}, .recovered = false, .lowerBound = true};
    sides[1].seeds[0].facts.outcomes->writes.windows = {{1s, 3100ms}};
    EXPECT_EQ(
        report::AnswerComparison(sides).headline.Text(),
        "With b, writes are unavailable for 2.1 s.\nWith a, writes are unavailable for at least 2 "
        "s. The load ended during an outage, so it takes a longer load to rank them.\n");
    // A bound that is worse already decides.
    sides[0].seeds[0].facts.outcomes->writes.windows = {{1s, 9s}};
    EXPECT_EQ(report::AnswerComparison(sides).headline.why,
              "With a, writes are unavailable for at least 8 s.");
}

TEST(ComparisonHeadline, HasTheIntervalOfThePairs)
{
    // Ratios 1.9, 2 and 2.1: t(2) = 4.303, times 0.1, over the root of 3.
    const std::vector sides = {SideTaking("a", {190, 200, 210}), SideTaking("b", {100, 100, 100})};
    EXPECT_EQ(SentenceOfSides(sides), "With b, writes are 2 ± 0.25 times as fast.");
    EXPECT_NEAR(report::FactorsJson(sides)[0]["factor"].get<double>(), 2, 1e-9);
    EXPECT_NEAR(report::FactorsJson(sides)[0]["half_width"].get<double>(), 0.2484, 1e-4);
    EXPECT_EQ(SentenceOfSides({sides[0]}), "Mean write latency is 200 ± 25 ms.");
    EXPECT_EQ(SentenceOfSides({sides[0], SideTaking("b", {190, 190, 190})}),
              "There is no clear difference between a and b.");
    EXPECT_TRUE(report::FactorsJson({SideTaking("a", {2}), SideTaking("b", {1})})[0]["half_width"]
                    .is_null());
}

TEST(ComparisonHeadline, PutsFailuresFirstIfTheyCostMoreTimeThanAShorterOutageSaves)
{
    // In a load of 10 s, a's outage is 1 s shorter. Each further failure costs it 0.1 s.
    const auto best = [](std::uint64_t failed, std::vector<Window> down = {}) {
        std::vector sides = {SideTaking("a", {10}), SideTaking("b", {10})};
        auto& a = sides[0].seeds[0];
        a.facts.outcomes->writes.windows = {{1s, 2s}};
        a.failed = failed;
        a.ok = 100 - failed;
        a.throughputPerSecond = static_cast<double>(a.ok) / 10;
        auto& b = *sides[1].seeds[0].facts.outcomes;
        b.writes.windows = {{1s, 3s}};
        b.apiServers = {{"fra", {.down = std::move(down)}}, {"lon", {}}};
        return report::AnswerComparison(sides).best;
    };
    EXPECT_EQ(best(9), 0U);
    EXPECT_EQ(best(11), 1U);
    EXPECT_EQ(best(11, {{1s, 10s}}), 0U) << "b has no failures only because it sends nothing";
}

TEST(ComparisonHeadline, KeepsTheBetterOfTwoSidesIfAThirdOneStaysDown)
{
    std::vector<Side> sides = {{{}, {MadeRun().Fail(50, 90, 1ms).Reported("a").summary}},
                               {{}, {MadeRun().Reported("b").summary}},
                               {{}, {MadeRun().Reported("c").summary}}};
    sides[0].seeds[0].facts.outcomes->writes.windows = {{1s, 2s}};
    sides[1].seeds[0].facts.outcomes->writes.windows = {{1s, 2100ms}};
    sides[2].seeds[0].facts.outcomes->writes = {.windows = {{1s, 10s}}, .recovered = false};
    EXPECT_EQ(report::AnswerComparison(sides).best, 1U) << "40 % of a's requests fail";
}

TEST(ComparisonHeadline, DoesNotPraiseTheSideThatLostAnApiServerForFewFailures)
{
    std::vector<Side> sides = {{{}, {MadeRun().Fail(50, 53, 1ms).Reported("a").summary}},
                               {{}, {MadeRun().Reported("b").summary}}};
    sides[1].seeds[0].facts.outcomes->apiServers = {{"fra", {.down = {{1s, 9s}}}}, {"lon", {}}};
    EXPECT_EQ(SentenceOfSides(sides), "With b, no request fails, but an API server is down.");
}

TEST(ComparisonHeadline, DoesNotCallTheLossOfADistantApiServerFaster)
{
    std::vector sides = {SideTaking("a", {20}), SideTaking("b", {10})};
    sides[1].seeds[0].facts.outcomes->apiServers = {{"sin", {.down = {{1s, 9s}}}}, {"lon", {}}};
    EXPECT_EQ(SentenceOfSides(sides),
              "With b, mean write latency is 10 ms, but an API server is down.");
}

TEST(ComparisonHeadline, PutsTroubleBeforeSpeed)
{
    const auto failing = [](const std::string& name, int end, Duration wait) {
        return Side{{}, {MadeRun().Fail(50, end, wait).Reported(name).summary}};
    };
    EXPECT_EQ(SentenceOfSides({failing("a", 80, 2s), failing("b", 66, 2s)}),
              "With b, writes are unavailable for 1.6 s instead of 3 s.");
    EXPECT_EQ(SentenceOfSides({SideTaking("a", {400}), failing("b", 53, 1ms)}),
              "With b, 3 % of the requests fail.");
    auto rare = failing("a", 80, 2s);
    rare.seeds.push_back(MadeRun().Reported("a", 2).summary);
    EXPECT_TRUE(SentenceOfSides({rare}).ends_with("(only 1 of 2 seeds had an outage)."));
}

} // namespace

} // namespace etcdlab::study
