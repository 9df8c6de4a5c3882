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

TEST(OutputText, GroupsThousands)
{
    EXPECT_EQ(Grouped("999"), "999");
    EXPECT_EQ(Grouped("1234567.8912"), "1,234,567.8912");
    EXPECT_EQ(Grouped("-123456"), "-123,456");
    EXPECT_EQ(Grouped("1500 writes"), "1,500 writes");
}

TEST(Wrapped, FillsLinesAndKeepsLineBreaks)
{
    EXPECT_EQ(Wrapped("aaa bbb ccc\n\nddd\n", 7), "aaa bbb\nccc\n\nddd\n");
    EXPECT_EQ(Wrapped("aaa bbb ccc ", 0), "aaa bbb ccc ");
    EXPECT_EQ(Wrapped("a much-too-long b", 5), "a\nmuch-too-long\nb");
}

TEST(Wrapped, IndentsContinuationLines)
{
    EXPECT_EQ(Wrapped("Next: aaa bbb ccc", 13, 6), "Next: aaa bbb\n      ccc");
    EXPECT_EQ(Wrapped("  aaa bbb", 7), "  aaa\n  bbb");
    EXPECT_EQ(Wrapped("Next: much-too-long", 10, 6), "Next: much-too-long");
}

TEST(Wrapped, KeepsANumberWithItsUnit)
{
    EXPECT_EQ(Wrapped("p99 86 ms, or", 8), "p99\n86 ms,\nor");
    EXPECT_EQ(Wrapped("lost (24 %)", 9), "lost\n(24 %)");
    EXPECT_EQ(Wrapped("all 3 sites", 7), "all 3\nsites");
}

TEST(Wrapped, CountsColumnsAndNotBytes)
{
    EXPECT_EQ(Wrapped("±ü ±ü x", 5), "±ü ±ü\nx");
    EXPECT_EQ(Wrapped("東京 大阪", 8), "東京\n大阪");
}

} // namespace

} // namespace etcdlab::output
