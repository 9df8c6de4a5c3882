// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-plot.h"
#include "model/base/errors.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

/// Three distances, two routes, two losses; each mean is the distance, and one more behind the proxy.
ReportedSweep
SampleSweep()
{
    ReportedSweep sweep{.name = "s",
                        .parameters = {"distance_ms", "loss", "route"},
                        .metrics = {"put_ms"},
                        .points = {}};
    for (const int distance : {5, 10, 20})
    {
        for (const double loss : {0.0, 0.5})
        {
            for (const char* route : {"direct", "proxy"})
            {
                const double mean = distance + (route[0] == 'p' ? 1 : 0);
                sweep.points.push_back({.values = {distance, loss, route},
                                        .ok = 2,
                                        .failed = 0,
                                        .metrics = {{mean - 1, mean + 1}},
                                        .requests = {300}});
            }
        }
    }
    return sweep;
}

TEST(SweepPlot, ChoosesAxisPanelsAndLines)
{
    const auto plot = MakePlot(SampleSweep(), {});
    EXPECT_EQ(plot.choice.x, "distance_ms") << "the number with the most values";
    EXPECT_EQ(plot.panels, (std::vector<std::string>{"loss 0", "loss 0.5"}));
    EXPECT_EQ(plot.lines, (std::vector<std::string>{"direct", "proxy"}));
    ASSERT_EQ(plot.rows.size(), 12U);
    EXPECT_EQ(plot.rows[4].line, "proxy");
    EXPECT_EQ(plot.rows[4].x, "10");
    EXPECT_EQ(plot.rows[4].mean, 11);
    EXPECT_NEAR(plot.rows[4].high, 11 + 12.706, 1e-3) << "Student's t for one degree of freedom";
    EXPECT_TRUE(
        output::PlotCsv(plot).starts_with("panel,line,x,mean,low,high,runs,requests,series,place\n"
                                          "loss 0,direct,5,5,-7.706205,17.706205,2,300,"));
}

TEST(SweepPlot, PanelsHaveOneScaleAndSamplesNoLines)
{
    // From 5 - 12.7 to 21 + 12.7, and 3 % more at each end; the first panel alone has no 21.
    const auto script = output::GnuplotScript(MakePlot(SampleSweep(), {}), "s");
    EXPECT_NE(script.find("set yrange [-8.948"), script.rfind("set yrange [-8.948")) << script;
    EXPECT_EQ(
        output::GnuplotScript(MakePlot(SampleSweep(), {.ownScales = true}), "s").find("range"),
        std::string::npos);
    auto sampled = SampleSweep();
    sampled.sampled = {0};
    EXPECT_EQ(output::GnuplotScript(MakePlot(sampled, {}), "s").find("yerrorlines"),
              std::string::npos);
}

TEST(SweepPlot, ShowsWhatIsAskedFor)
{
    const auto plot = MakePlot(
        SampleSweep(),
        {.x = "route", .metrics = {}, .panels = {"distance_ms"}, .only = {{"loss", "0.5"}}});
    EXPECT_EQ(plot.panels.size(), 3U);
    EXPECT_EQ(plot.lines, std::vector<std::string>{""});
    EXPECT_EQ(plot.words, (std::vector<std::string>{"direct", "proxy"}));
    const auto complaint = [](output::PlotChoice choice) {
        return WhatIsThrown<InputError>([&] { MakePlot(SampleSweep(), std::move(choice)); });
    };
    EXPECT_EQ(complaint({.x = "distance", .metrics = {}, .panels = {}, .only = {}}),
              "unknown parameter \"distance\": did you mean \"distance_ms\"? Known: distance_ms, "
              "loss, route");
    EXPECT_EQ(complaint({.x = {}, .metrics = {}, .panels = {}, .only = {{"route", "prox"}}}),
              "unknown value of route \"prox\": did you mean \"proxy\"? Known: direct, proxy");
}

TEST(SweepPlot, FindsALinesRowsWhateverItIsCalled)
{
    auto sweep = SampleSweep();
    for (auto& point : sweep.points)
    {
        point.values[2] = point.values[2] == "proxy" ? "leader, \"proxy\"" : "leader, plain";
    }
    const auto script = output::GnuplotScript(MakePlot(sweep, {}), "s");
    const auto series = output::SeriesOf("loss 0.5", "leader, \"proxy\"");
    EXPECT_NE(script.find("(of(" + series + ", 10)):(of(" + series + ", 4))"), std::string::npos)
        << script;
    EXPECT_NE(script.find("title 'leader, \"proxy\"'"), std::string::npos);
    // Along the axis: plain and proxy at each distance.
    const auto words = output::PlotCsv(MakePlot(
        sweep, {.x = "route", .metrics = {}, .panels = {"loss"}, .only = {{"loss", "0"}}}));
    EXPECT_NE(words.find(output::SeriesOf("loss 0", "5 ms distance") + ",2\n"), std::string::npos)
        << words;
}

TEST(SweepPlot, LeavesOutWhatAPointDoesNotHave)
{
    auto sweep = SampleSweep();
    sweep.metrics = {"lacking_ms", "put_ms"};
    for (auto& point : sweep.points)
    {
        point.metrics.insert(point.metrics.begin(), std::vector<double>{});
        point.requests.insert(point.requests.begin(), 0);
    }
    sweep.points[0].metrics[1].clear();
    sweep.points[1].metrics[1].pop_back();
    const auto plot = MakePlot(sweep, {});
    EXPECT_EQ(plot.choice.metrics, std::vector<std::string>{"put_ms"}) << "the first with numbers";
    EXPECT_EQ(plot.rows.size(), 11U);
    EXPECT_NE(output::PlotCsv(plot).find("loss 0,proxy,5,5,5,5,1,300,"), std::string::npos)
        << output::PlotCsv(plot);
    EXPECT_EQ(WhatIsThrown<InputError>([&] {
                  MakePlot(sweep, {.x = {}, .metrics = {"lacking_ms"}, .panels = {}, .only = {}});
              }),
              "expected runs with numbers in the column lacking_ms, found none");
}

} // namespace

} // namespace etcdlab::study
