// SPDX-License-Identifier: GPL-2.0-only
// Whole runs over shared lines, routers, queue disciplines, traces and other programs' traffic.
#include "analysis/output/text.h"
#include "analysis/report/run/line-parts.h"
#include "analysis/report/run/run-headline.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <random>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

constexpr const char* BACKUP = R"(background.backup={"from": "fra", "to": "ams"})";

/// A line of 4 Mbit/s and 20 ms, which takes 3 ms for a full packet and queues 40 of them.
FinishedRun
RunOnThinLine(std::vector<std::string> settings)
{
    settings.insert(settings.begin(),
                    {"links.ams-fra.rate=4Mbps", "links.ams-fra.queue=40p", "workload.count=60"});
    return RunShipped("shared-line", settings);
}

FinishedRun
RunJson(const nlohmann::json& scenario, const std::vector<std::string>& settings = {})
{
    std::vector<std::string> all = {"links=null"};
    for (const auto& [key, value] : scenario.items())
    {
        all.push_back(key + "=null");
        all.push_back(key + "=" + value.dump());
    }
    all.insert(all.end(), settings.begin(), settings.end());
    return RunShipped("shared-line", all);
}

bool
Warns(const FinishedRun& run, const std::string& code)
{
    return std::ranges::count(run.result.facts.warnings, code, &Warning::code) > 0;
}

// Each value crosses the line twice, so 4 Mbit/s carry 10 values of 25 kB per second, less 4 % for
// headers. With private links, it is twice as many.
TEST(SharedLine, CarriesTheCopiesOfBothFollowers)
{
    const auto throughput = [](const std::string& transport, const std::string& shared) {
        return RunOnThinLine({"transport=" + transport,
                              "links.ams-fra.shared=" + shared,
                              "links.ams-fra.queue=1000p",
                              "workload.rate=null",
                              "workload.concurrency=4",
                              "workload.warmup=8",
                              "workload.value_size=25kB"})
            .summary.throughputPerSecond;
    };
    EXPECT_NEAR(throughput("tcp", "true"), 9.6, 1);
    EXPECT_NEAR(throughput("message", "true"), 9.6, 1);
    EXPECT_NEAR(throughput("message", "false"), 19.2, 2);
}

// etcd's small packets take about 15 places of the queue, and the path holds 7 packets. CUBIC keeps
// between 70 % and all of the other 32 in flight, so the queue delays each write by 45 to 75 ms.
TEST(SharedLine, ABackupDelaysWritesUnlessTheQueueDisciplinePreventsIt)
{
    const double alone = RunOnThinLine({}).Mean("put");
    const auto disturbed = RunOnThinLine({BACKUP});
    EXPECT_GT(disturbed.summary.latency.at("put").at("all").p50, alone + 45);
    EXPECT_LT(disturbed.summary.latency.at("put").at("all").p50, alone + 75);
    EXPECT_EQ(disturbed.result.facts.congestedLine, "fra->ams");
    for (const std::string discipline : {"priority", "fq-codel"})
    {
        const auto run = RunOnThinLine({BACKUP, "links.ams-fra.queue_discipline=" + discipline});
        EXPECT_LT(run.Mean("put"), alone + 6) << discipline; // two packets of the backup
        EXPECT_GT(run.result.facts.lines.at("fra->ams").traffic.at("background").utilization, 0.8);
        EXPECT_EQ(run.result.facts.congestedLine, "") << discipline;
    }
}

// 1 Mbit/s for half of the time is an eighth of the line.
TEST(SharedLine, CarriesBurstsOfUdp)
{
    for (const std::string transport : {"tcp", "message"})
    {
        const auto run = RunOnThinLine({"transport=" + transport,
                                        R"(background.video={"type": "udp", "from": "ams",
                                           "to": "fra", "rate": "1Mbps", "on": "300ms", "off": "300ms"})"});
        EXPECT_NEAR(run.result.facts.lines.at("ams->fra").traffic.at("background").utilization,
                    0.125,
                    0.01);
    }
}

// 1 MB and its 3.6 % of headers take 2.2 s at the 3.75 Mbit/s that etcd leaves. TCP's start adds a little.
TEST(SharedLine, ReportsWhenATransferFilledIt)
{
    const auto run =
        RunOnThinLine({BACKUP, "background.backup.at=1s", "background.backup.size=1MB"});
    const auto& line = run.result.facts.lines.at("fra->ams");
    EXPECT_EQ(line.backgroundStart, 1s);
    EXPECT_NEAR(ToSeconds(line.backgroundEnd.value_or(0s)), 3.4, 0.25);
    EXPECT_NEAR(ToSeconds(line.saturated), 2, 0.3);
    EXPECT_PRED_FORMAT2(
        testing::IsSubstring, "saturated for", report::RunHeadline(run.summary, {}).why);
    EXPECT_PRED_FORMAT2(testing::IsSubstring,
                        "MB on fra->ams, from 1 s to 3.",
                        report::BackgroundText(run.summary.facts));
    EXPECT_EQ(report::BackgroundText(RunOnThinLine({BACKUP}).summary.facts), "");
}

// The near follower's packets wait about 80 ms, so the follower at 40 ms completes the quorum.
TEST(SharedLine, IsNamedIfTheQuorumAvoidsIt)
{
    const auto run =
        RunOnThinLine({BACKUP,
                       R"(topology.sites={"fra": ["api", "e1"], "ams": ["e2"], "par": ["e3"]})",
                       "links.fra-par.rtt=40ms",
                       "links.ams-par.rtt=40ms"});
    EXPECT_NEAR(run.Mean("put"), 40 + 2, 2);
    EXPECT_EQ(run.result.facts.congestedLine, "");
    const auto sentences = output::Join(report::LineSentences(run.summary), " ");
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "The link from fra to ams was 100 % busy", sentences);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "Most requests did not wait", sentences);

    auto failing = run.summary;
    failing.failed = failing.ok;
    EXPECT_PRED_FORMAT2(testing::IsNotSubstring,
                        "Most requests did not wait",
                        output::Join(report::LineSentences(failing), " "))
        << "the mean latency describes only the requests that succeeded";
}

TEST(SharedLine, WarnsWhereTheResultIsDoubtful)
{
    const std::string flood =
        R"(background.flood={"type": "udp", "from": "fra", "to": "ams", "rate": "5Mbps"})";
    EXPECT_TRUE(Warns(RunOnThinLine({flood, "transport=message"}), "needs-packets"));
    // The shortest default queue has 20 packets, which take 480 ms at this rate.
    EXPECT_TRUE(
        Warns(RunOnThinLine({flood, "links.ams-fra.queue=null", "links.ams-fra.rate=500kbps"}),
              "default-queue"));
    EXPECT_TRUE(Warns(RunOnThinLine({flood, "links.ams-fra.queue=150p"}), "deep-queue-loss"));
    EXPECT_TRUE(Warns(RunOnThinLine({flood, "background.flood.at=1h"}), "background-unused"));
    EXPECT_THROW(RunOnThinLine({BACKUP, "transport=message"}), InputError);
}

// A leader sends each value of 25 kB to two followers, which takes 104 ms at 4 Mbit/s.
TEST(NetworkInterface, IsSharedByAllConnectionsOfItsNode)
{
    const auto run = RunShipped("lan",
                                {"leader=e1",
                                 "interfaces.e1.rate=4Mbps",
                                 "client.balancer=pinned",
                                 "client.pinned_endpoint=e1",
                                 "workload.rate=5/s",
                                 "workload.arrivals=even",
                                 "workload.count=30",
                                 "workload.value_size=25kB"});
    EXPECT_NEAR(run.result.facts.lines.at("e1:out").all.utilization, 5 * 0.104, 0.03);
    EXPECT_NEAR(run.result.facts.lines.at("e1:in").traffic.at("clients").utilization, 0.26, 0.02);
    EXPECT_EQ(run.result.facts.congestedLine, "e1:out");
}

TEST(LinkTrace, ChangesTheRttAtItsTimes)
{
    for (const std::string transport : {"tcp", "message"})
    {
        const auto run =
            RunOnThinLine({"transport=" + transport,
                           R"(links.ams-fra={"trace": "time_s,rtt_ms\n0,30\n2.95,80\n60,500\n"})"});
        const auto& latency = run.summary.latency.at("put").at("all");
        EXPECT_NEAR(latency.mean - latency.min, 25, 1.5); // half of the writes take 50 ms longer
        EXPECT_NEAR(latency.min, 30 + 4, 2);              // a packet and two fsyncs
        EXPECT_EQ(output::Join(report::LineSentences(run.summary), " "),
                  "The link ams-fra followed a trace, in which RTT reached 80 ms.");
    }
}

// The new RTT exceeds the retransmission timeout of 240 ms, and TCP must learn it.
TEST(LinkTrace, ThatJumpsIsFollowedByTcp)
{
    const std::string jump = R"(links.ams-fra={"trace": "time_s,rtt_ms\n0,40\n1,600\n"})";
    const auto run = RunOnThinLine({jump, "workload.count=200"});
    EXPECT_EQ(run.summary.failed, 0U);
    const auto& last = run.result.requests.back();
    EXPECT_NEAR(Milliseconds(last.end - last.start), 600 + 4, 4);
    EXPECT_EQ(ReadScenarioFile("shared-line", {jump}).AllRoutes().Delay("e1", "e2"), 300ms);
}

// The short path has an RTT of 10 ms, and the detour has 30 ms.
TEST(Routers, RerouteAfterTheConvergenceTime)
{
    const auto ring = nlohmann::json::parse(R"({
        "topology": {"sites": {"fra": ["api", "e1"], "ams": ["e2", "e3"]}, "routers": 3,
                     "convergence": "500ms"},
        "links": {"fra-r1": {"rtt": "1ms"}, "ams-r2": {"rtt": "1ms"}, "r1-r2": {"rtt": "8ms"},
                  "r1-r3": {"rtt": "14ms"}, "r2-r3": {"rtt": "14ms"}},
        "workload": {"rate": "10/s", "arrivals": "even", "count": 60, "warmup": 5},
        "faults": [{"type": "link-down", "link": "r1-r2", "at": "2s"}]})");
    for (const std::string transport : {"tcp", "message", "tcp-bbr"})
    {
        SCOPED_TRACE(transport);
        const auto run = RunJson(ring, {"transport=" + transport});
        const auto& latency = run.summary.latency.at("put").at("all");
        EXPECT_EQ(run.summary.failed, 0U);
        EXPECT_NEAR(latency.min, 10 + 1.5, 1);
        EXPECT_NEAR(latency.p50, 30 + 2, 2);
        // TCP retransmits 0.2 s after the first loss, and again after 0.6 s.
        EXPECT_GT(latency.max, 500);
        EXPECT_LT(latency.max, 750);
    }
}

// Ten writes of 10 kB per second use 1.6 % of the line.
TEST(Bbr, KeepsItsRateOnAMostlyIdleConnection)
{
    const auto run = RunShipped("shared-line",
                                {"transport=tcp-bbr",
                                 "links.ams-fra.rate=100Mbps",
                                 "workload.value_size=10kB",
                                 "workload.count=150"});
    EXPECT_EQ(run.summary.failed, 0U);
    EXPECT_NEAR(run.Mean("put"), 20 + 5, 3);
}

/// Three sites, joined by lines or by a ring of routers, with a light load.
nlohmann::json
RandomNetwork(std::mt19937_64& random)
{
    const auto between = [&random](std::uint64_t least, std::uint64_t most) {
        return std::to_string(least + random() % (most - least + 1));
    };
    const auto line = [&between] {
        return nlohmann::json{{"rtt", between(2, 40) + "ms"},
                              {"rate", between(4, 20) + "Mbps"},
                              {"queue", between(50, 200) + "p"}};
    };
    nlohmann::json scenario = {{"leader", "e" + between(1, 5)},
                               {"client", {{"balancer", "round-robin"}}},
                               {"workload",
                                {{"rate", between(5, 10) + "/s"},
                                 {"count", 30},
                                 {"warmup", 15},
                                 {"value_size", between(100, 4000) + "B"}}}};
    scenario["topology"] = nlohmann::json::parse(
        R"({"members": 5, "sites": {"a": ["api", "e1", "e2"], "b": ["e3", "e4"], "c": ["e5"]}})");
    const auto routers = random() % 2 == 0 ? 0 : 3 + random() % 4;
    scenario["topology"]["routers"] = routers;
    for (std::uint64_t i = 0; i < routers; ++i)
    {
        scenario["links"]["r" + std::to_string(i + 1) + "-r" +
                          std::to_string((i + 1) % routers + 1)] = line();
    }
    for (const auto& [site, next] : {std::pair{"a-", "b"}, {"b-", "c"}, {"c-", "a"}})
    {
        scenario["links"][site + (routers == 0 ? next : "r" + between(1, routers))] = line();
    }
    if (random() % 2 == 0)
    {
        scenario["interfaces"]["all"]["rate"] = between(20, 100) + "Mbps";
    }
    scenario["background"]["noise"] = {
        {"type", "udp"}, {"from", "a"}, {"to", "b"}, {"rate", between(100, 1000) + "kbps"}};
    return scenario;
}

void
ExpectNoLineAboveItsRate(const FinishedRun& run)
{
    std::map<std::pair<std::string, Duration>, double> bits;
    ASSERT_FALSE(run.result.lineSamples.empty());
    for (const auto& sample : run.result.lineSamples)
    {
        const auto rate = static_cast<double>(run.result.facts.lines.at(sample.line).bitsPerSecond);
        auto& sum = bits[{sample.line, sample.time}];
        sum += 8 * static_cast<double>(sample.bytes);
        // Bytes are rounded where a packet spans two intervals.
        ASSERT_LE(sum, rate * ToSeconds(sample.interval) + 8 * 10) << sample.line;
    }
}

class RandomNetworks : public testing::TestWithParam<std::uint64_t>
{
};

TEST_P(RandomNetworks, AgreeOverAllTransportsAndKeepTheirRates)
{
    std::mt19937_64 random(GetParam());
    const auto scenario = RandomNetwork(random);
    SCOPED_TRACE(scenario.dump());
    const auto tcp = RunJson(scenario);
    for (const std::string transport : {"message", "tcp-bbr"})
    {
        const auto run = RunJson(scenario, {"transport=" + transport});
        EXPECT_EQ(run.summary.failed, 0U) << transport;
        EXPECT_NEAR(run.Mean("put"), tcp.Mean("put"), 0.15 * tcp.Mean("put")) << transport;
    }
    const std::array disciplines = {"drop-tail", "fq-codel", "priority"};
    const auto queue = std::string("default_link.queue_discipline=") + disciplines.at(random() % 3);
    const std::string bulk = R"(background.bulk={"from": "a", "to": "c", "for": "1s", "at": "0s"})";
    ExpectNoLineAboveItsRate(RunJson(scenario, {bulk, queue}));
    ExpectNoLineAboveItsRate(RunJson(scenario, {bulk, queue, "transport=tcp-bbr"}));
    ExpectNoLineAboveItsRate(
        RunJson(scenario,
                {"background.noise.rate=25Mbps", "background.noise.for=2s", "transport=message"}));
}

INSTANTIATE_TEST_SUITE_P(First, RandomNetworks, testing::Range<std::uint64_t>(1, 4));
INSTANTIATE_TEST_SUITE_P(Further, RandomNetworks, testing::Range<std::uint64_t>(4, 21));

} // namespace

} // namespace etcdlab
