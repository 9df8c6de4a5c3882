// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/compare/clients-report.h"
#include "analysis/results/phases.h"
#include "analysis/study/compare/clients.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/errors.h"
#include "test/analysis/printed.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

/// Three members on a line, e2 in the middle, and an API server beside e1.
Scenario
OnALine(const std::string& more)
{
    return ReadScenarioText(R"({"member": {"disk": "ideal"}, "links": {
        "api-e1": {"rtt": "1ms"}, "api-e2": {"rtt": "51ms"}, "api-e3": {"rtt": "101ms"},
        "e1-e2": {"rtt": "50ms"}, "e2-e3": {"rtt": "50ms"}, "e1-e3": {"rtt": "100ms"}}, )" +
                                more + "}",
                            "line.json",
                            {});
}

std::vector<std::string>
NamesOf(const std::vector<ClientWay>& ways)
{
    std::vector<std::string> names;
    for (const auto& way : ways)
    {
        names.push_back(way.name);
    }
    return names;
}

ClientFigures
Figures(const std::string& way, double milliseconds, std::uint64_t atLeader)
{
    Summary run;
    run.facts.leader = "e2";
    auto& put = run.latency["put"];
    put[ALL_MEMBERS].count = 100;
    put[ALL_MEMBERS].mean = milliseconds;
    put["e2"].count = atLeader;
    run.phases[HEALTHY_PHASE][PHASE_WRITES].latency = put[ALL_MEMBERS];
    run.ok = 100;
    run.traffic.bytes = 450'000;
    return {.way = way, .healthy = {OnALine(R"("leader": "e2")"), {run}}};
}

TEST(ClientWays, MoveTheLeaderOnlyToWherePutsAreFaster)
{
    // Round robin, each member takes a third of the puts. With e1 leading: (1 + 51 + 50 + 101 + 100) / 3 and 50 to its nearest follower are
    // 151 ms. With e2: (1 + 50 + 51 + 101 + 50) / 3 + 50 = 134.3. With e3: (1 + 100 + 51 + 50 + 101) / 3 + 50 = 151.
    // Straight to the leader they take 1 + 50, 51 + 50 and 101 + 50 ms.
    const std::vector<std::string> ways = {
        "round-robin", "leader proxy", "leader-aware", "leader-aware-responses", "nearest"};
    const auto with = [&](const std::vector<std::string>& moved) {
        auto all = ways;
        all.insert(all.end(), moved.begin(), moved.end());
        return all;
    };
    EXPECT_EQ(NamesOf(ClientWays(OnALine(R"("leader": "e1")"))), with({"round-robin, e2 leads"}));
    EXPECT_EQ(NamesOf(ClientWays(OnALine(R"("leader": "e2")"))), with({"leader-aware, e1 leads"}));
    EXPECT_EQ(NamesOf(ClientWays(OnALine(R"("leader": "e3")"))),
              with({"round-robin, e2 leads", "leader-aware, e1 leads"}));
    EXPECT_EQ(NamesOf(ClientWays(OnALine(R"("leader": "")"))), ways) << "each has every leader";
}

// The arbiter leads. With m1 the puts take 1 and 0.5 + 1 + 0.5 ms; round robin they go over the arbiter, too.
TEST(ClientWays, BeginWithTheMemberBesideEachApiServerWhenStacked)
{
    const auto ways = ClientWays(ReadScenarioText(
        R"({"topology": {"type": "stacked", "members": ["m1", "m2", "arb"], "api_servers": 2}, "leader": "arb",
            "default_link": {"rtt": "1ms"}, "links": {"m1-arb": {"rtt": "8ms"}, "m2-arb": {"rtt": "8ms"}}})",
        "x.json"));
    EXPECT_EQ(ways.front().name, "own member");
    EXPECT_EQ(ways.front().scenario.Endpoints(), "local");
    EXPECT_EQ(ways[1].name, "round-robin");
    EXPECT_EQ(ways[1].scenario.Endpoints(), "all");
    EXPECT_EQ(ways[6].name, "own member, m1 leads");
}

TEST(ClientWays, LeaveTheScenariosOwnWay)
{
    for (const auto& way :
         ClientWays(OnALine(R"("leader": "e2", "client": {"balancer": "pick-first"},
                        "proxy": {"target_policy": "round-robin", "discovery_interval": "3s"})")))
    {
        const bool proxy = way.name == "leader proxy";
        EXPECT_EQ(way.scenario.Endpoints(), proxy ? "proxy" : "all") << way.name;
        EXPECT_EQ(way.scenario.proxy.has_value(), proxy) << way.name;
        EXPECT_NE(way.scenario.client.balancer.name, "pick-first");
        if (proxy)
        {
            EXPECT_EQ(way.scenario.proxy->targetPolicy.name, "leader");
            EXPECT_EQ(way.scenario.proxy->discoveryInterval, std::chrono::seconds(3));
        }
    }
}

TEST(ClientWays, BeginWithWhatIsFastest)
{
    const auto with = [](const char* metric, double value) {
        return Runs{{0, {{{MetricNamed(metric).path, Reading{value}}}}}};
    };
    auto proxy = Figures("leader proxy", 210.4, 100);
    proxy.proxyDies = with("bad_s", 0.6);
    auto robin = Figures("round-robin", 450, 34);
    robin.followerPaused = with("bad_s", 13.2);
    robin.leaderPaused = with("bad_s", 15);
    robin.leaderMoved = with("changed_write_mean_ms", 450);
    robin.movedTo = "e1";
    EXPECT_EQ(
        Printed(
            report::ClientWaysParts("baseline", {robin, proxy, Figures("leader-aware", 210, 100)})),
        R"(Only leader proxy and leader-aware are unbeaten. With leader proxy rather than round-robin, writes are faster: mean write latency is 210 ms instead of 450 ms. This holds for baseline without faults, while e2 leads, unless a row names another.

clients       put, ms  sent to leader, %  kB per request
round-robin     450.0                 34             4.5
leader proxy    210.4                100             4.5
leader-aware    210.0                100             4.5

clients       follower paused  leader paused     leader moved  proxy crashed
round-robin            13.2 s           15 s  to e1: 450.0 ms              -
leader proxy                -              -                -          0.6 s
leader-aware                -              -                -              -
s: mean bad seconds, as `etcdlab run` counts them. A pause lasts for one minute
ms: mean latency after the leadership transfer
)");
}

TEST(ClientWays, AreOfScenariosWithoutFaults)
{
    EXPECT_NO_THROW(CheckClientWays(OnALine(R"("leader": "e2")"), "a.json"));
    EXPECT_THROW(
        CheckClientWays(OnALine(R"("faults": [{"at": "1s", "type": "crash", "target": "e1"}])"),
                        "a.json"),
        InputError);
    EXPECT_THROW(CheckClientWays(OnALine(R"("kubernetes": {})"), "a.json"), InputError);
}

} // namespace

} // namespace etcdlab::study
