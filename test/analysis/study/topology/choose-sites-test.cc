// SPDX-License-Identifier: GPL-2.0-only
// The sites that are chosen for members, out of more choices than can be calculated one by one.
#include "analysis/study/advise/cluster.h"
#include "analysis/study/topology/choose-sites.h"
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

namespace etcdlab::study
{

namespace
{

using namespace std::chrono_literals;

/// Places on a map, a millisecond for each unit of their distance.
RttMatrix
SitesOnAMap(std::size_t count)
{
    RttMatrix matrix;
    const auto x = [](std::size_t i) { return static_cast<double>(i * 37 % 101); };
    const auto y = [](std::size_t i) { return static_cast<double>(i * 59 % 83); };
    for (std::size_t i = 0; i < count; ++i)
    {
        matrix.sites.push_back("s" + std::to_string(i));
        auto& row = matrix.rtt.emplace_back();
        for (std::size_t k = 0; k < count; ++k)
        {
            const auto distance = std::hypot(x(i) - x(k), y(i) - y(k));
            row.push_back(i == k ? SAME_SITE_RTT
                                 : std::chrono::microseconds(std::lround(distance * 1000)));
        }
    }
    return matrix;
}

/// The latencies by closed form of what MakePlacements gives, the best first.
std::vector<double>
MeansOf(const RttMatrix& matrix, const PlacementQuestion& question)
{
    std::vector<double> means;
    for (const auto& placement : MakePlacements(matrix, question))
    {
        means.push_back(
            EstimateOf(ReadScenarioText(placement.scenario, "placement"), "put").mean.value());
    }
    std::sort(means.begin(), means.end());
    return means;
}

TEST(ChosenSites, AreThoseThatTheClosedFormOfAllChoicesFinds)
{
    const auto matrix = SitesOnAMap(7);
    for (const std::size_t members : {3, 4, 5})
    {
        for (const std::vector<std::size_t>& apiServers : {std::vector<std::size_t>{},
                                                           std::vector<std::size_t>{4},
                                                           std::vector<std::size_t>{1, 6, 6}})
        {
            const std::string topology = apiServers.empty() ? "" : "external";
            auto all = MeansOf(
                matrix, {.members = members, .apiServers = apiServers, .topology = topology});
            ASSERT_EQ(all.size(), CountChoices(7, {members, apiServers}));
            all.resize(10);
            const auto found = MeansOf(
                matrix,
                {.members = members, .apiServers = apiServers, .most = 10, .topology = topology});
            ASSERT_EQ(found.size(), 10U);
            for (std::size_t i = 0; i < 10; ++i)
            {
                EXPECT_NEAR(found[i], all[i], 1e-4) << members << " members, choice " << i;
            }
        }
    }
}

// Two API servers far apart ask all members in turn: then members stand close together. Masters ask their own.
TEST(ChosenSites, HaveTheBestWithMasters)
{
    const auto matrix = SitesOnAMap(20);
    PlacementQuestion question{.members = 3, .apiServers = {1, 6}};
    const auto all = MeansOf(matrix, question);
    question.most = 10;
    EXPECT_NEAR(MeansOf(matrix, question).front(), all.front(), 1e-4);
}

// 51 · 50 · 49 / 6 of three members. Of five, at most two at a site: 51 over 5, and 51 times 50 over 3, and 51 over 2 times 49.
TEST(ChosenSites, AreCounted)
{
    EXPECT_EQ(CountChoices(51, {3}), 20'825U);
    EXPECT_EQ(CountChoices(51, {5}), 2'349'060U + 51U * 19'600U + 1'275U * 49U);
}

TEST(ChosenSites, AreFoundAmongMillions)
{
    const auto best = ChooseSites(SitesOnAMap(51), {.members = 7, .most = 10});
    EXPECT_EQ(best.size(), 10U);
}

// a, b and c have times to all others; d and e none between them.
TEST(ChosenSites, HaveTimesBetweenThem)
{
    auto matrix = SitesOnAMap(5);
    matrix.rtt[3][4] = matrix.rtt[4][3] = UNKNOWN_RTT;
    for (const auto& chosen : ChooseSites(matrix, {3}))
    {
        EXPECT_FALSE(std::count(chosen.begin(), chosen.end(), 3) &&
                     std::count(chosen.begin(), chosen.end(), 4));
    }
    EXPECT_EQ(ChooseSites(matrix, {3}).size(), 10U - 3U);
    EXPECT_EQ(ChooseSites(matrix, {3, {4}}).size(),
              1U + 3U); // d has no time to the API server in e
}

// Two sites that know each other, and a third that knows neither: members can only stand at the two.
TEST(ChosenSites, ShareASiteWhereTooFewHaveTimes)
{
    auto matrix = SitesOnAMap(4);
    for (const auto& [i, k] : {std::pair(0, 2), std::pair(0, 3), std::pair(1, 2), std::pair(1, 3)})
    {
        matrix.rtt[i][k] = matrix.rtt[k][i] = UNKNOWN_RTT;
    }
    EXPECT_EQ(ChooseSites(matrix, {3}),
              (std::vector<ChosenSites>{{0, 0, 1}, {0, 1, 1}, {2, 2, 3}, {2, 3, 3}}));
}

TEST(ChosenSites, TheBestByRoundTripsAreTheBestByClosedForm)
{
    const auto matrix = SitesOnAMap(7);
    for (auto question : std::vector<PlacementQuestion>{{},
                                                        {.topology = "external"},
                                                        {.apiServers = {1, 6}},
                                                        {.members = 4, .apiServers = {1, 2, 6}},
                                                        {.with = 3}})
    {
        const auto all = MeansOf(matrix, question);
        question.best = 8;
        const auto best = MeansOf(matrix, question);
        ASSERT_EQ(best.size(), 8U);
        for (std::size_t i = 0; i < best.size(); ++i)
        {
            EXPECT_NEAR(best[i], all[i], 1e-4) << i;
        }
    }
}

// Two of the other six sites: 6 · 5 / 2.
TEST(ChosenSites, HaveTheSiteThatIsAskedFor)
{
    for (const std::size_t site : {0, 3, 6})
    {
        const auto found = ChooseSites(SitesOnAMap(7), {.with = site});
        EXPECT_EQ(found.size(), 15U);
        EXPECT_EQ(CountChoices(7, {.with = site}), 15U);
        for (const auto& sites : found)
        {
            EXPECT_EQ(std::count(sites.begin(), sites.end(), site), 1);
        }
    }
}

} // namespace

} // namespace etcdlab::study
