// SPDX-License-Identifier: GPL-2.0-only
// etcdlab fit as people use it.
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <fstream>
#include <string>

namespace
{

using etcdlab::Contents;

using Program = etcdlab::ProgramFixture;

TEST_F(Program, FitFindsDelaysAndProxyCost)
{
    // Without disks and processors a put's mean is proportional to the delays: 450 ms at a factor of 1, so 351 ms at
    // 351 / 450 = 0.78.
    const auto run = Run("fit SCENARIOS/plans/fit-request-latency.json");
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_NE(run.out.find("\nFitted: --set delay_factor=0.7"), std::string::npos) << run.out;
    const auto figure = [&](const std::string& name) {
        return nlohmann::json::parse(Contents(m_directory / "results" / name /
                                              "summary.json"))["latency_ms"]["put"]["all"]["mean"]
            .get<double>();
    };
    EXPECT_NEAR(figure("baseline"), 351, 0.351);
    EXPECT_NEAR(figure("optimised"), 276, 0.276);
    const auto scenario =
        nlohmann::json::parse(Contents(m_directory / "results" / "optimised" / "scenario.json"));
    EXPECT_NEAR(scenario["delay_factor"].get<double>(), 0.78, 0.0008);
}

TEST_F(Program, FitVariesRttsCountsSizesAndBandwidths)
{
    Write("ideal.json", R"({"default_link": {"rtt": "10ms"}, "leader": "e1", "transport": "message",
        "member": {"disk": "ideal", "cpu": "ideal"}, "client": {"balancer": "pinned", "tls": false},
        "workload": {"count": 200, "arrivals": "even"}, "default_interfaces": false})");
    const auto fitted = [&](const std::string& scenario, const std::string& step) {
        Write("plan.yaml", "steps: [{scenario: " + scenario + ", " + step + "}]");
        const auto run = Run("fit plan.yaml");
        EXPECT_EQ(run.code, 0) << run.err;
        return std::stod(run.out.substr(run.out.find('=') + 1));
    };
    // A third of the writes goes through e1, so 150 ms less make the mean of 450 ms 50 ms less.
    EXPECT_NEAR(fitted("baseline",
                       "vary: links.api-e1.rtt, from: 1ms, to: 500ms, metric: "
                       "/latency_ms/put/all/mean, target: 400"),
                100,
                1.2);
    // Each client completes a write in two RTTs, which makes 50 a second.
    EXPECT_EQ(
        fitted(
            "ideal.json",
            "vary: workload.concurrency, from: 1, to: 20, metric: /throughput_per_s, target: 360"),
        7);
    EXPECT_NEAR(
        fitted(
            "ideal.json",
            "vary: workload.rate, from: 10/s, to: 900/s, metric: /throughput_per_s, target: 123"),
        123,
        1);
    // In the 10 ms beyond two RTTs, the link carries 1024 B and up to 400 B of headers and response.
    EXPECT_NEAR(fitted("ideal.json",
                       "vary: links.api-e1.rate, from: 100kbps, to: 10Mbps, metric: "
                       "/latency_ms/put/all/p95, target: 30"),
                1224 * 800,
                200 * 800);
}

TEST_F(Program, FitWarnsIfAStepUndoesAnEarlierOne)
{
    Write("c.yaml", "{extends: baseline, transport: message, workload: {count: 30}}");
    const std::string step = "{scenario: c.yaml, metric: /latency_ms/put/all/mean, ";
    Write("plan.yaml",
          "steps: [" + step + "vary: delay_factor, from: 0.1, to: 1, target: 225}, " + step +
              "vary: links.api-e1.rtt, from: 1ms, to: 900ms, target: 250}]");
    EXPECT_NE(Run("fit plan.yaml").err.find("away from its target of 225"), std::string::npos);
}

TEST_F(Program, FitRefusesAPlanThatIsNotThereOrNamesUnknownSettings)
{
    EXPECT_EQ(Run("fit none.json").code, 2);
    std::ofstream(m_directory / "plan.json")
        << R"({"steps": [{"scenario": ")" << ETCDLAB_SOURCE_DIR
        << R"(/scenarios/lan.json", "vary": "delay_faktor", "from": 1, "to": 2, "metric": "/x", "target": 1}]})";
    const auto run = Run("fit plan.json");
    EXPECT_EQ(run.code, 2);
    EXPECT_NE(run.err.find("did you mean \"delay_factor\"?"), std::string::npos) << run.err;
}

} // namespace
