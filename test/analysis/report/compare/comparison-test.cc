// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-report.h"
#include "helper/scenario/read-scenario.h"
#include "test/analysis/printed.h"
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
    Side side{
        ReadScenarioText(
            R"({"default_link": {"rtt": "1ms"}, "leader": "e1", "workload": {"rate": "10/s"}})",
            name,
            settings),
        {}};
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
    return report::ComparisonDocument({sides}).headline.sentence;
}

TEST(Comparison, NamesTheWinnerByTheOneSettingThatDiffers)
{
    const auto plain = SideTaking("a", {450});
    const auto proxy = SideTaking("b", {210}, {"proxy={}"});
    const std::string gain = ", writes are faster: mean write latency is 210 ms instead of 450 ms.";
    EXPECT_EQ(SentenceOfSides({plain, proxy}), "With the proxy" + gain);
    EXPECT_EQ(SentenceOfSides({proxy, plain}), "With the proxy" + gain);
    EXPECT_EQ(SentenceOfSides({plain, SideTaking("a", {210}, {"member.disk=nvme"})}),
              "With member.disk nvme" + gain);
    EXPECT_EQ(SentenceOfSides({plain, SideTaking("b", {210}, {"member.disk=nvme", "proxy={}"})}),
              "With b" + gain);
    EXPECT_EQ(SentenceOfSides({plain, proxy, SideTaking("c", {300})}), "Only b is unbeaten.");
}

// Student's t with two degrees of freedom is 4.303 at 97.5 %, and 10 * 4.303 / sqrt(3) = 24.84.
TEST(Comparison, ShowsMeansWithTheirIntervals)
{
    EXPECT_EQ(Printed(report::ComparisonDocument(
                          {{SideTaking("a", {190, 200, 210}), SideTaking("b", {100, 100, 100})}})
                          .parts),
              "                                a       b  change\n"
              "  Mean write latency  200 ± 25 ms  100 ms   -50 %  better\n"
              "  p99 write latency   200 ± 25 ms  100 ms   -50 %  better\n"
              "  Means over 3 seeds, with 95 % confidence intervals.\n");
}

TEST(Comparison, KeepsTheReleasedKeysOfItsJson)
{
    Comparison comparison{{SideTaking("a", {190, 200, 210}), SideTaking("b", {100, 100, 100})}};
    for (auto& run : comparison.sides[1].seeds)
    {
        run.facts.outcomes->writes.windows = {{1s, 2500ms}};
    }
    const auto json = report::ComparisonJson(comparison);
    EXPECT_EQ(json.at("scenarios").dump(), R"(["a","b"])");
    EXPECT_EQ(json.at("seeds").dump(), "[1,2,3]");
    EXPECT_EQ(json.at("missing").dump(), "[]");
    EXPECT_EQ(json.at("figures").at(4).dump(),
              R"({"about":"each run","figure":"writes interrupted, s","values":)"
              R"([{"mean":0.0,"half_width":0.0},{"mean":1.5,"half_width":0.0}],)"
              R"("first_minus_this":[{"mean":-1.5,"half_width":0.0}]})");
    // The ratios are 1.9, 2 and 2.1.
    EXPECT_NEAR(json.at("factors")[0].at("factor").get<double>(), 2, 1e-9);
    EXPECT_NEAR(json.at("factors")[0].at("half_width").get<double>(), 0.2484, 1e-4);
    const auto single = report::ComparisonJson({{SideTaking("a", {2}), SideTaking("b", {1})}});
    EXPECT_EQ(single.at("runs").size(), 2U);
    EXPECT_EQ(single.at("factors").dump(),
              R"([{"scenario":"b","of":"writes","factor":2.0,"half_width":null}])");
}

TEST(Comparison, SaysWhenItIsPartOfWhatWasAskedFor)
{
    const Comparison comparison{
        {SideTaking("a", {10}), SideTaking("b", {8})},
        {{2, "b: the process took too long"}, {3, "interrupted"}, {4, "interrupted"}}};
    EXPECT_EQ(report::ComparisonDocument(comparison).remarks,
              (std::vector<std::string>{"PARTIAL: these are the results of 1 of the 4 seeds.",
                                        "missing: seed 2: b: the process took too long\nmissing: "
                                        "seeds 3 to 4: interrupted\n"}));
    EXPECT_EQ(report::ComparisonJson(comparison).at("missing").at(0).at("seed"), 2);
}

TEST(Comparison, WarnsOnceAndOnlyOfMetricsThatItShows)
{
    Comparison comparison{{SideTaking("a", {10}), SideTaking("b", {8})}};
    for (auto& side : comparison.sides)
    {
        side.seeds[0].facts.warnings = {
            {"drift", "latency rose"}, {"never-completed", ""}, {"unsettled", ""}};
    }
    EXPECT_EQ(report::ComparisonDocument(comparison).warnings,
              std::vector<std::string>{"Warning: latency rose [drift]."});
}

TEST(Comparison, OfAnOlderResultNamesTheReleases)
{
    auto old = SideTaking("old", {10});
    old.seeds[0].facts.version = "0.5.0";
    old.seeds[0].phases.clear();
    const auto headline = report::ComparisonDocument({{old, SideTaking("new", {20})}}).headline;
    EXPECT_TRUE(headline.sentence.ends_with("10 ms instead of 20 ms.")) << headline.sentence;
    EXPECT_NE(headline.why.find("different releases of etcdlab (0.5.0 with old"), std::string::npos)
        << headline.why;
}

} // namespace
} // namespace etcdlab::study
