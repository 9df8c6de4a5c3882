// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/side-by-side.h"
#include "analysis/report/emulation-report.h"
#include "test/analysis/printed.h"

#include <gtest/gtest.h>

namespace etcdlab::real
{
namespace
{

Summary
WithMean(double mean)
{
    Summary run;
    run.facts.scenario = "s";
    run.facts.outcomes.emplace();
    run.latency["put"][ALL_MEMBERS] = {.count = 1, .mean = mean, .p50 = 100, .p90 = 100};
    run.throughputPerSecond = 10;
    return run;
}

TEST(SideBySide, AFigureHasTheMeanOfAllSeedsAndTheirRange)
{
    const auto figures = PairFigures(WithMean(100), {WithMean(90), WithMean(100), WithMean(110)});
    ASSERT_EQ(figures.size(), 4U);
    EXPECT_EQ(figures[0].what, "put, mean");
    EXPECT_DOUBLE_EQ(figures[0].simulated, 100);
    EXPECT_DOUBLE_EQ(figures[0].least, 90);
    EXPECT_DOUBLE_EQ(figures[0].greatest, 110);
}

TEST(SideBySide, TheAnswerIsTheLargestErrorThatChanceDoesNotExplain)
{
    auto within = WithMean(104);
    within.throughputPerSecond = 10.001; // outside the range, but by 0.0 %
    const auto text = Printed(
        report::SideBySideDocument(within, PairFigures(within, {WithMean(90), WithMean(110)})));
    EXPECT_EQ(text.substr(0, text.find('\n')), "s: the simulation agrees with real etcd.");
    const auto outside = WithMean(125);
    const auto other = Printed(
        report::SideBySideDocument(outside, PairFigures(outside, {WithMean(90), WithMean(110)})));
    EXPECT_EQ(other.substr(0, other.find('\n')),
              "s: the simulation's largest error is -20.0 %, for put, mean.");
}

TEST(SideBySide, AFaultAddsTheOutageOfTheApiAndTheTakeoverTimes)
{
    using namespace std::chrono_literals;
    auto run = WithMean(100);
    auto& availability = run.kubernetes.emplace().availability.emplace();
    EXPECT_EQ(PairFigures(run, {run}).front().what, "put, requests");

    availability.api = {1s, {{3s, 5s}}, {{3s, 9s}, {20s, 21s}}};
    availability.controllersIdle = 18s;
    availability.schedulerIdle = 17s;
    std::map<std::string, double> values;
    for (const auto& figure : PairFigures(run, {run}))
    {
        values[figure.what] = figure.emulated;
    }
    const decltype(values) expected = {{"API unavailable", 2},
                                       {"API degraded", 7},
                                       {"takeover, kube-controller-manager", 18},
                                       {"takeover, kube-scheduler", 17}};
    EXPECT_EQ(values, expected);
}

} // namespace
} // namespace etcdlab::real
