// SPDX-License-Identifier: GPL-2.0-only
// The proxy as HAProxy does it, in whole worlds.
#include "test/system/runs.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

/// On the thesis' links: api-e2 takes 50 ms there and back, api-e3 110.
FinishedRun
RunWithChecks(const std::vector<std::string>& settings = {})
{
    return RunChecked(ReadScenarioText(R"({
        "extends": "optimised.json",
        "proxy": { "discovery": "health-check" },
        "workload": { "count": 60, "warmup": 0 }
    })",
                                       ETCDLAB_SOURCE_DIR "/scenarios/checks.json",
                                       settings));
}

TEST(HealthChecks, SendEverythingToTheLeader)
{
    const auto run = RunWithChecks();
    EXPECT_EQ(run.summary.latency.at("put").size(), 2U);
    EXPECT_NEAR(run.Mean("put", "e2"), 210, 0.1);
}

TEST(HealthChecks, ALeaderThatHandsOverFailsTheNextOne)
{
    const auto run = RunWithChecks({R"(faults=[{"at":"3s","type":"move-leader","target":"e3"}])"});
    const auto& requests = run.result.requests;
    const auto moved = std::find_if(
        requests.begin(), requests.end(), [](const auto& each) { return each.member == "e3"; });
    ASSERT_NE(moved, requests.end());
    EXPECT_TRUE(std::all_of(moved, requests.end(), [](const auto& each) {
        return each.member == "e3";
    })) << "the connection to e2 is closed";
    // e3 may pass before e2 has failed. Else the client is refused, and waits for gRPC's backoff, 0.8 to 1.2 s.
    const auto silence = run.summary.facts.outcomes->silences.at("api").all;
    EXPECT_LT(silence, 1s + 100ms + 1200ms + 1s);
}

TEST(HealthChecks, MustConnectWithinTheirInterval)
{
    // e2 is 50 ms away.
    EXPECT_THROW(RunWithChecks({"proxy.discovery_interval=40ms"}), RunError);
}

TEST(HealthChecks, TakeARoundTripMoreOverTls)
{
    // Once it is connected, a check of e2 takes 50 ms, or 100.
    EXPECT_EQ(RunWithChecks({"proxy.discovery_timeout=75ms"}).summary.failed, 0U);
    EXPECT_THROW(RunWithChecks({"proxy.discovery_timeout=75ms", "client.tls=true"}), RunError);
    EXPECT_EQ(RunWithChecks({"proxy.discovery_timeout=125ms", "client.tls=true"}).summary.failed,
              0U);
}

} // namespace
} // namespace etcdlab
