// SPDX-License-Identifier: GPL-2.0-only
// Names of any kind keep columns aligned, and are no formula.
#include "analysis/results/numbers/text.h"

#include <gtest/gtest.h>

#include <random>

namespace etcdlab
{
namespace
{

/// A name, and its width on the screen.
std::pair<std::string, std::size_t>
AnyName(unsigned seed)
{
    const std::vector<std::pair<std::string, std::size_t>> parts = {{"\u00e9", 1},
                                                                    {"e\u0301", 1},
                                                                    {"\u6771", 2},
                                                                    {"\u0416", 1},
                                                                    {" ", 1},
                                                                    {"'", 1},
                                                                    {"\"", 1},
                                                                    {"\\", 1},
                                                                    {"$x", 2},
                                                                    {"*", 1},
                                                                    {".,", 2},
                                                                    {"\xff", 1}};
    std::mt19937 random(seed);
    std::pair<std::string, std::size_t> name;
    for (unsigned i = 0; i < seed % 8; ++i)
    {
        const auto& part = parts[random() % parts.size()];
        name.first += part.first;
        name.second += part.second;
    }
    return name;
}

TEST(AnyName, KeepsColumnsAligned)
{
    for (unsigned seed = 0; seed < 300; ++seed)
    {
        const auto [name, width] = AnyName(seed);
        for (const std::size_t left : {0U, 1U})
        {
            EXPECT_EQ(AlignedColumns({{name, "1"}, {"", "2"}}, left),
                      name + "  1\n" + std::string(width, ' ') + "  2\n");
        }
    }
}

TEST(AnyName, IsNoFormula)
{
    EXPECT_EQ(SpreadsheetText("+proxy"), "'+proxy");
    EXPECT_EQ(SpreadsheetText("a=b-c"), "a=b-c");
    EXPECT_EQ(SpreadsheetText(""), "");
}

} // namespace
} // namespace etcdlab
