// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/read-scenario.h"

#include <gtest/gtest.h>

#include <random>

namespace etcdlab
{
namespace
{

/// A scenario in which each mention of a name has the form that `form` draws: 0, 1 or 2.
template <class Draw>
Scenario
WithAccents(Draw form)
{
    const auto member = [&] {
        return std::string(std::array{"M\u00fcnchen", "Mu\u0308nchen", "Mu\\u0308nchen"}[form()]);
    };
    const auto site = [&] {
        return std::string(std::array{"S\u00e3o P.1", "Sa\u0303o P.1", "Sa\\u0303o P.1"}[form()]);
    };
    return ReadScenarioText(
        R"({"default_link": {"rtt": "1ms"}, "leader": ")" + member() +
            R"(", "topology": {"members": [")" + member() + R"(", "東京", "e3"], "sites": {")" +
            site() + R"(": [")" + member() + R"("]}}, "links": {"api-)" + member() +
            R"(": {"rtt": "8ms"}}, "faults": [{"at": "1s", "type": "site-loss", "target": ")" +
            site() + R"("}]})",
        "names.json",
        {R"(links={"api-)" + member() + R"(": {"loss": "1%"}})"});
}

TEST(ComposedNames, AreTheSameInAnyMixOfForms)
{
    const auto clean = WithAccents([] { return 0U; });
    EXPECT_EQ(clean.leader, "M\u00fcnchen");
    ASSERT_EQ(clean.links.size(), 1U);
    EXPECT_EQ(clean.links.begin()->second.delay, std::chrono::milliseconds(4));
    for (unsigned seed = 0; seed < 50; ++seed)
    {
        std::mt19937 random(seed);
        EXPECT_EQ(WithAccents([&] { return random() % 3; }), clean) << seed;
    }
}

TEST(ComposedNames, InBothFormsAreGivenTwice)
{
    EXPECT_THROW(ReadScenarioText(R"({"default_link": {"rtt": "1ms"},
                     "topology": {"sites": {"\u00e3": ["e1"], "a\u0303": ["e2"]}}})",
                                  "twice.json"),
                 InputError);
}

} // namespace
} // namespace etcdlab
