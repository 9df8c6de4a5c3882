// SPDX-License-Identifier: GPL-2.0-only
// Every kind of sentence of a sweep.
#include "analysis/output/renderers.h"
#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-report.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{
namespace
{

/// The runs of each point: with rtt 1 by proxy and direct, then with rtt 2, and so on.
ReportedSweep
RouteSweep(const std::vector<std::vector<double>>& runs)
{
    ReportedSweep sweep{"routes", {"rtt", "route"}, {"m"}, {}};
    sweep.paths = {"/latency_ms/put/all/mean"};
    for (std::size_t i = 0; i < runs.size(); ++i)
    {
        sweep.points.push_back(
            {{1 + i / 2, i % 2 == 0 ? "proxy" : "direct"}, runs[i].size(), 0, {runs[i]}});
    }
    return sweep;
}

std::string
RouteSentence(const std::vector<std::vector<double>>& runs)
{
    return report::SweepHeadline(RouteSweep(runs)).sentence;
}

TEST(SweepHeadline, ComparesNoParameterUnlessItIsNamed)
{
    const auto headline = report::SweepHeadline(RouteSweep({{120}, {130}, {700}, {710}}));
    EXPECT_EQ(headline.sentence, "Mean write latency is 120 to 710 ms (one seed).");
    EXPECT_TRUE(headline.why.ends_with("add --compare rtt or --compare route."));
}

TEST(SweepHeadline, NamesNoMaximumOfLatencyAmongOverloadedRuns)
{
    auto sweep = RouteSweep({{120}, {710}});
    sweep.warnings["overloaded"] = 1;
    const auto text = report::SweepHeadline(sweep).Text();
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "The minimum is at route=proxy.", text);
    EXPECT_PRED_FORMAT2(testing::IsNotSubstring, "maximum", text);
}

TEST(SweepHeadline, LeadsWithTheFirstMetricThatVaries)
{
    ReportedSweep sweep{"timers", {"timeout"}, {"longest_outage_ms", "outage_ms"}, {}};
    sweep.paths = {"/outcomes/longest_outage_ms", "/outcomes/unavailable/writes/total_ms"};
    sweep.points = {{{1}, 1, 0, {{900}, {100}}}, {{2}, 1, 0, {{900}, {300}}}};
    EXPECT_TRUE(report::SweepHeadline(sweep).sentence.starts_with(
        "Writes are unavailable for 100 to 300 ms"));
}

TEST(SweepHeadline, SaysWhichVariantWins)
{
    const auto by = [](const std::vector<std::vector<double>>& runs) {
        return report::SweepHeadline(RouteSweep(runs), 0).sentence;
    };
    EXPECT_EQ(by({{10}, {25}}),
              "With route=proxy, writes are faster: mean write latency is 10 ms instead of 25 ms.");
    EXPECT_EQ(
        output::PartJson(report::SweepReport(RouteSweep({{10}, {25}}), "").parts.at(0)).at("kind"),
        "bars");
}

std::string
ComparedText(ReportedSweep sweep)
{
    sweep.compare = "route";
    return report::SweepHeadline(sweep, {}, PlannedComparison(sweep)).Text();
}

TEST(SweepHeadline, GivesTheDistributionOfTheRatio)
{
    EXPECT_EQ(ComparedText(RouteSweep({{10}, {20}, {10}, {15}, {10}, {40}})),
              "With route=proxy, writes are faster at all 3 points.\n"
              "Mean write latency: the ratio of route=direct to route=proxy is 1.5 to 4, "
              "with a median of 2.\n");
}

TEST(SweepHeadline, ASecondaryMetricSpeaksOnlyForItself)
{
    auto sweep = RouteSweep({{10, 10}, {20, 20}, {10, 10}, {15, 15}});
    sweep.metrics = {"outage_ms"};
    sweep.paths = {MetricNamed("outage_ms").path};
    for (auto& point : sweep.points)
    {
        point.replications = {{0, 1}};
        std::ranges::for_each(point.metrics[0], [](double& value) { value *= 1000; });
    }
    EXPECT_PRED_FORMAT2(testing::IsSubstring,
                        "With route=proxy, outage_ms is lower at both points.",
                        ComparedText(sweep));
}

// The difference goes from +30 at rtt=1 to -10 at rtt=2, so it is 0 at 1.75.
TEST(SweepHeadline, InterpolatesTheBreakEvenPoint)
{
    auto sweep = RouteSweep({{10}, {40}, {30}, {20}});
    const auto comparison = CompareSweep(sweep, FindCompared(sweep, "route"));
    EXPECT_DOUBLE_EQ(comparison.variants.at(0).breakEvens.at(0).x, 1.75);
    EXPECT_TRUE(ComparedText(sweep).starts_with(
        "With route=proxy, writes are faster until rtt reaches about 1.8, and with route=direct"));
}

// The differences are 30, 1, -1 and -3, but only the first and the last are clear.
TEST(SweepHeadline, UnclearPointsPlaceTheBreakEvenPoint)
{
    auto sweep =
        RouteSweep({{10, 10}, {40, 40}, {10, 10}, {10, 12}, {10, 10}, {8, 10}, {10, 10}, {7, 7}});
    for (auto& point : sweep.points)
    {
        point.replications = {{0, 1}};
    }
    const auto comparison = CompareSweep(sweep, FindCompared(sweep, "route"));
    EXPECT_DOUBLE_EQ(comparison.variants.at(0).breakEvens.at(0).x, 2.5);
}

TEST(SweepHeadline, NoiseIsNoBreakEvenPoint)
{
    auto sweep = RouteSweep({{9, 12}, {10, 10}, {8, 11}, {10, 10}});
    for (auto& point : sweep.points)
    {
        point.replications = {{0, 1}};
    }
    EXPECT_TRUE(
        CompareSweep(sweep, FindCompared(sweep, "route")).variants.at(0).breakEvens.empty());
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "no clear difference", ComparedText(sweep));
}

TEST(SweepHeadline, NamesNoWinnerWithoutTheOtherPrimaryMetrics)
{
    EXPECT_EQ(RouteSentence({{10}, {25}}),
              "Mean write latency is 10 to 25 ms, depending on route (one seed).");
}

// Two runs that are 2 apart have an interval of 12.7.
TEST(SweepHeadline, TellsOfChance)
{
    EXPECT_EQ(RouteSentence({{19, 21}}), "Mean write latency is 20 ± 12.7 ms.");
    EXPECT_EQ(RouteSentence({{20}}), "Mean write latency is 20 ms.");
    EXPECT_EQ(RouteSentence({{20}, {20}}), "Mean write latency is 20 ms at each of 2 points.");
    EXPECT_EQ(RouteSentence({{19, 21}, {46, 44}}),
              "Mean write latency is 20 to 45 ms, without a clear difference between the points.");
}

TEST(SweepHeadline, PairsRunsByReplication)
{
    const auto paired = [](const std::vector<std::vector<double>>& runs) {
        auto sweep = RouteSweep(runs);
        for (auto& point : sweep.points)
        {
            point.replications = {{0, 1, 2}};
        }
        return report::SweepHeadline(sweep).sentence;
    };
    // The differences are 4, 5 and 6: 5 +- 2.5 for one comparison, and 5 +- 6.3 as one of six.
    const std::vector<double> low = {10, 20, 30};
    const std::vector<double> high = {14, 25, 36};
    EXPECT_EQ(paired({low, high}), "Mean write latency is 20 to 25 ms, depending on route.");
    EXPECT_TRUE(paired({low, {36, 25, 14}}).ends_with("between the points."));
    EXPECT_TRUE(paired({low, high, low, low}).ends_with("between the points."));
}

TEST(SweepHeadline, APercentileNeedsARequestAboveIt)
{
    auto sweep = RouteSweep({{5}});
    sweep.paths = {"/latency_ms/put/all/p95"};
    sweep.points[0].requests = {19};
    EXPECT_EQ(report::WarningsOfRuns(sweep).at(0).code, "few-requests");
    EXPECT_TRUE(report::WarningsOfRuns(sweep, {"other"}).empty());
    sweep.points[0].requests = {20};
    EXPECT_TRUE(report::WarningsOfRuns(sweep).empty());
}

TEST(SweepHeadline, PutsTroubleFirst)
{
    auto sweep = RouteSweep({{20}, {}});
    sweep.planned = 4;
    sweep.points[1].failed = 3;
    sweep.failures = {{2, RunStatus::TIMEOUT, "", "slow"}, {1, RunStatus::VIOLATED, "", "wrong"}};
    EXPECT_EQ(report::SweepHeadline(sweep).Text(),
              "1 of 4 runs violated an invariant.\n2 of 4 runs ended without a result. "
              "The sweep is unfinished: this file has 2 of 4 points. "
              "Mean write latency is 20 ms. This is the result of a single run. The metric is "
              "missing at 1 point.\n");
    EXPECT_EQ(report::SweepReport(sweep, "").next.at(0).command, "wrong");
    EXPECT_EQ(report::SweepReport(RouteSweep({}), "").headline.sentence,
              "No run has finished yet.");
    EXPECT_EQ(RouteSentence({{}}), "All runs succeeded, but none has a numeric metric.");
}

TEST(SweepHeadline, CallsOnlyLatenciesFast)
{
    auto sweep = RouteSweep({{10}, {25}});
    sweep.paths = {"/throughput_per_s"};
    EXPECT_EQ(report::SweepHeadline(sweep).sentence,
              "Throughput is 10 to 25/s, depending on route (one seed).");
    sweep.paths = {"/latency_ms/put/all/count"};
    EXPECT_EQ(report::SweepHeadline(sweep).sentence,
              "The value of m is 10 to 25, depending on route (one seed).");
}

TEST(SweepHeadline, AttributesNothingToOneOfSeveralSampledParameters)
{
    auto sweep = RouteSweep({});
    sweep.sampled = {0, 1};
    for (int i = 0; i < 10; ++i)
    {
        sweep.points.push_back({{i, i % 2 == 0 ? "proxy" : "direct"}, 1, 0, {{1.0 + i % 2}}});
    }
    EXPECT_EQ(report::SweepHeadline(sweep).Text(), "Mean write latency is 1 to 2 ms (one seed).\n");
}

} // namespace
} // namespace etcdlab::study
