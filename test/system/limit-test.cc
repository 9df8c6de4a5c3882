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

// It takes three members to tolerate a failure.
TEST_F(Limit, CanBeALowerOne)
{
    const auto found = Found("lan --set leader=e1 --duration 2s --vary topology.members=1..5:5 "
                             "--objective 'tolerated_failures >= 1'");
    EXPECT_EQ(found["passes_at"], 3);
    EXPECT_EQ(found["fails_at"], 2);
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
