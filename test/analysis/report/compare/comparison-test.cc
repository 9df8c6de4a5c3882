// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/comparison-report.h"
#include "analysis/study/compare/figures.h"
#include "test/analysis/printed.h"
#include "test/analysis/seed-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{
namespace
{

using test::Ms;

Summary
MakeRun(const std::string& scenario,
        std::map<std::string, std::map<std::string, LatencyStatistics>> latency)
{
    Summary s;
    s.facts.scenario = scenario;
    s.facts.seed = 1;
    s.facts.leader = "e2";
    s.facts.members = {{.name = "e1"}, {.name = "e2"}};
    s.ok = 300;
    s.throughputPerSecond = 2.2222;
    s.latency = std::move(latency);
    return s;
}

LatencyStatistics
Mean(double mean, double p99)
{
    LatencyStatistics s;
    s.count = 1;
    s.mean = mean;
    s.p99 = p99;
    return s;
}

/// The last line: one run of each tells nothing about differences.
const std::string SINGLE =
    "\nDifferences between single runs can be noise. Add --replications 10 to get confidence "
    "intervals.\n";

TEST(Comparison, RunsSideBySide)
{
    const Summary first =
        MakeRun("baseline",
                {{"put", {{"all", Mean(450, 710)}, {"e1", Mean(710, 710)}, {"e2", Mean(210, 210)}}},
                 {"linearizable_range", {{"all", Mean(450, 710)}}}});
    const Summary second =
        MakeRun("optimised", {{"put", {{"all", Mean(210, 215.5)}, {"e2", Mean(210, 215.5)}}}});
    EXPECT_EQ(Printed(report::CompareSummaries({first, second})),
              "  [1] baseline    leader e2, seed 1: 300 succeeded, 0 failed, throughput 2.22/s\n"
              "  [2] optimised   leader e2, seed 1: 300 succeeded, 0 failed, throughput 2.22/s\n"
              "\n"
              "latency in ms       member  [1] mean  [1] p99  [2] mean  [2] p99  [1]/[2]\n"
              "put                 all       450.00   710.00    210.00   215.50     2.14\n"
              "                    e1        710.00   710.00         -        -        -\n"
              "                    e2        210.00   210.00    210.00   215.50     1.00\n"
              "linearizable_range  all       450.00   710.00         -        -        -\n" +
                  SINGLE);
}

TEST(Comparison, ARunThatFailedSaysWhy)
{
    Summary first = MakeRun("baseline", {{"put", {{"all", Mean(450, 710)}}}});
    first.failed = 4;
    first.failures = {{"etcdserver: request timed out", 3}, {"unavailable", 1}};
    const Summary second = MakeRun("optimised", {{"put", {{"all", Mean(210, 215.5)}}}});
    EXPECT_EQ(Printed(report::CompareSummaries({first, second})),
              "  [1] baseline    leader e2, seed 1: 300 succeeded, 4 failed, throughput 2.22/s\n"
              "                  errors: 3 x etcdserver: request timed out, 1 x unavailable\n"
              "  [2] optimised   leader e2, seed 1: 300 succeeded, 0 failed, throughput 2.22/s\n"
              "\n"
              "latency in ms  member  [1] mean  [1] p99  [2] mean  [2] p99  [1]/[2]\n"
              "put            all       450.00   710.00    210.00   215.50     2.14\n"
              "\n"
              "other metrics    [1]  [2]\n"
              "failed requests    4    0\n" +
                  SINGLE);
}

TEST(Comparison, ThreeRunsAreAllComparedWithTheFirst)
{
    const auto run = [](double mean) {
        return MakeRun("x", {{"put", {{"all", Mean(mean, mean)}}}});
    };
    const std::string text = Printed(report::CompareSummaries({run(400), run(200), run(100)}));
    EXPECT_NE(text.find("[1]/[2]  [3] mean  [3] p99  [1]/[3]\n"), std::string::npos) << text;
    EXPECT_NE(text.find("2.00    100.00   100.00     4.00\n"), std::string::npos) << text;
}

TEST(Comparison, RequestsThatTimedOutHaveARowOfTheirOwn)
{
    auto first = MakeRun("a", {{"put", {{"all", Mean(5, 6)}}}});
    first.latencyWithTimeouts["put"] = first.latency["put"]["all"];
    auto second = first;
    second.latencyWithTimeouts["put"] = Mean(1000, 7000);
    second.latencyWithTimeouts["put"].count = 2;
    const auto text = Printed(report::CompareSummaries({first, second}));
    EXPECT_NE(
        text.find("put            all                     5.00     6.00      5.00     6.00     "
                  "1.00\n"
                  "               all, with timeouts      5.00     6.00   1000.00  7000.00     "
                  "0.01\n"),
        std::string::npos)
        << text;
}

TEST(Comparison, WhatHappenedIsSetSideBySide)
{
    auto calm = MakeRun("calm", {});
    calm.facts.version = "0.4.0";
    auto rough = calm;
    rough.facts.members[0].clientSentWireBytes = 2'500'000;
    auto& outcomes = rough.facts.outcomes.emplace();
    outcomes.writes.windows = {{Ms(1000), Ms(2500)}, {Ms(5000), Ms(5200)}};
    outcomes.leaderChanges = 2;
    outcomes.leaderless = Ms(900);
    auto old = calm;
    old.facts.version = "0.1.0";
    old.facts.outcomes.reset();
    EXPECT_EQ(report::EventTable({old, rough}).at(1).at(1), "-")
        << "without faults it wrote no outcomes";
    old.facts.outcomes.emplace();
    EXPECT_EQ(report::EventTable({old, rough}).at(1).at(1), "0");
    EXPECT_EQ(report::EventTable({old, rough}).at(3).at(1), "-")
        << "it counted no changes of the leader";
    calm.facts.outcomes.emplace();
    EXPECT_EQ(report::EventTable({calm, rough}),
              (std::vector<std::vector<std::string>>{{"other metrics", "[1]", "[2]"},
                                                     {"total write outage, s", "0", "1.7"},
                                                     {"longest write outage, s", "0", "1.5"},
                                                     {"leader changes", "0", "2"},
                                                     {"time without a leader, s", "0", "0.9"},
                                                     {"traffic with clients, MB", "0", "2.5"}}));
    EXPECT_TRUE(report::EventTable({calm, calm}).empty());
}

TEST(Comparison, OfNothingIsRefused)
{
    EXPECT_THROW(Printed(report::CompareSummaries({})), std::logic_error);
}

} // namespace
} // namespace etcdlab::study
