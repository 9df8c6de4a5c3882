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

const std::string ONE_SEED =
    " With one seed, differences may be noise. For confidence intervals, add "
    "-n 5 to --vary, or \"replications: 5\" to a plan.\n";

std::string
RouteSentence(const std::vector<std::vector<double>>& runs)
{
    return report::SweepHeadline(RouteSweep(runs)).sentence;
}

TEST(SweepHeadline, SaysTheRangeAndWhatDecides)
{
    EXPECT_EQ(report::SweepHeadline(RouteSweep({{120}, {130}, {700}, {710}})).Text(),
              "Mean write latency is 120 to 710 ms, depending mostly on rtt (one seed).\n"
              "The minimum is at rtt=1, route=proxy; the maximum is at rtt=2, route=direct." +
                  ONE_SEED);
}

TEST(SweepHeadline, GivesTheLongestOutageAlsoIfItDoesNotVary)
{
    ReportedSweep sweep{"timers", {"timeout"}, {"longest_outage_ms", "outage_ms"}, {}};
    sweep.paths = {"/outcomes/longest_outage_ms", "/outcomes/unavailable/writes/total_ms"};
    sweep.points = {{{1}, 1, 0, {{900}, {100}}}, {{2}, 1, 0, {{900}, {200}}}};
    const auto headline = report::SweepHeadline(sweep);
    EXPECT_TRUE(
        headline.sentence.starts_with("The total cluster-wide write outage is 100 to 200 ms"));
    EXPECT_TRUE(headline.why.ends_with("The longest outage of any API server is 900 ms."))
        << headline.why;
}

// m = 4 a + 4 b + c: of the variance, 16, 16 and 1 of 33.
TEST(SweepHeadline, NamesTwoThatDecideTogether)
{
    ReportedSweep sweep{"cube", {"a", "b", "c"}, {"m"}, {}};
    for (int i = 0; i < 8; ++i)
    {
        const int a = i / 4;
        const int b = i / 2 % 2;
        sweep.points.push_back({{a, b, i % 2}, 1, 0, {{4.0 * (a + b) + i % 2}}});
    }
    EXPECT_EQ(report::SweepHeadline(sweep).sentence,
              "m is 0 to 9, depending mostly on a and b (one seed).");
}

TEST(SweepHeadline, SaysWhichVariantWins)
{
    EXPECT_EQ(RouteSentence({{10}, {25}}),
              "With route=proxy, writes are 2.5 times as fast as with direct (one seed).");
    EXPECT_EQ(RouteSentence({{30}, {10}, {40}, {20}}),
              "With route=direct, writes are 2 to 3 times as fast as with proxy (one seed).");
    EXPECT_EQ(report::SweepHeadline(RouteSweep({{10}, {40}, {30.1}, {30}})).Text(),
              "With route=proxy, writes are up to 4 times as fast as with direct (one seed).\n"
              "The factor is largest at rtt=1. The two tie in 1 of 2 cases. "
              "Mean write latency is 10 to 40 ms." +
                  ONE_SEED);
    EXPECT_EQ(
        output::PartJson(report::SweepReport(RouteSweep({{10}, {25}}), "").parts.at(0)).at("kind"),
        "bars");
}

TEST(SweepHeadline, NamesNoWinnerThatLosesSomewhere)
{
    const auto report = report::SweepReport(RouteSweep({{10}, {40}, {30}, {20}}), "");
    EXPECT_EQ(report.headline.sentence, "Mean write latency is 10 to 40 ms (one seed).");
    EXPECT_EQ(report.next.at(1).answer,
              "It depends on the other parameters. Out of 2 cases, the fastest (including ties) is "
              "proxy in 1 and direct in 1.");
}

// Two runs that are 2 apart have an interval of 12.7.
TEST(SweepHeadline, TellsOfChance)
{
    EXPECT_EQ(RouteSentence({{19, 21}}), "Mean write latency is 20 ms ± 12.7 ms.");
    EXPECT_EQ(RouteSentence({{20}}), "Mean write latency is 20 ms.");
    EXPECT_EQ(RouteSentence({{20}, {20}}), "Mean write latency is 20 ms at each of 2 points.");
    EXPECT_EQ(
        RouteSentence({{19, 21}, {44, 46}}),
        "Mean write latency is 20 to 45 ms, and the confidence intervals of all points overlap.");
    EXPECT_EQ(RouteSentence({{19, 21}, {45, 47}}),
              "With route=proxy, writes are 2.3 times as fast as with direct.");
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
    EXPECT_EQ(paired({low, high}),
              "With route=proxy, writes are 1.25 times as fast as with direct.");
    EXPECT_TRUE(paired({low, {36, 25, 14}}).ends_with("overlap."));
    EXPECT_TRUE(paired({low, high, low, low}).ends_with("overlap."));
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
              "Throughput is 10 to 25 requests/s, depending on route (one seed).");
    sweep.paths = {"/latency_ms/put/all/count"};
    EXPECT_EQ(report::SweepHeadline(sweep).sentence,
              "m is 10 to 25, depending on route (one seed).");
}

TEST(SweepHeadline, FindsASampledChoiceThatDecides)
{
    auto sweep = RouteSweep({});
    sweep.paths = {"/latency_ms/linearizable_range/all/p99"};
    sweep.sampled = {0, 1};
    for (int i = 0; i < 10; ++i)
    {
        sweep.points.push_back({{i, i % 2 == 0 ? "proxy" : "direct"}, 1, 0, {{1.0 + i % 2}}});
    }
    EXPECT_EQ(report::SweepHeadline(sweep).Text(),
              "The p99 read latency is 1 to 2 ms, depending mostly on route (one seed).\n"
              "This is the range of 10 sampled points; other points may lie outside it." +
                  ONE_SEED);
}

} // namespace
} // namespace etcdlab::study
