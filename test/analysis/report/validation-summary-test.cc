// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/trust-page.h"

#include <gtest/gtest.h>

namespace etcdlab::report
{
namespace
{

// All three were measured as 100. The errors are +4 %, -30 % and, for the fitted one, +10 %.
TEST(ValidationSummary, SeparatesPredictionsAndNamesTheWorst)
{
    const nlohmann::json simulated = {{"a", 104}, {"b", 70}, {"c", 110}};
    Reference reference;
    auto& group = reference.groups.emplace_back();
    group.title = "LAN";
    group.regime = "Load";
    for (const auto* name : {"a", "b", "c", "a distribution"})
    {
        auto& figure = group.figures.emplace_back();
        figure.shows = figure.metric = name;
        figure.measured = {100};
    }
    group.figures[2].fitted = "a constant";
    group.figures[3].measured = {1, 2};
    const Observer observe = [&](const Observation&) -> const nlohmann::json& { return simulated; };
    EXPECT_EQ(ValidationSummary({reference}, observe),
              (Rows{{"Load", "2", "30.0 %", "-30.0 %", "LAN: b"},
                    {"(fitted values)", "1", "10.0 %", "+10.0 %", "LAN: c"}}));
}

} // namespace
} // namespace etcdlab::report
