// SPDX-License-Identifier: GPL-2.0-only
// API servers that restart, and follow a cluster whose members are all replaced.
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// Nothing takes time but links: 10 ms there and back between any two. Ten puts a second for a minute.
FinishedRun
RunWith(const std::string& faults,
        const std::string& topology = R"("members": ["a1"], "joining": ["b1"])")
{
    return RunChecked(ReadScenarioText(R"({"topology": {)" + topology +
                                           R"(}, "default_link": {"rtt": "10ms", "rate": "10Gbps"},
        "member": {"disk": "ideal", "cpu": "ideal"}, "client": {"timeout": "2s", "tls": false},
        "workload": {"rate": "10/s", "arrivals": "even", "staggered": false, "count": 600, "warmup": 0},
        "faults": )" + faults + "}",
                                       "x.json"));
}

/// The requests that began in [from, to), counted from the first one.
std::vector<RequestRecord>
Between(const FinishedRun& run, Duration from, Duration to)
{
    std::vector<RequestRecord> found;
    const auto begin = run.result.requests.front().start;
    for (const auto& request : run.result.requests)
    {
        if (request.start >= begin + from && request.start < begin + to)
        {
            found.push_back(request);
        }
    }
    return found;
}

TEST(RestartApiServer, FollowsAClusterWhoseMembersAreAllReplaced)
{
    const auto run = RunWith(R"([
        {"at": "5s", "type": "add-member", "target": "b1", "start_after": "0s"},
        {"at": "12s", "type": "restart-api-server", "target": "api", "endpoints": ["b1"], "for": "5s"},
        {"at": "18s", "type": "move-leader", "target": "b1"},
        {"at": "20s", "type": "remove-member", "target": "a1", "for": "10s"}])");
    EXPECT_EQ(run.result.facts.outcomes->verdict, "ok");
    EXPECT_EQ(run.summary.failures.at(API_SERVER_DOWN), 50U);
    EXPECT_EQ(Between(run, 0s, 12s).size(), 120U);
    EXPECT_EQ(Between(run, 17s, 60s).size(), 430U);
    for (const auto& request : Between(run, 0s, 60s))
    {
        const bool before = request.start < run.result.requests.front().start + 12s;
        EXPECT_EQ(request.member, before ? "a1" : request.outcome == API_SERVER_DOWN ? "" : "b1");
    }
    // b1 is alone by then: there and back.
    for (const auto& request : Between(run, 35s, 60s))
    {
        EXPECT_NEAR(Milliseconds(request.end - request.start), 10, 0.1);
    }
}

TEST(RestartApiServer, WithoutItTheApiServerIsLost)
{
    const auto run = RunWith(R"([
        {"at": "5s", "type": "add-member", "target": "b1"},
        {"at": "20s", "type": "remove-member", "target": "a1", "for": "10s"}])");
    EXPECT_EQ(Between(run, 0s, 19s).size(), 190U);
    for (const auto& request : Between(run, 31s, 60s))
    {
        EXPECT_NE(request.outcome, "ok");
    }
}

// Each of two, 12 s as a static pod if nothing else is said. A put takes 20 ms: it is under way.
TEST(RestartApiServer, EndsWhatIsUnderWay)
{
    const auto run = RunWith(R"([{"at": "10.005s", "type": "restart-api-server"}])",
                             R"("members": 3, "api_servers": 2)");
    const auto cut = Between(run, 10s, 10001ms);
    ASSERT_EQ(cut.size(), 2U);
    for (const auto& request : cut)
    {
        EXPECT_EQ(request.outcome, "grpc: the client connection is closing");
        EXPECT_NEAR(Milliseconds(request.end - request.start), 5, 0.001);
    }
    EXPECT_EQ(run.summary.failures.at(API_SERVER_DOWN), 2 * 120U);
    EXPECT_EQ(run.summary.failed, 2 + 2 * 120U);
    EXPECT_EQ(Between(run, 22s, 60s).size(), 2 * 380U); // That at 22 s still fails.
    EXPECT_EQ(run.result.facts.outcomes->verdict, "ok");
}

// Its watches go on, and it keeps new leases.
TEST(RestartApiServer, KeepsUpWithWatchesAndLeases)
{
    const auto run = RunChecked(
        ReadScenarioFile("reference-lan",
                         {"workload.watchers=2",
                          "workload.leases=2",
                          "workload.rate=20/s",
                          "workload.concurrency=1",
                          "workload.count=400",
                          R"(faults=[{"at": "5s", "type": "restart-api-server", "for": "3s"}])"}));
    EXPECT_EQ(run.result.facts.outcomes->verdict, "ok");
    EXPECT_EQ(run.summary.failed, 60U);
    EXPECT_EQ(run.summary.ok, 340U);
}

} // namespace

} // namespace etcdlab
