// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/latency-parts.h"
#include "analysis/report/run/run-details.h"

#include <gtest/gtest.h>

#include <cmath>

namespace etcdlab::report
{
namespace
{

using Points = std::vector<std::pair<double, double>>;

ReportedRun
RunOfRequests(std::size_t count)
{
    ReportedRun run;
    for (std::size_t i = 0; i < count; ++i)
    {
        const Duration start = std::chrono::milliseconds(10 * i);
        run.requests.push_back({.number = i + 1,
                                .start = start,
                                .end = start + std::chrono::milliseconds(i + 1),
                                .operation = "put",
                                .client = "api",
                                .member = "e1",
                                .requestBytes = 900,
                                .responseBytes = 100});
    }
    run.summary.latency["put"]["e1"].count = count;
    return run;
}

TEST(ReportedRun, DistributionRisesByOneInNAtEachLatency)
{
    const auto chart = LatencyDistribution(RunOfRequests(4), {study::Subject::WRITES});
    ASSERT_EQ(chart.series.size(), 1U);
    EXPECT_EQ(chart.series[0].points, (Points{{1, 0}, {1, 0.25}, {2, 0.5}, {3, 0.75}, {4, 1}}));
}

TEST(ReportedRun, DistributionOfManyKeepsBothEndsAndItsMiddle)
{
    const auto points =
        LatencyDistribution(RunOfRequests(100'000), {study::Subject::WRITES}).series.at(0).points;
    EXPECT_EQ(points.size(), 301U);
    EXPECT_EQ(points.front(), (std::pair{1.0, 0.0}));
    EXPECT_EQ(points[150], (std::pair{50'000.0, 0.5}));
    EXPECT_EQ(points.back(), (std::pair{100'000.0, 1.0}));
}

/// Three looks at two members. e1 leads and is down the next time; then e2 leads, while e1 has not heard of it.
ReportedRun
RunOfSamples()
{
    ReportedRun run;
    const auto sample = [&run](int second, const char* member, const char* leader, int term) {
        auto& added = run.samples.emplace_back();
        added.time = std::chrono::seconds(second);
        added.member = member;
        added.leader = leader;
        added.term = term;
        added.walBytes = 40'000'000 * second;
        added.clientReceivedBytes = 1'000'000 * second;
        added.clientSentBytes = 500'000 * second;
    };
    sample(1, "e1", "e1", 1);
    sample(1, "e2", "e1", 1);
    sample(2, "e1", "", 1);
    run.samples.back().up = false;
    sample(2, "e2", "", 1);
    sample(3, "e1", "e1", 1);
    sample(3, "e2", "e2", 2);
    sample(4, "e1", "e2", 2);
    sample(4, "e2", "e2", 2);
    return run;
}

/// Points in which gaps are equal, which NaN is not.
Points
WithGapsAt(const Chart& chart, std::size_t series, double gap)
{
    auto points = chart.series.at(series).points;
    for (auto& [x, y] : points)
    {
        y = std::isnan(y) ? gap : y;
    }
    return points;
}

TEST(ReportedRun, TrafficIsOfEachMemberBothWaysWithGapsWhereItWasDown)
{
    const auto chart = TrafficOverTime(RunOfSamples());
    ASSERT_EQ(chart.series.size(), 4U);
    EXPECT_EQ(chart.series[0].name, "e1 received");
    EXPECT_EQ(WithGapsAt(chart, 0, -1), (Points{{1, 1}, {2, -1}, {3, 3}, {4, 4}}));
    EXPECT_EQ(WithGapsAt(chart, 1, -1), (Points{{1, 1}, {2, 2}, {3, 3}, {4, 4}}));
    EXPECT_EQ(chart.series[3].name, "e2 sent");
    EXPECT_EQ(chart.series[3].hue, "e2");
    EXPECT_EQ(WithGapsAt(chart, 3, -1), (Points{{1, 0.5}, {2, 1}, {3, 1.5}, {4, 2}}));
    EXPECT_EQ(chart.text,
              "At the end of the run: e1 4 MB received, 2 MB sent; e2 4 MB received, 2 MB "
              "sent.");
}

TEST(ReportedRun, LogsTakeTheSegmentsBegunAndOneMore)
{
    const auto chart = WalOverTime(RunOfSamples());
    ASSERT_EQ(chart.series.size(), 4U);
    EXPECT_EQ(WithGapsAt(chart, 1, -1), (Points{{1, 40}, {2, 80}, {3, 120}, {4, 160}}));
    // One, two, two and three segments of 64 MB, and the next one.
    EXPECT_EQ(WithGapsAt(chart, 3, -1), (Points{{1, 128}, {2, 192}, {3, 192}, {4, 256}}));
}

TEST(ReportedRun, PhasesWithoutPodsAreLeftOut)
{
    ReportedRun run;
    EXPECT_TRUE(PodsOverTime(run).series.empty());
    run.pods.resize(2);
    run.pods[1].time = std::chrono::seconds(2);
    run.pods[1].pods[3] = 14;
    const auto chart = PodsOverTime(run);
    ASSERT_EQ(chart.series.size(), 1U);
    EXPECT_EQ(chart.series[0].name, "running");
    EXPECT_EQ(chart.series[0].points, (Points{{0, 0}, {2, 14}}));
    run.requests.emplace_back().start = std::chrono::seconds(100); // the run's begin
    EXPECT_EQ(PodsOverTime(run).series.at(0).points, (Points{{0, 0}, {2, 14}}));
}

} // namespace
} // namespace etcdlab::report
