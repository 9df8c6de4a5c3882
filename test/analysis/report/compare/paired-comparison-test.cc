// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-report.h"
#include "analysis/report/compare/paired-comparison.h"
#include "test/analysis/printed.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{
namespace
{

/// Runs with seeds 1, 2, … whose puts all take so many milliseconds.
std::vector<Summary>
Runs(const std::string& scenario, const std::vector<double>& means)
{
    std::vector<Summary> runs;
    for (const double mean : means)
    {
        LatencyStatistics statistics;
        statistics.count = 1;
        statistics.mean = statistics.p50 = statistics.p90 = statistics.p99 = mean;
        Summary run;
        run.facts.scenario = scenario;
        run.facts.seed = runs.size() + 1;
        run.ok = 300;
        run.throughputPerSecond = 5;
        run.latency = {{"put", {{ALL_MEMBERS, statistics}}}};
        runs.push_back(run);
    }
    return runs;
}

// Student's t with one degree of freedom is 12.706 at 97.5 %. 10 and 12: 11 +- 12.706 sqrt(2)/sqrt(2). 8 and 9: 8.5 +- half
// of that. Differences 2 and 3: 2.5 +- half of it. Ratios 1.25 and 1.3333: 1.2917 +- 12.706 / 24.
TEST(PairedComparison, AnIntervalThatHoldsZeroShowsNoDifference)
{
    EXPECT_EQ(
        Printed(report::CompareReplications({Runs("a", {10, 12}), Runs("b", {8, 9})})),
        "  [1] a   leader none: 600 succeeded, 0 failed\n"
        "  [2] b   leader none: 600 succeeded, 0 failed\n"
        "\n"
        "Means over seeds 1 to 2; +- is the half-width of the 95 % confidence interval "
        "(Student's t).\n"
        "\n"
        "latency in ms                              [1]           [2]     [1] - [2]       [1]/[2]\n"
        "put            mean             11.00 +- 12.71  8.50 +- 6.35  2.50 +- 6.35  1.29 +- 0.53\n"
        "               p50              11.00 +- 12.71  8.50 +- 6.35  2.50 +- 6.35  1.29 +- 0.53\n"
        "               p90              11.00 +- 12.71  8.50 +- 6.35  2.50 +- 6.35  1.29 +- 0.53\n"
        "               p99              11.00 +- 12.71  8.50 +- 6.35  2.50 +- 6.35  1.29 +- 0.53\n"
        "each run       throughput, 1/s    5.00 +- 0.00  5.00 +- 0.00  0.00 +- 0.00  1.00 +- 0.00\n"
        "\n"
        "put: no significant difference in mean latency between a and b, because the "
        "interval 2.50 +- 6.35 ms includes 0. More seeds narrow the interval.\n");
}

// 10 and 20 against 8 and 18: alone each is known to +- 63.5 only, the pairs' difference exactly.
TEST(PairedComparison, PairsShowWhatSingleRunsDoNot)
{
    const auto text =
        Printed(report::CompareReplications({Runs("a", {10, 20}), Runs("b", {8, 18})}));
    EXPECT_NE(text.find("15.00 +- 63.53"), std::string::npos) << text;
    EXPECT_NE(text.find("put: mean latency is 2.00 +- 0.00 ms higher with a than with b (ratio "
                        "1.18 +- 0.88).\n"),
              std::string::npos)
        << text;
    EXPECT_NE(Printed(report::CompareReplications({Runs("b", {8, 18}), Runs("a", {10, 20})}))
                  .find("put: mean latency is 2.00 +- 0.00 ms lower with b than with a"),
              std::string::npos);
}

TEST(PairedComparison, WhatOneLacksIsADash)
{
    auto others = Runs("b", {8, 9});
    others[1].latency.clear();
    others[1].failed = 300;
    const auto text = Printed(report::CompareReplications({Runs("a", {10, 12}), others}));
    EXPECT_NE(text.find("[2] b   leader none: 600 succeeded, 300 failed (latency is that of "
                        "successful requests)\n"),
              std::string::npos)
        << text;
    EXPECT_NE(text.find("put            mean             11.00 +- 12.71                  -         "
                        "          -             -\n"),
              std::string::npos)
        << text;
    EXPECT_NE(text.find("failed requests: 0 of 600 with a, 300 of 900 with b.\n"),
              std::string::npos)
        << text;
    EXPECT_EQ(text.find("put: "), std::string::npos) << "nothing follows for latencies";
}

// 0 and 0 failures against 4 and 250: the interval of the difference holds 0, and yet they differ.
TEST(PairedComparison, ASideWithoutFailuresAndOneWithSomeDiffer)
{
    auto others = Runs("b", {10, 12});
    others[0].failed = 4;
    others[1].failed = 250;
    const auto text = Printed(report::CompareReplications({Runs("a", {10, 12}), others}));
    EXPECT_NE(text.find("\nfailed requests: 0 of 600 with a, 254 of 854 with b.\n"),
              std::string::npos)
        << text;
}

// Answered requests take as long, but one in b timed out: 10 and 12 ms against 510 and 512.
TEST(PairedComparison, RequestsThatTimedOutCountAsLatency)
{
    auto others = Runs("b", {10, 12});
    for (auto& run : others)
    {
        auto& whole = run.latencyWithTimeouts["put"] = run.latency["put"][ALL_MEMBERS];
        whole.mean += 500;
        whole.count += 1;
    }
    const auto text = Printed(report::CompareReplications({Runs("a", {10, 12}), others}));
    EXPECT_NE(
        text.find("put: mean latency with timeouts is 500.00 +- 0.00 ms lower with a than with b"),
        std::string::npos)
        << text;
    EXPECT_NE(text.find("mean, with timeouts"), std::string::npos) << text;
}

// 1.5 and 1.5 s of interruptions against none.
TEST(PairedComparison, TroubleThatDiffersIsSaid)
{
    auto others = Runs("b", {10, 12});
    for (auto& run : others)
    {
        run.facts.outcomes.emplace().writes.windows = {
            {Duration{0}, std::chrono::milliseconds(1500)}};
    }
    auto runs = std::vector{Runs("a", {10, 12}), others};
    EXPECT_EQ(Printed(report::CompareReplications(runs)).find("less with a"), std::string::npos)
        << "it is unknown";
    for (auto& run : runs[0])
    {
        run.facts.outcomes.emplace();
    }
    EXPECT_NE(Printed(report::CompareReplications(runs))
                  .find("\ntotal write outage, s: 1.50 +- 0.00 less with a than with b.\n"),
              std::string::npos)
        << Printed(report::CompareReplications(runs));
    const auto json = report::ReplicationsJson(runs, {});
    EXPECT_EQ(json.at("seeds").dump(), "[1,2]");
    EXPECT_EQ(json.at("figures").at(4).dump(),
              R"({"about":"each run","figure":"writes interrupted, s","values":)"
              R"([{"mean":0.0,"half_width":0.0},{"mean":1.5,"half_width":0.0}],)"
              R"("first_minus_this":[{"mean":-1.5,"half_width":0.0}]})");
}

TEST(PairedComparison, SaysWhenItIsPartOfWhatWasAskedFor)
{
    const auto text = Printed(report::CompareReplications(
        {Runs("a", {10, 12}), Runs("b", {8, 9})},
        {{3, "b: the process took too long"}, {4, "interrupted"}, {5, "interrupted"}}));
    EXPECT_NE(text.find("\nPARTIAL: means over 2 of the 5 seeds 1 to 5; +- is the half-width of "
                        "the 95 % confidence interval (Student's t).\n"
                        "missing: seed 3: b: the process took too long\n"
                        "missing: seeds 4 to 5: interrupted\n"),
              std::string::npos)
        << text;
}

TEST(PairedComparison, IsPartialWithOneSeedToo)
{
    const Comparison comparison{{{{}, Runs("a", {10})}, {{}, Runs("b", {8})}},
                                {{2, "interrupted"}}};
    const auto text = Printed(report::ComparisonDocument(comparison).parts);
    EXPECT_NE(text.find("PARTIAL: means over 1 of the 2 seeds 1 to 2."), std::string::npos) << text;
    EXPECT_EQ(report::ComparisonJson(comparison).at("missing").at(0).at("seed"), 2);
}

TEST(PairedComparison, TakesPairs)
{
    EXPECT_THROW(Printed(report::CompareReplications({})), std::logic_error);
    EXPECT_THROW(Printed(report::CompareReplications({Runs("a", {1}), Runs("b", {1})})),
                 std::logic_error);
    EXPECT_THROW(Printed(report::CompareReplications({Runs("a", {1, 2}), Runs("b", {1})})),
                 std::logic_error);
}

} // namespace
} // namespace etcdlab::study
