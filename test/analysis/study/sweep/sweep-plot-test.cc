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
                                        .requests = {300},
                                        .replications = {{0, 1}}});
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
              "unknown column \"distance\": did you mean \"distance_ms\"? Known: distance_ms, "
              "loss, route, put_ms");
    EXPECT_EQ(complaint({.x = {}, .metrics = {}, .panels = {}, .only = {{"route", "prox"}}}),
              "unknown value of route \"prox\": did you mean \"proxy\"? Known: direct, proxy");
}

TEST(SweepPlot, SeveralValuesOfAParameterAreAlternatives)
{
    auto sweep = SampleSweep();
    sweep.points.front().warnings = sweep.warnings = {{"drift", 2}};
    const auto shown = SelectPoints(
        sweep, {.only = {{"distance_ms", "20"}, {"route", "direct"}, {"distance_ms", "10"}}});
    EXPECT_EQ(shown.points.size(), 4U);
    EXPECT_TRUE(shown.warnings.empty());
}

TEST(SweepPlot, LabelsAndNotesLeaveNothingToGuess)
{
    auto sweep = SampleSweep();
    sweep.parameters = {"distance_ms", "loss", "leader", "zipped"};
    for (auto& point : sweep.points)
    {
        point.values.push_back(point.values[0]);
        point.texts = {"1ms", "50%", point.values[2].get<std::string>(), "1"};
    }
    const auto plot = MakePlot(sweep, {.x = "loss", .panels = {"distance_ms"}, .logY = true});
    EXPECT_EQ(plot.AxisLabel("loss"), "loss (%)");
    EXPECT_EQ(plot.xScale, 100);
    EXPECT_EQ(plot.lines.front(), "leader direct");
    EXPECT_EQ(
        plot.caveats,
        (std::vector<std::string>{"zipped changes with distance_ms", "8 error bars cut off"}));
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
    EXPECT_EQ(plot.caveats, std::vector<std::string>{"no put_ms in 3 of 24 runs"});
}

TEST(SweepPlot, AMetricOnTheXAxisFollowsTheLoadAlsoWhereThroughputFalls)
{
    ReportedSweep sweep{
        .name = "s", .parameters = {"clients"}, .metrics = {"per_s", "ms"}, .points = {}};
    sweep.points = {
        {.values = {100}, .ok = 2, .metrics = {{699, 701}, {140, 140}}, .requests = {0, 0}},
        {.values = {1}, .ok = 2, .metrics = {{100, 100}, {10, 10}}, .requests = {0, 0}},
        {.values = {10}, .ok = 2, .metrics = {{900, 900}, {11, 11}}, .requests = {0, 0}}};
    const auto table = output::PlotTable(MakePlot(sweep, {.x = "per_s"}));
    ASSERT_EQ(table.size(), 3U);
    EXPECT_EQ(table[1]["x"], 900);
    EXPECT_EQ(table[2]["clients"], 100);
    EXPECT_EQ(table[2]["mean"], 140) << "the first metric that is not x";
    EXPECT_NEAR(table[2]["x_low"].get<double>(), 700 - 12.706, 1e-3);
}

TEST(SweepPlot, AComparisonPairsRunsByTheirReplication)
{
    auto sweep = SampleSweep();
    const output::PlotChoice difference{.baseline = {{"route", "direct", false}}};
    const auto plot = MakePlot(sweep, difference);
    EXPECT_EQ(plot.comparison, "proxy − direct");
    ASSERT_EQ(plot.rows.size(), 6U);
    EXPECT_EQ(plot.rows[0].low, 1) << "the noise that both have cancels out";
    EXPECT_EQ(plot.rows[0].high, 1);
    EXPECT_EQ(MakePlot(sweep, {.baseline = {{"route", "direct"}}}).rows[0].mean, 6.0 / 5);

    sweep.points[0].metrics = {{6}}; // its first replication failed
    sweep.points[0].replications = {{1}};
    sweep.points.erase(sweep.points.begin() + 2); // a baseline has not run yet
    const auto partial = MakePlot(sweep, difference);
    ASSERT_EQ(partial.rows.size(), 5U);
    EXPECT_EQ(partial.rows[0].mean, 7 - 6);
    EXPECT_TRUE(output::PlotTable(partial)[0]["low"].is_null()) << "one pair has no interval";
    EXPECT_TRUE(partial.warnings.at(0).starts_with("1 of 6 points are omitted"));
    EXPECT_TRUE(partial.warnings.at(1).starts_with("Some runs are omitted"));
    EXPECT_EQ(
        MakePlot(SampleSweep(), {.logY = true, .baseline = {{"route", "proxy", false}}}).caveats,
        std::vector<std::string>{"6 points at or below zero not shown"});
}

TEST(SweepPlot, PointsThatDifferInMoreAreNotCompared)
{
    auto sweep = SampleSweep();
    sweep.points = {sweep.points[0], sweep.points[5]}; // direct at 5 ms, the proxy at 10 ms
    EXPECT_THROW(MakePlot(sweep, {.baseline = {{"route", "direct"}}}), InputError);
}

TEST(SweepPlot, TheCdfOfAMetricCountsRuns)
{
    ReportedSweep sweep{.name = "s", .parameters = {}, .metrics = {"failover_ms"}, .points = {}};
    sweep.points = {{.values = {}, .ok = 5, .metrics = {{30, 10, 20, 20}}}};
    const auto plot = MakePlot(sweep, {.cdf = "failover_ms"});
    EXPECT_EQ(output::PlotTable(plot).dump(),
              R"([{"metric":"failover_ms","value":10.0,"cdf":0.25,"runs":4,"requests":null},)"
              R"({"metric":"failover_ms","value":20.0,"cdf":0.75,"runs":4,"requests":null},)"
              R"({"metric":"failover_ms","value":30.0,"cdf":1.0,"runs":4,"requests":null}])");
    EXPECT_EQ(plot.caveats, std::vector<std::string>{"no failover_ms in 1 of 5 runs"});
}

TEST(SweepPlot, TheCdfOfLatencyIsExactAtEachRowAndKeepsItsTail)
{
    using std::chrono::milliseconds;
    constexpr int COUNT = 50'000;
    std::vector<RequestRecord> requests(COUNT + 3);
    for (int i = 0; i < COUNT + 3; ++i)
    {
        requests[i].operation = "put";
        requests[i].end = milliseconds(i + 1);
    }
    requests[COUNT].warmup = true;
    requests[COUNT + 1].outcome = "timeout";
    requests[COUNT + 2].operation = "txn";
    const ReportedSweep sweep{.name = "s",
                              .parameters = {},
                              .metrics = {"m"},
                              .points = {{.values = {}, .ok = 1, .metrics = {{1}}}}};
    const auto kept = [&](std::size_t, const auto& take) { take(requests); };
    EXPECT_EQ(MakePlot(sweep, {.cdf = "latency"}, kept).lines,
              (std::vector<std::string>{"put", "txn"}));
    const auto plot = MakePlot(sweep, {.only = {{"operation", "put"}}, .cdf = "latency"}, kept);
    EXPECT_EQ(plot.caveats, std::vector<std::string>{"1 of 50001 requests failed"});
    ASSERT_LT(plot.rows.size(), 1200U);
    for (const auto& row : plot.rows)
    {
        EXPECT_EQ(row.mean, std::stod(row.x) / COUNT);
    }
    EXPECT_EQ(plot.rows.back().x, "50000");
    EXPECT_EQ(plot.rows.end()[-20].x, "49981") << "each of the slowest";
}

} // namespace

} // namespace etcdlab::study
