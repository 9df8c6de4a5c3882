// SPDX-License-Identifier: GPL-2.0-only
// What the web app's Vary says about its curves.
#include "analysis/app/server/curves-answer.h"

#include <gtest/gtest.h>

namespace etcdlab::app
{
namespace
{

using Curve = std::vector<std::vector<double>>;

nlohmann::json
FindingOf(const std::vector<Curve>& curves, const std::string& unit = "ms")
{
    nlohmann::json question = {{"setting", "the RTT"},
                               {"values", {"0" + unit, "100" + unit, "200" + unit, "300" + unit}},
                               {"metric", "mean_ms"},
                               {"path", "/latency_ms/put/all/mean"}};
    for (std::size_t i = 0; i < curves.size(); ++i)
    {
        question["sides"].push_back({{"name", i == 0 ? "A" : "B"}, {"results", curves[i]}});
    }
    PageWatch watch({});
    return CurvesAnswer(question, watch);
}

// 100 + x / 10 = x at 1000 / 9.
TEST(CurvesAnswer, TwoLinesCrossWhereTheyAreEqual)
{
    for (const std::string unit : {"ms", "s", ""})
    {
        const auto found =
            FindingOf({{{100}, {110}, {120}, {130}}, {{1}, {100}, {200}, {300}}}, unit);
        ASSERT_EQ(found.at("crossovers").size(), 1U) << unit;
        const auto& crossover = found.at("crossovers").at(0);
        EXPECT_NEAR(crossover.at("x").get<double>(), 1000.0 / 9, 1e-6);
        EXPECT_NEAR(crossover.at("y").get<double>(), 1000.0 / 9, 1e-6);
        EXPECT_EQ(crossover.at("before"), "B");
        EXPECT_EQ(crossover.at("text"), unit.empty() ? "110" : "110 " + unit);
    }
}

TEST(CurvesAnswer, ValuesWithoutResultsTakeNoPart)
{
    const Curve level = {{50}, {50}, {50}, {50}};
    EXPECT_EQ(FindingOf({level, {{60}, {60}, {60}, {}}}).at("sentence"),
              "With A, writes are faster at all 3 points.");
    EXPECT_EQ(FindingOf({level, Curve(4)}).at("sentence"),
              "No value has results that can be compared.");
}

TEST(CurvesAnswer, OneCurveHasItsRange)
{
    EXPECT_EQ(FindingOf({{{10, 10}, {20, 20}, {30, 30}, {40, 40}}}).at("sentence"),
              "Mean write latency is 10 to 40 ms, depending on the RTT.");
}

} // namespace
} // namespace etcdlab::app
