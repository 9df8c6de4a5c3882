// SPDX-License-Identifier: GPL-2.0-only
// Lists, plurals and durations.
#include "analysis/output/text.h"

#include <gtest/gtest.h>

namespace etcdlab::output
{

namespace
{

TEST(OutputText, JoinsWhatIsNotEmpty)
{
    EXPECT_EQ(Join(std::vector<std::string>{"", "a", "", "b"}, ", "), "a, b");
    EXPECT_EQ(Join(std::vector{1, 2}, "+", [](int n) { return std::to_string(n); }), "1+2");
    EXPECT_EQ(Join(std::vector<std::string>{}, ", "), "");
}

TEST(OutputText, ChoosesUnitsAndPlurals)
{
    EXPECT_EQ(CountText(1, "write"), "1 write");
    EXPECT_EQ(CountText(2.54, "write"), "2.5 writes");
    EXPECT_EQ(MsText(std::chrono::microseconds(2540), 1), "2.5 ms");
    EXPECT_EQ(LatencyText(450), "450.0 ms");
    EXPECT_EQ(LongTimeText(119, 1), "119 s");
    EXPECT_EQ(LongTimeText(120, 1), "2 min");
    EXPECT_EQ(LongTimeText(9000, 1), "2.5 h");
}

} // namespace

} // namespace etcdlab::output
