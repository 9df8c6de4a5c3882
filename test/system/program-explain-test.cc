// SPDX-License-Identifier: GPL-2.0-only
// etcdlab explain as people use it.
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>

#include <string>

namespace
{

using Program = etcdlab::ProgramFixture;

TEST_F(Program, ExplainPrintsTheSumsInBothAccountingsOnRequest)
{
    EXPECT_EQ(Run("explain SCENARIOS/baseline.json").out.find("thesis"), std::string::npos);
    const auto run = Run("explain SCENARIOS/baseline.json --all");
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_NE(run.out.find(
                  "710 ms = client link 125 + forward 150 + quorum 160 (e3) + commit notice 150 + "
                  "client link back 125"),
              std::string::npos)
        << run.out;
    EXPECT_NE(run.out.find("343.33 ms"), std::string::npos) << run.out;
}

TEST_F(Program, ExplainCoversEveryLeaderIfNoneIsStated)
{
    const auto run = Run("explain SCENARIOS/baseline.json --set leader= --json");
    ASSERT_EQ(run.code, 0) << run.err;
    // With e3 leading: through e1 250 + 160, e2 50 + 160, e3 110, and 160 to the nearest follower.
    const auto byLeader = nlohmann::json::parse(run.out).at("mean_ms_by_leader");
    EXPECT_NEAR(byLeader.at("e2"), 450, 0.1);
    EXPECT_NEAR(byLeader.at("e3"), (410. + 210 + 110) / 3 + 160, 0.1);
    EXPECT_EQ(Run("explain SCENARIOS/baseline.json --set leader= --leader e3").code, 0);
}

TEST_F(Program, ExplainNamesTheMemberNearestToAnUnknownLeader)
{
    const auto run = Run("explain SCENARIOS/baseline.json --leader e9");
    EXPECT_EQ(run.code, 2);
    EXPECT_EQ(run.out, "");
    EXPECT_EQ(run.err, "--leader: unknown member \"e9\": did you mean \"e1\"? Known: e1, e2, e3\n");
}

TEST_F(Program, ExplainSaysWhatNaglesAlgorithmDoes)
{
    const auto run = Run("explain SCENARIOS/optimised-nagle.json");
    EXPECT_EQ(run.code, 0);
    EXPECT_NE(run.out.find("  - The proxy leaves Nagle's algorithm on"), std::string::npos)
        << run.out;
    EXPECT_EQ(Run("explain SCENARIOS/optimised.json").out.find("Nagle"), std::string::npos);
}

} // namespace
