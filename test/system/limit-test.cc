// SPDX-License-Identifier: GPL-2.0-only
// `capacity --vary`: the value of a setting at which an objective stops holding.
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <fmt/core.h>

namespace etcdlab
{
namespace
{

class Limit : public ProgramFixture
{
  protected:
    nlohmann::json Found(const std::string& arguments) const
    {
        const auto outcome = Run("capacity --json --out limit.html " + arguments);
        EXPECT_EQ(outcome.code, 0) << outcome.err;
        return nlohmann::json::parse(outcome.out);
    }
};

// With an RTT of x to the leader, round robin takes (1300 + x) / 3.
TEST_F(Limit, OfAnRttIsThatOfTheFormula)
{
    const auto found = Found("baseline --set transport=message --vary links.api-e2.rtt "
                             "--objective 'write_mean_ms <= 500'");
    EXPECT_NEAR(found["passes_at"].get<double>(), 200, 0.02 * 200);
    EXPECT_NEAR(found["fails_at"].get<double>(), 200, 0.02 * 200);
    EXPECT_EQ(found["monotonic"], true);
}

TEST_F(Limit, SeparatesTheRunsThatMeetAnObjectiveFromThoseThatMissIt)
{
    const std::string scenario = "three-zones --set leader=e1 --objective 'write_mean_ms <= 20'";
    for (const auto& [key, unit] : {std::pair("member.disk.sync_max", "ms"),
                                    {"delay_factor", ""},
                                    {"member.cpu.request", "ms"}})
    {
        const double limit = Found(scenario + " --vary " + key)["passes_at"];
        for (const auto& [share, code] : {std::pair(0.9, 0), {1.1, 5}})
        {
            const auto command =
                fmt::format("run {} --set {}={:.3f}{}", scenario, key, share * limit, unit);
            EXPECT_EQ(Run(command).code, code) << command;
        }
    }
}

// 10 kB take 4 ms at 20 Mbit/s, on top of the RTT of 1 ms.
TEST_F(Limit, CanBeALowerOne)
{
    Write("one.yaml",
          "topology: {members: 1}\ndefault_link: {rtt: 1ms, rate: 1Gbps}\ntransport: message\n"
          "member: {disk: ideal, cpu: ideal}\nworkload: {count: 30, value_size: 10kB}\n");
    const auto found = Found("one.yaml --vary default_link.rate --objective 'write_mean_ms <= 5'");
    EXPECT_NEAR(found["passes_at"].get<double>(), 20e6, 0.1 * 20e6) << "headers add some";
    EXPECT_LT(found["fails_at"], found["passes_at"]);
}

// Round robin's first three writes take 710, 210 and 430 ms, in some order.
TEST_F(Limit, SaysIfTheObjectiveIsNotMonotonic)
{
    const auto found = Found("baseline --set transport=message --set workload.warmup=0 "
                             "--vary workload.count=3..6:4 --objective 'write_mean_ms <= 451'");
    EXPECT_EQ(found["monotonic"], false);
}

TEST_F(Limit, WithKubernetesIsTheNumberOfWorkers)
{
    const auto found =
        Found(CASES + "kubernetes/zones.yaml --set leader=cp1 --vary kubernetes.nodes=3..6:2");
    EXPECT_EQ(found["objectives"]["api_write_p99_ms"], 1000);
    EXPECT_EQ(found["passes_at"], 6);
    EXPECT_TRUE(found["fails_at"].is_null());
}

} // namespace
} // namespace etcdlab
