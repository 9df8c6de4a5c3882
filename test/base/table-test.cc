// SPDX-License-Identifier: GPL-2.0-only
// Tables as programs, spreadsheets and pages write them.
#include "model/base/errors.h"
#include "model/base/table.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using TableCells = std::vector<std::vector<std::string>>;

TableCells
CellsOf(const std::string& text)
{
    TableCells cells;
    for (const auto& row : ReadTable(text, "t.csv"))
    {
        cells.push_back(row.cells);
    }
    return cells;
}

TEST(Table, HasTheSeparatorThatMakesTheLargestTable)
{
    const TableCells expected = {{"a", "b", "c"}, {"1", "2,5", "x; y"}, {"3", "4", "5"}};
    EXPECT_EQ(CellsOf("a,b,c\n1,\"2,5\",x; y\n3,4,5\n"), expected);
    EXPECT_EQ(CellsOf("a;b;c\n1;2,5;\"x; y\"\n3;4;5\n"), expected);
    EXPECT_EQ(CellsOf("a\tb\tc\n1\t2,5\tx; y\n3\t4\t5\n"), expected);
    EXPECT_EQ(CellsOf("| a | **b** | `c` |\n|---|:-:|--:|\n| 1 | 2,5 | x; y |\n| 3 | 4 | 5 |\n"),
              expected);
    EXPECT_EQ(CellsOf(" a | b | c \n---+---+---\n 1 | 2,5 | x; y\n 3 | 4 | 5\n"), expected);
    // Commas in names and decimals make as many cells as the semicolons.
    EXPECT_EQ(CellsOf("RTT, ms;Rome, IT;Bern, CH\nRome, IT;0,5;12,5\nBern, CH;12,5;0,5\n"),
              (TableCells{{"RTT, ms", "Rome, IT", "Bern, CH"},
                          {"Rome, IT", "0,5", "12,5"},
                          {"Bern, CH", "12,5", "0,5"}}));
}

// RFC 4180, section 2, rules 5 to 7. What only begins with a quotation is text.
TEST(Table, QuotesHoldSeparatorsLineBreaksAndDoubledQuotes)
{
    EXPECT_EQ(CellsOf("a,b\n\"1\r\n2\",\"say \"\"no\"\"\"\n\"x\" y,\"z\n"),
              (TableCells{{"a", "b"}, {"1\r\n2", "say \"no\""}, {"\"x\" y", "\"z"}}));
}

TEST(Table, RowsKnowTheirLinesInTheFile)
{
    const auto rows = ReadTable("\xef\xbb\xbf"
                                "a,b\r\n\r\n,\r\n\"1\n2\",3\r\n4,5",
                                "t.csv");
    ASSERT_EQ(rows.size(), 3U);
    EXPECT_EQ(rows[0].cells[0], "a");
    EXPECT_EQ(rows[1].line, 4U);
    EXPECT_EQ(rows[2].line, 6U);
    EXPECT_EQ(rows[2].At(1), "5");
    EXPECT_EQ(rows[2].At(2), "");
}

TEST(Table, LineEndsMayBeThoseOfAnySystem)
{
    const TableCells expected = {{"a", "b"}, {"1", "2"}};
    EXPECT_EQ(CellsOf("a,b\r1,2\r"), expected);
    EXPECT_EQ(CellsOf("a,b\r\n1,2"), expected);
    EXPECT_EQ(CellsOf("\xc2\xa0"
                      "a ,b\xc2\xa0\n 1, 2\n"),
              expected);
}

TEST(Table, MarkdownMayHaveBarsInCellsAndNoneAtTheEnds)
{
    EXPECT_EQ(CellsOf("a | b\n---|---\n1 \\| 2 | 3\n"), (TableCells{{"a", "b"}, {"1 | 2", "3"}}));
}

TEST(Table, ColumnsAreFoundByNameInAnyOrderBelowATitle)
{
    const auto rows = ReadTable("Requests of May\n\nOperation;T_s\nput;1\n", "log.csv");
    const TableColumns columns(rows, {"t_s", "operation"}, "log.csv");
    ASSERT_EQ(columns.FirstRow(), 2U);
    EXPECT_EQ(rows[2].At(*columns.Find("t_s")), "1");
    EXPECT_FALSE(columns.Find("rpc"));
    EXPECT_EQ(WhatIsThrown<InputError>([&] {
                  TableColumns(rows, {"t_s", "operations"}, "log.csv");
              }),
              "log.csv:3: expected a column \"operations\", found \"operation\"");
    EXPECT_EQ(WhatIsThrown<InputError>([&] { TableColumns({}, {"t_s"}, "log.csv"); }),
              "log.csv:1: expected a column \"t_s\", found none");
}

TEST(Table, NoValueOfALongTableIsLeftOut)
{
    const auto error = [](const char* text) {
        return WhatIsThrown<InputError>([text] {
            ReadTableColumns(text, "t.csv", {"t", "n"}, {"t", "n"}, [](const auto&) {});
        });
    };
    EXPECT_EQ(error("0,5\nt,n\n1,6\n"),
              "t.csv:1: expected the header above all rows, found it in line 2");
    EXPECT_EQ(error("t,n,N\n1,6,7\n"), "t.csv:1: expected one column \"n\", found several");
    EXPECT_TRUE(error("t,n,\n1,5,6\n").starts_with("t.csv:2: expected 2 columns, found 3"));
}

TEST(Table, HasToBeTextInUtf8)
{
    EXPECT_EQ(WhatIsThrown<InputError>([] { ReadTable("PK\3\4\x14", "t.xlsx"); }),
              "t.xlsx: expected text, found a spreadsheet: save the table as CSV");
    EXPECT_EQ(WhatIsThrown<InputError>([] { ReadTable("a,b\nS\xe3o Paulo,1\n", "t.csv"); }),
              "t.csv:2: not UTF-8: byte 0xe3: save the table as UTF-8");
    EXPECT_EQ(WhatIsThrown<InputError>([] {
                  ReadTable({"a\0,\0b\0", 6}, "t.csv");
              }),
              "t.csv:1: expected text, found a NUL byte: save the table as UTF-8");
}

} // namespace

} // namespace etcdlab
