// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/run-text.h"
#include "analysis/results/load-begin.h"
#include "test/analysis/printed.h"

#include <gtest/gtest.h>

namespace etcdlab::report
{

namespace
{

using namespace std::chrono_literals;

Summary
Answered(std::uint64_t ok)
{
    Summary run;
    run.facts.scenario = "mine";
    run.ok = ok;
    run.throughputPerSecond = 2.5;
    if (ok > 0)
    {
        const LatencyStatistics latency{ok, 4.5, 4, 5, 9, 1, 10};
        run.latency["put"] = {{ALL_MEMBERS, latency}, {"e1", latency}};
        run.latencyWithTimeouts["put"] = latency;
    }
    return run;
}

TEST(RunText, OfARunWithoutTroubleIsTheAnswerAndHowFastItWas)
{
    EXPECT_EQ(Printed(RunDocument(Answered(300))),
              "A write took 4.5 ms on average.\n"
              "All 300 requests were answered. That is 2.5 a second.\n"
              "\n"
              "latency in ms  through  requests  mean   p50   p99    max\n"
              "put            all           300  4.50  4.00  9.00  10.00\n"
              "               e1            300  4.50  4.00  9.00  10.00\n"
              "2.50 answers per second\n");
}

TEST(RunText, SaysWhatWentWrong)
{
    auto run = Answered(290);
    run.failed = 10;
    run.failures = {{"etcdserver: request timed out", 10}};
    auto& outcomes = run.facts.outcomes.emplace();
    outcomes.writes.windows = {{5s, 6500ms}, {8s, 8500ms}};
    outcomes.silences = {{"api", {600ms, 1700ms}}};
    outcomes.reigns = {{"e1", {1s, 5s}}, {"e2", {6s, 100s}}};
    outcomes.leaderChanges = 1;
    outcomes.leaderless = 1s;
    outcomes.serializable = {{ALL_MEMBERS, {50, 20, 30s, 150}}, {"e3", {20, 20, 30s, 150}}};
    const auto text = Printed(RunDocument(run));
    EXPECT_TRUE(text.starts_with("Writes stopped twice, for 2 s in all and 1.5 s at the "
                                 "longest.\n10 of 300 requests failed. "))
        << text;
    EXPECT_TRUE(text.ends_with(
        "\nWhat went wrong, in s of simulated time:\n"
        "  failed: 10 x etcdserver: request timed out\n"
        "  writes interrupted: 2 times, 2 s in all: from 5 to 6.5 s, 8 to 8.5 s\n"
        "  leaders: changed once, none for 1 s in all: e1 until 5 s, e2 until 100 s\n"))
        << text;
    RequestRecord first;
    first.warmup = true;
    auto second = first;
    second.start = 2104ms;
    second.warmup = false;
    EXPECT_EQ(LoadBeginText({first}), "");
    EXPECT_NE(Printed(RunDocument(run, {first, second}))
                  .find("\nWhat went wrong, in s of simulated time (the measured load began at "
                        "2.104 s, and faults count from there):\n"),
              std::string::npos);
    EXPECT_NE(
        text.find("\n2.50 answers per second; longest time without one: api 0.6 s (to a write "
                  "1.7 s)\n"
                  "serializable reads through e3: 20 of 20 lacked writes, and were up to 30 s "
                  "or 150 revisions old\n\n"),
        std::string::npos)
        << text;
}

TEST(RunText, SaysWhereMembersStand)
{
    auto run = Answered(300);
    run.facts.members.push_back({.name = "e1", .site = "fra"});
    EXPECT_NE(Printed(RunDocument(run)).find("\n               e1 (fra)       300  "),
              std::string::npos)
        << Printed(RunDocument(run));
    EXPECT_EQ(ParseSummary(SummaryText(run), "s").facts.members, run.facts.members);
}

TEST(RunText, SaysWhatBecameOfChangesOfMembers)
{
    auto run = Answered(300);
    auto& outcomes = run.facts.outcomes.emplace();
    outcomes.memberChanges = {{"add-member", "e4", 5s, 5100ms, "etcdserver: unhealthy cluster"},
                              {"promote-member", "e4", 9s, std::nullopt, ""}};
    EXPECT_NE(Printed(RunDocument(run))
                  .find("\nadd-member e4: etcdserver: unhealthy cluster, after 0.1 s\n"
                        "promote-member e4: not done at the end\n"),
              std::string::npos)
        << Printed(RunDocument(run));
}

TEST(RunText, SaysWhoLed)
{
    auto run = Answered(300);
    run.facts.outcomes.emplace().reigns = {{"e1", {1s, 5s}}};
    EXPECT_TRUE(Printed(RunDocument(run)).ends_with("\ne1 led all the time\n"))
        << Printed(RunDocument(run));
}

TEST(RunText, SaysWhatTrafficCosts)
{
    auto run = Answered(300);
    run.traffic.bytesBetweenSitesPerRequest = 139'210;
    run.traffic.sites[{"ams", "fra"}] = {};
    EXPECT_TRUE(Printed(RunDocument(run)).ends_with("\nBetween sites: 139 kB per request\n"))
        << Printed(RunDocument(run));
    run.traffic.price = 0.1;
    run.traffic.pricePerMillionRequests = 2.784;
    EXPECT_TRUE(Printed(RunDocument(run))
                    .ends_with("\nBetween sites: 139 kB per request, $2.78 per million requests\n"))
        << Printed(RunDocument(run));
    run.traffic.sites.clear();
    EXPECT_TRUE(Printed(RunDocument(run)).ends_with("\nTraffic: $2.78 per million requests\n"))
        << Printed(RunDocument(run));
}

TEST(RunText, WithoutAnAnswerSaysSo)
{
    auto run = Answered(0);
    run.failed = 3;
    EXPECT_TRUE(Printed(RunDocument(run)).starts_with("None of 3 requests was answered.\n"));
}

} // namespace

} // namespace etcdlab::report
