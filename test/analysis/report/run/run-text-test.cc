// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/run/load-begin.h"
#include "analysis/report/run/run-text.h"
#include "helper/scenario/read-scenario.h"
#include "test/analysis/printed.h"
#include "test/analysis/report/run/made-run.h"

#include <gtest/gtest.h>

namespace etcdlab::report
{

namespace
{

using namespace std::chrono_literals;

/// Its place among the parts of a document, after the timelines, the short summary, the further findings
/// and the table of Kubernetes.
constexpr std::size_t TIMELINE = 2;
constexpr std::size_t RESULTS_BLOCK = 6;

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

/// Whether the run's text has this line, whatever the width of the labels' column.
testing::AssertionResult
HasField(const Document& document, const std::string& label, const std::string& text)
{
    const auto& fields = std::get<output::Fields>(document.parts.at(RESULTS_BLOCK).content).lines;
    const bool found = std::ranges::any_of(
        fields, [&](const Field& field) { return field.label == label && field.text == text; });
    return found ? testing::AssertionSuccess() : testing::AssertionFailure() << Printed(document);
}

TEST(RunText, OfARunWithoutTroubleIsAHeadlineAndABlockOfResults)
{
    auto run = Answered(1300);
    run.facts.offeredPerSecond = 3;
    EXPECT_EQ(Printed(RunDocument(run)),
              "Mean write latency was 4.5 ms.\n"
              "\n"
              "  Write latency   mean 4.5 ms   p50 4 ms   p99 9 ms   (1,300 successful requests)\n"
              "  Throughput      2.5/s of 3/s offered\n"
              "  Failed          none\n");
}

TEST(RunText, HasATableOnlyIfMembersDiffer)
{
    EXPECT_TRUE(RunDocument(MakeSummary(MadeRun())).parts.at(RESULTS_BLOCK + 1).IsEmpty());
    const MadeRun run([](int i) { return 10 + 10 * (i % 3); }, 99);
    EXPECT_EQ(Printed(RunDocument(MakeSummary(run)).parts.at(RESULTS_BLOCK + 1)),
              "  operation  member  requests  mean ms  p50 ms  p99 ms  max ms\n"
              "  put        all           99    20.00   20.00   30.00   30.00\n"
              "             e1            33    10.00   10.00   10.00   10.00\n"
              "             e2            33    20.00   20.00   20.00   20.00\n"
              "             e3            33    30.00   30.00   30.00   30.00\n");
}

TEST(RunText, JoinsTheOperationsOfAKind)
{
    MadeRun run([](int i) { return i == 0 ? 10 : 4; }, 4);
    run.requests[0].operation = "update";
    run.requests[3].operation = "list";
    const auto summary = MakeSummary(run);
    EXPECT_TRUE(HasField(RunDocument(summary), "Write latency", "mean 6 ms"));
    const auto text = Printed(RunDocument(summary, run.requests));
    EXPECT_NE(text.find("\n  Write latency   mean 6 ms   p50 4 ms   p99 "), std::string::npos)
        << text;
    EXPECT_NE(text.find(" ms   (3 successful requests)\n  Read latency    mean 4 ms   p50 4 ms   "
                        "p99 4 ms   (1 successful request)\n"),
              std::string::npos)
        << text;
    EXPECT_NE(text.find("\n  update "), std::string::npos) << text;
}

TEST(RunText, ShowsLatencyWithTimeouts)
{
    auto run = Answered(300);
    run.latencyWithTimeouts["put"] = {310, 230, 4, 5, 7000, 1, 7000};
    EXPECT_TRUE(HasField(
        RunDocument(run), "", "mean 230 ms   p50 4 ms   p99 7,000 ms   (310 including timeouts)"));
}

TEST(RunText, SaysWhatWentWrong)
{
    auto run = Answered(290);
    run.failed = 10;
    run.failures = {{"etcdserver: request timed out", 10}};
    auto& outcomes = run.facts.outcomes.emplace();
    outcomes.reigns = {{"e1", {1s, 5s}}, {"e2", {6s, 100s}}};
    outcomes.leaderChanges = 1;
    outcomes.leaderless = 1s;
    outcomes.serializable = {{ALL_MEMBERS, {50, 20, 30s, 150}}, {"e3", {20, 20, 30s, 150}}};
    outcomes.failover = {5s, 6s};
    outcomes.acknowledged = 290;
    run.facts.simulatedTime = 100s;
    run.facts.leader = "e2";
    EXPECT_EQ(
        Printed(RunDocument(run)),
        "10 of 300 requests failed.\n"
        "The cluster had 1 leader change.\n"
        "\n"
        "  Write latency   mean 4.5 ms   p50 4 ms   p99 9 ms   (290 successful requests)\n"
        "  Throughput      2.5/s\n"
        "  Failed          10 of 300 (3.33 %)\n"
        "                  10 x etcdserver: request timed out\n"
        "  Leader          e1 until 5 s, then e2 (1 change, 1 s without a leader)\n"
        "  Stale reads     20 of 20 serializable reads through e3, by up to 30 s or 150 revisions\n"
        "  Durability      No acknowledged write was lost.\n");
    RequestRecord first;
    first.warmup = true;
    auto second = first;
    second.start = 2104ms;
    second.warmup = false;
    EXPECT_EQ(LoadBeginText({first}), "");
    EXPECT_NE(LoadBeginText({first, second}).find(" 2.104 s"), std::string::npos);
    EXPECT_TRUE(HasField(RunDocument(run, {first, second}),
                         "Leader",
                         "e1 until 2.896 s, then e2 (1 change, 1 s without a leader)"));
}

TEST(RunText, DrawsTheWorstStateInEachCellOfATimeline)
{
    auto run = Answered(300);
    run.facts.loadBegin = 2s;
    auto& timelines = run.facts.timelines.emplace();
    timelines.end = 37s;
    timelines.commit = {{{7s, 7010ms}, OutageReason::ELECTION}};
    timelines.apiServers["api"] = {
        timelines.commit[0],
        {{7010ms, 12s}, OutageReason::CUT_OFF, 0.5},
        {.time = {32s, 37s}, .reason = OutageReason::NOT_RUNNING, .downAtEnd = true}};
    run.facts.clients = {.end = 32s, .badTime = 3s, .periods = {{{7s, 8s}, 1}, {{8s, 12s}, 0.5}}};
    EXPECT_EQ(Printed(RunDocument(run).parts.at(TIMELINE)),
              "                  0 s       10        20        30\n"
              "  Quorum          ███████████████████████████████████\n"
              "  Commit          █████·█████████████████████████████  except for 10 ms\n"
              "  API server api  █████·▒▒▒▒████████████████████·····  down from 30 s on, "
              "unavailable for 10 ms, partly for 5 s\n"
              "  Bad requests    _____▇▄▄▄▄____________________       3 bad seconds\n");
}

TEST(RunText, SaysWhereMembersStand)
{
    auto run = Answered(300);
    run.facts.members.push_back({.name = "e1", .site = "fra"});
    run.facts.members.push_back({.name = "e2"});
    EXPECT_TRUE(HasField(RunDocument(run), "Endpoint", "e1 (fra) served all successful requests"));
    EXPECT_EQ(ParseSummary(SummaryText(run), "s").facts.members, run.facts.members);
}

TEST(RunText, SaysWhatBecameOfChangesOfMembers)
{
    auto run = Answered(300);
    auto& outcomes = run.facts.outcomes.emplace();
    outcomes.memberChanges = {{"add-member", "e4", 5s, 5100ms, "etcdserver: unhealthy cluster"},
                              {"promote-member", "e4", 9s, std::nullopt, ""}};
    EXPECT_TRUE(HasField(RunDocument(run),
                         "Membership",
                         "add-member e4: etcdserver: unhealthy cluster, after 0.1 s"));
    EXPECT_TRUE(
        HasField(RunDocument(run), "", "promote-member e4: not finished at the end of the run"));
}

TEST(RunText, SaysWhoLed)
{
    auto run = Answered(300);
    run.facts.outcomes.emplace().reigns = {{"e1", {1s, 5s}}};
    EXPECT_TRUE(HasField(RunDocument(run), "Leader", "e1 for the whole run"));
}

TEST(RunText, SaysWhatTrafficCosts)
{
    auto run = Answered(300);
    run.traffic.bytesBetweenSitesPerRequest = 139'210;
    run.traffic.sites[{"ams", "fra"}] = {};
    EXPECT_TRUE(HasField(RunDocument(run), "Traffic", "139 kB per request between sites"));
    run.traffic.price = 0.1;
    run.traffic.pricePerMillionRequests = 2.784;
    EXPECT_TRUE(HasField(RunDocument(run),
                         "Traffic",
                         "139 kB per request between sites, $2.78 per million requests"));
    run.traffic.sites.clear();
    EXPECT_TRUE(HasField(RunDocument(run), "Traffic", "$2.78 per million requests"));
}

std::string
AssumedWith(const std::vector<std::string>& settings)
{
    return AssumptionsLine(
        ReadScenarioText(R"({"default_link": {"rtt": "1ms"}})", "mine", settings));
}

// The ssd profile is uniform from 0.8 to 2.5 ms: 0.8 + 0.99 x 1.7. The hdd: 4.2 + 0.99 x 12.5.
TEST(AssumptionsLine, NamesDiskCpuTransportAndVersion)
{
    EXPECT_EQ(AssumedWith({}),
              "30 requests/s (Poisson), ssd disk (fsync p99 2.48 ms), 4 uncalibrated CPU cores, "
              "etcd 3.6, TLS.");
    EXPECT_EQ(AssumedWith({"member.disk.sync_times=p50 1ms, p99 20ms",
                           "member.cpu.cores=1",
                           "client.tls=false",
                           "transport=message"}),
              "30 requests/s (Poisson), custom disk (fsync p99 20 ms; slow fsyncs do not come in "
              "bursts), 1 uncalibrated CPU core, etcd 3.6, no TLS, message transport.");
    EXPECT_EQ(
        AssumedWith(
            {R"(member_overrides.e2={"disk": "hdd", "cpu": {"cores": 2}, "version": "3.5"})"}),
        "30 requests/s (Poisson), disks that differ by member (fsync p99 2.48 to 16.6 ms), 2 to 4 "
        "CPU cores, etcd 3.5 and 3.6, TLS.");
}

TEST(AssumptionsLine, DescribesTheArrivalsOfAnOpenLoop)
{
    const auto load = [](const std::vector<std::string>& settings) {
        const auto line = AssumedWith(settings);
        return line.substr(0, line.find(", ssd disk"));
    };
    EXPECT_EQ(load({"topology.type=stacked"}), "30 requests/s (Poisson)");
    EXPECT_EQ(load({"topology.type=stacked", "workload.rate=5/s"}), "15 requests/s (Poisson)");
    EXPECT_EQ(load({"workload.arrivals=even"}), "30 requests/s (evenly spaced)");
    EXPECT_EQ(load({"workload.concurrency=4"}), "4 requests in flight");
}

TEST(RunText, WithoutAnAnswerSaysSo)
{
    auto run = Answered(0);
    run.failed = 3;
    EXPECT_TRUE(Printed(RunDocument(run)).starts_with("All 3 requests failed.\n"));
}

} // namespace

} // namespace etcdlab::report
