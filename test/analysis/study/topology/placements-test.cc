// SPDX-License-Identifier: GPL-2.0-only
// The clusters that a table of round-trip times allows, and what each loses with a site.
#include "analysis/closed-form/scenario-form.h"
#include "analysis/study/advise/cluster.h"
#include "analysis/study/topology/placements.h"
#include "helper/ideal-member.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;
using Names = std::vector<std::string>;

RttMatrix
Sites(std::size_t count)
{
    RttMatrix matrix;
    for (std::size_t i = 0; i < count; ++i)
    {
        matrix.sites.push_back(std::string(1, static_cast<char>('a' + i)));
    }
    matrix.rtt.assign(count, std::vector<Duration>(count, 8ms));
    return matrix;
}

Names
PlacementNames(std::size_t sites, const PlacementQuestion& question)
{
    Names names;
    for (const auto& placement : MakePlacements(Sites(sites), question))
    {
        names.push_back(placement.name);
    }
    return names;
}

Scenario
FirstOf(const RttMatrix& matrix, const PlacementQuestion& question)
{
    return ReadScenarioText(MakePlacements(matrix, question)[0].scenario, "placement");
}

TEST(Placements, NoSiteHasTheMajorityIfThereAreEnoughSites)
{
    EXPECT_EQ(PlacementNames(4, {3}), (Names{"a, b, c", "a, b, d", "a, c, d", "b, c, d"}));
    EXPECT_EQ(PlacementNames(3, {5}), (Names{"a x2, b x2, c", "a x2, b, c x2", "a, b x2, c x2"}));
    EXPECT_EQ(PlacementNames(2, {3}), (Names{"a x2, b", "a, b x2"}));
    EXPECT_EQ(PlacementNames(2, {3, {}, Survives::MEMBER}),
              (Names{"a x3", "a x2, b", "a, b x2", "b x3"}));
}

TEST(Placements, AnApiServerStandsBesideEachMemberOrWhereItIsWanted)
{
    const auto stacked = FirstOf(Sites(3), {3});
    EXPECT_EQ(stacked.ClientNodes(), (Names{"e1", "e2", "e3"}));
    EXPECT_EQ(stacked.Endpoints(), "local");
    EXPECT_EQ(stacked.links.at({"e1", "e2"}).delay, 4ms);

    const auto external = FirstOf(Sites(4), {3, {3, 0}}); // a, b, c: none in d
    EXPECT_EQ(external.ClientNodes(), (Names{"api1", "api2"}));
    EXPECT_EQ(external.topology.SiteOf("api1"), "d");
    EXPECT_EQ(external.topology.SiteOf("api2"), "a");
    EXPECT_EQ(external.Endpoints(), "all");
}

TEST(Placements, ApiServersAtTheSitesOfMostMembersAreMasters)
{
    PlacementQuestion question{3, {2, 0}};
    const auto masters = FirstOf(Sites(3), question);
    EXPECT_EQ(masters.ClientNodes(), (Names{"e3", "e1"}));
    EXPECT_EQ(masters.Endpoints(), "local");
    question.topology = "external";
    EXPECT_EQ(FirstOf(Sites(3), question).ClientNodes(), (Names{"api1", "api2"}));

    // Two sites with two members each, and a witness: an API server at each of the two.
    const auto stretched = FirstOf(Sites(3), {5, {0, 1}}); // a x2, b x2, c
    EXPECT_EQ(stretched.ClientNodes(), (Names{"e1", "e3"}));
    EXPECT_EQ(stretched.Endpoints(), "local");

    // One API server and members at three sites: only if it is said.
    question = {3, {1}};
    EXPECT_EQ(FirstOf(Sites(4), question).Endpoints(), "all");
    question.topology = "stacked";
    EXPECT_EQ(FirstOf(Sites(4), question).ClientNodes(), Names{"e2"});
    EXPECT_EQ(PlacementNames(4, question), (Names{"a, b, c", "a, b, d", "b, c, d"}));
    question.apiServers = {1, 1};
    EXPECT_THROW(MakePlacements(Sites(4), question), std::invalid_argument);

    const auto apart = FirstOf(Sites(3), {.topology = "external"});
    EXPECT_EQ(apart.ClientNodes(), (Names{"api1", "api2", "api3"}));
    EXPECT_EQ(apart.topology.SiteOf("api3"), "c");
}

// Raft's majority, by hand: of 3 members 2 must be left, of 5 members 3.
TEST(Placements, ASiteTakesWhatStandsInIt)
{
    const auto spread = FirstOf(Sites(3), {5}); // a x2, b x2, c
    EXPECT_EQ(TakenWith(spread, "a"), "");
    EXPECT_EQ(TakenWith(spread, "c"), "");
    const auto lopsided = FirstOf(Sites(2), {3}); // a x2, b
    EXPECT_EQ(TakenWith(lopsided, "a"), "2 of 3 members");
    EXPECT_EQ(TakenWith(lopsided, "b"), "");
    const auto oneServer = FirstOf(Sites(4), {3, {3}});
    EXPECT_EQ(TakenWith(oneServer, "d"), "all API servers");
    EXPECT_EQ(SitesOf(oneServer), (Names{"a", "b", "c", "d"}));
}

TEST(Placements, MembersMayBeLostOneByOne)
{
    auto scenario = ReadScenarioText(R"({"default_link": {"rtt": "1ms"}})", "s");
    MakeMembersSites(scenario);
    EXPECT_EQ(SitesOf(scenario), (Names{"e1", "e2", "e3"}));
    EXPECT_EQ(LeadersBySite(scenario).size(), 3U);
    scenario.leader = "e2";
    EXPECT_EQ(LeadersBySite(scenario).at(0).member, "e2");
    auto lopsided = FirstOf(Sites(2), {3}); // a x2, b
    EXPECT_EQ(LeadersBySite(lopsided).at(0).weight, 2);
    MakeMembersSites(lopsided);
    EXPECT_EQ(SitesOf(lopsided), (Names{"a (e1)", "a (e2)", "b (e3)"}));
    EXPECT_EQ(TakenWith(lopsided, "a (e1)"), "");
}

// Links of hosts that were measured by their names.
TEST(Placements, SitesMayBeCalledLikeNodes)
{
    auto matrix = Sites(3);
    matrix.sites = {"e1", "node-e2", "api"};
    EXPECT_EQ(FirstOf(matrix, {3, {2}}).Nodes(),
              (Names{"node-api", "node-node-e1", "node-node-e2", "node-node-e3"}));
}

TEST(Placements, TimersFollowTheMembersFurthestApartButNotBelowEtcdsDefaults)
{
    auto matrix = Sites(3);
    const auto near = TimersOf(FirstOf(matrix, {3, {0}}));
    EXPECT_EQ(near.heartbeat, 100ms);
    EXPECT_EQ(near.election, 1s);
    matrix.rtt[0][2] = matrix.rtt[2][0] = 250'400us;
    const auto far = TimersOf(FirstOf(matrix, {3}));
    EXPECT_EQ(far.heartbeat, 251ms);
    EXPECT_EQ(far.election, 2510ms);
    EXPECT_EQ(far.longestRtt, 250'400us);
    EXPECT_EQ(far.between, "a and c");
}

TEST(Placements, NeedTimesBetweenTheirSites)
{
    auto matrix = Sites(3);
    matrix.rtt[0][2] = matrix.rtt[2][0] = matrix.rtt[0][1] = matrix.rtt[1][0] = UNKNOWN_RTT;
    EXPECT_THROW(MakePlacements(matrix, {3, {0, 2}, Survives::SITE, 0, 5}), std::invalid_argument);
}

// Links of 8 ms: the members' own API servers take 8 ms through the leader, and 16 through each of the two others.
TEST(Placements, TheClosedFormIsTheMeanOverLeaders)
{
    auto scenario = FirstOf(Sites(3), {3});
    scenario.member.disk = IdealMember().disk;
    scenario.member.cpu = IdealMember().cpu;
    const auto estimate = EstimateOf(scenario, "put");
    EXPECT_EQ(estimate.fatal, 0U);
    ASSERT_TRUE(estimate.mean);
    EXPECT_NEAR(*estimate.mean, (8 + 16 + 16) / 3.0, 0.1);
}

// What two sites are told of a third one.
TEST(Placements, AFarThirdSiteCostsTheOtherTwoNothingWhileOneOfThemLeads)
{
    for (const char* api : {"e1", "e2"})
    {
        std::vector<double> means;
        for (const auto distance : {9ms, 100ms})
        {
            auto matrix = Sites(3);
            matrix.rtt[0][2] = matrix.rtt[2][0] = matrix.rtt[1][2] = matrix.rtt[2][1] = distance;
            const auto form = MakeScenarioForm(FirstOf(matrix, {3}), {.leader = "e1"});
            means.push_back(form.MeanMilliseconds(api, "put"));
        }
        EXPECT_EQ(means[0], means[1]) << api;
    }
}

} // namespace

} // namespace etcdlab::study
