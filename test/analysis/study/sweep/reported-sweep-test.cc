// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/renderers.h"
#include "analysis/report/sweep/sweep-report.h"
#include "analysis/study/sweep/reported-sweep.h"

#include <gtest/gtest.h>

#include <cmath>

namespace etcdlab::study
{
namespace
{

using Json = nlohmann::json;

/// A grid of delay by leader; "twice" is told by the delay, and "same" is the same everywhere. The metric: delay + 10 behind e2.
ReportedSweep
Grid()
{
    ReportedSweep sweep{
        "grid", {"delay_ms", "twice_ms", "leader", "same"}, {"mean_ms", "verdict"}, {}};
    for (const double delay : {30.0, 10.0, 20.0})
    {
        for (const char* leader : {"e2", "e1"})
        {
            const double mean = delay + (leader[1] == '2' ? 10 : 0);
            sweep.points.push_back(
                {{delay, 2 * delay, leader, 7}, 2, 0, {{mean - 1, mean + 1}, {}}});
        }
    }
    return sweep;
}

TEST(ReportedSweep, MeansHaveTheIntervalOfTheirRuns)
{
    const auto mean = MetricAt(Grid().points[0], 0);
    EXPECT_DOUBLE_EQ(mean.mean, 40);
    EXPECT_NEAR(mean.halfWidth, 12.706, 0.001)
        << "Student's t, one degree of freedom: 12.706 * sqrt(2) / sqrt(2)";
    EXPECT_EQ(MetricAt(Grid().points[0], 1).count, 0U);
}

TEST(ReportedSweep, FreeParametersAreThoseThatOthersDoNotTell)
{
    EXPECT_EQ(FreeParameters(Grid()), (std::vector<std::size_t>{0, 2}));
    ReportedSweep random{"random", {"a", "b"}, {"m"}, {}};
    for (const double a : {0.3, 0.1, 0.2})
    {
        random.points.push_back({{a, 1 - a * a}, 1, 0, {{a}}});
    }
    EXPECT_EQ(FreeParameters(random).size(), 2U) << "that all values differ tells nothing";
}

TEST(ReportedSweep, WhatWasDerivedIsNotFree)
{
    ReportedSweep sweep{"products", {"p", "q", "rtt"}, {"m"}, {}, {2}};
    for (const double p : {1e-7, 2e-7})
    {
        for (const double q : {1.0, 2.0})
        {
            sweep.points.push_back({{p, q, 1e9 * p * q}, 1, 0, {{p * q}}});
        }
    }
    EXPECT_EQ(FreeParameters(sweep), (std::vector<std::size_t>{0, 1}));
    EXPECT_EQ(ValueText(1e-7), "1e-07");
    EXPECT_EQ(ValueText(0.1 + 0.2), "0.3");
    EXPECT_NE(output::PartJson(report::SweepReport(sweep, "").sections[0].parts.back())
                  .dump()
                  .find(R"(["q \\ p","1e-07","2e-07"])"),
              std::string::npos);
}

TEST(ReportedSweep, ValuesAreSorted)
{
    EXPECT_EQ(DistinctValues(Grid(), 0), (std::vector<Json>{10, 20, 30}));
    EXPECT_EQ(DistinctValues(Grid(), 2), (std::vector<Json>{"e2", "e1"}));
}

// Means of 10, 20, 30 and 20, 30, 40: variance 66.67 + 25 = 91.67; by delay 66.67, by leader 25.
TEST(ReportedSweep, VarianceIsSharedOutByMeans)
{
    EXPECT_NEAR(ShareOfVariance(Grid(), 0, 0), 66.6667 / 91.6667, 1e-4);
    EXPECT_NEAR(ShareOfVariance(Grid(), 2, 0), 25 / 91.6667, 1e-4);
    EXPECT_EQ(ShareOfVariance(Grid(), 3, 0), 0);
    EXPECT_EQ(ShareOfVariance(Grid(), 0, 1), 0) << "no numbers, no variance";
}

TEST(ReportedSweep, ManyValuesAreCorrelatedByRank)
{
    ReportedSweep sweep{"samples", {"a", "b"}, {"m"}, {}};
    for (int i = 0; i < 50; ++i)
    {
        const double a = i;
        sweep.points.push_back({{a, (i * 7) % 50}, 1, 0, {{std::exp(-a)}}});
    }
    EXPECT_NEAR(ShareOfVariance(sweep, 0, 0), 1, 1e-9) << "it falls with a, however crookedly";
    EXPECT_LT(ShareOfVariance(sweep, 1, 0), 0.1);
}

// Ranks 0, 1, 2, 3 against 1, 3, 0, 2: the products of their distances from 1.5 add up to 0.
TEST(ReportedSweep, FewSamplesDoNotMakeEveryParameterExplainAll)
{
    const ReportedSweep sweep{
        "few",
        {"a"},
        {"m"},
        {{{0}, 1, 0, {{1}}}, {{1}, 1, 0, {{3}}}, {{2}, 1, 0, {{0}}}, {{3}, 1, 0, {{2}}}}};
    EXPECT_EQ(ShareOfVariance(sweep, 0, 0), 0);
}

TEST(SweepReport, HasLinesSharesAHeatMapAndAllPoints)
{
    const auto report = report::SweepReport(Grid(), "my grid.db");
    const auto line = output::PartJson(report.parts.at(0)).at("series").at(0);
    EXPECT_EQ(line.at("name"), "leader=e2");
    EXPECT_EQ(line.at("points"), nlohmann::ordered_json::parse("[[10,20],[20,30],[30,40]]"));
    EXPECT_NEAR(line.at("half_widths").at(0).get<double>(), 12.706, 0.001);
    const auto& parts = report.sections.at(0).parts;
    EXPECT_EQ(report.sections[0].gist, "10 to 40");
    EXPECT_EQ(output::PartJson(parts.at(0)).at("text"),
              "It ranges from 10 at delay_ms=10, leader=e1 to 40 at delay_ms=30, leader=e2.");
    EXPECT_NEAR(
        output::PartJson(parts.at(2))["groups"][0]["bars"][0]["value"].get<double>(), 72.7, 0.05);
    EXPECT_EQ(output::PartJson(parts.at(3)).at("rows").at(1),
              (nlohmann::ordered_json{"e2", 20, 30, 40}));
    EXPECT_EQ(output::PartJson(parts.at(3)).at("heat").at(0),
              (nlohmann::ordered_json{0, 1.0 / 3, 2.0 / 3, 1}));
    EXPECT_EQ(output::PartJson(report.sections.at(1).parts.at(0)).at("rows").at(0),
              (nlohmann::ordered_json{
                  "point", "delay_ms", "leader", "mean_ms", "+-", "ok", "twice_ms", "same"}));
    EXPECT_EQ(report.next.at(0).answer, "The value of mean_ms is 10 at delay_ms=10, leader=e1.");
    EXPECT_EQ(report.next.at(2).command, "etcdlab export csv 'my grid.db'");
}

TEST(SweepReport, HasAllDigitsAndNothingForWhatIsNotFinite)
{
    const ReportedSweep sweep{
        "wide", {"a"}, {"m"}, {{{1}, 2, 0, {{1e308, 0}}}, {{2}, 1, 0, {{0.123456789}}, {}, 7}}};
    const auto report = report::SweepReport(sweep, "");
    const auto rows = output::PartJson(report.sections.back().parts.at(0)).at("rows");
    EXPECT_EQ(rows.at(1).dump(), "[0,1,5e+307,null,2]");
    EXPECT_EQ(rows.at(2).dump(), "[7,2,0.123456789,null,1]");
}

TEST(SweepReport, ManyChoicesAreMarksOverWhatMattersMost)
{
    ReportedSweep sweep{"samples", {"a", "b"}, {"m"}, {}};
    for (int i = 0; i < 50; ++i)
    {
        sweep.points.push_back({{double((i * 7) % 50), double(i)}, 1, 0, {{double(i)}}});
    }
    const auto report = report::SweepReport(sweep, "");
    EXPECT_EQ(output::PartJson(report.parts.at(0)).at("kind"), "points");
    EXPECT_EQ(output::PartJson(report.parts.at(0)).at("x"), "b");
    EXPECT_FALSE(output::PartJson(report.sections.at(0).parts.back()).contains("heat"));
}

TEST(SweepReport, OfNothingButFailuresSaysSo)
{
    const ReportedSweep sweep{"none",
                              {"a"},
                              {"m"},
                              {{{1}, 0, 2, {{}}}},
                              {},
                              {{2, RunStatus::CRASHED, "took <long>", "y"}}};
    const auto report = report::SweepReport(sweep, "");
    EXPECT_EQ(report.headline.Text(), "2 of 2 runs ended without a result.\n");
    EXPECT_EQ(report.next.at(0).command, "y");
    EXPECT_NE(output::HtmlPage(report).find("took \\u003clong>"), std::string::npos);
}

} // namespace
} // namespace etcdlab::study
