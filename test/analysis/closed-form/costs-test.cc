// SPDX-License-Identifier: GPL-2.0-only
// Costs in the thesis' topology. Round trips from api: e1 250, e2 50, e3 110 ms. e1-e2 is 300 ms,
// the other two are 160 ms.
#include "analysis/closed-form/explain.h"
#include "analysis/results/numbers/text.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

/// Member, milliseconds and share of each way of a write.
std::string
WriteCosts(const std::string& leader,
           const ClusterCondition& condition,
           const std::vector<std::string>& settings = {})
{
    const auto costs = CostsJson(ReadScenarioFile("seed", settings), leader, condition);
    std::string text;
    for (const auto& way : costs.at("write"))
    {
        text += way.at("member").get<std::string>() + " " +
                TrimmedNumber(way.at("total_ms").get<double>(), 3) + " " +
                TrimmedNumber(way.at("share").get<double>(), 2) + "; ";
    }
    return text;
}

TEST(CostsAtAMoment, TheQuorumIsOfThoseWhoAreLeft)
{
    const auto all = NumberedMembers(3);
    EXPECT_EQ(WriteCosts("e2", {all}), "e1 710 0.33; e2 210 0.33; e3 430 0.33; ");
    EXPECT_EQ(WriteCosts("e2", {all, {"e3"}}), "e1 850 0.5; e2 350 0.5; ");
    EXPECT_EQ(WriteCosts("e3", {{"e3"}}), "e3 110 1; ");
    EXPECT_EQ(WriteCosts("e2", {all, {"e1", "e3"}}), "");
    EXPECT_EQ(WriteCosts("e2", {all, {"e2"}}), "");
    EXPECT_EQ(WriteCosts("", {all}), "");
}

TEST(CostsAtAMoment, ASlowDiskLetsAnotherFollowerCompleteTheQuorum)
{
    EXPECT_EQ(WriteCosts("e2", {NumberedMembers(3), {}, {{"e3", std::chrono::milliseconds(200)}}}),
              "e1 850 0.33; e2 350 0.33; e3 570 0.33; ");
}

TEST(CostsAtAMoment, SharesAreThoseOfTheBalancerOrProxy)
{
    const ClusterCondition left{NumberedMembers(3), {"e1"}};
    EXPECT_EQ(WriteCosts("e3", left, {"client.balancer=pick-first"}), "e2 370 1; e3 270 0; ");
    EXPECT_EQ(WriteCosts("e3", left, {"client.balancer=pinned"}), "e2 370 0; e3 270 0; ");
    EXPECT_EQ(WriteCosts("e3", left, {"client.balancer=leader-aware"}), "e2 370 0; e3 270 1; ");
    EXPECT_EQ(WriteCosts("e3", left, {"proxy={}"}), "e2 370 0; e3 270 1; ");
}

} // namespace

} // namespace etcdlab
