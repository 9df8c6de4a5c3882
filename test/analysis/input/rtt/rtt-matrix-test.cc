// SPDX-License-Identifier: GPL-2.0-only
// Matrices of round-trip times, and the clusters they make.
#include "analysis/input/rtt/rtt-matrix.h"
#include "model/base/errors.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

constexpr const char* THREE = ",fra,ams,lhr\nfra,,7,12.5\nams,9,,6ms\nlhr,,,\n";

std::string
MatrixError(const std::string& text)
{
    return WhatIsThrown<InputError>([&] { ReadRttMatrix(text, "m.csv"); });
}

TEST(RttMatrixTest, DirectionsAreAveragedAndOneIsEnough)
{
    const auto matrix = ReadRttMatrix(THREE, "m.csv");
    EXPECT_EQ(matrix.sites, (std::vector<std::string>{"fra", "ams", "lhr"}));
    const std::vector<std::vector<Duration>> expected = {
        {SAME_SITE_RTT, 8ms, 12'500us}, {8ms, SAME_SITE_RTT, 6ms}, {12'500us, 6ms, SAME_SITE_RTT}};
    EXPECT_EQ(matrix.rtt, expected);
}

TEST(RttMatrixTest, OtherShapesGiveTheSameTimes)
{
    for (
        const std::string text :
        {R"({"a": {"b": 7, "c": 9}, "b": {"c": "10ms", "a": null}})",
         R"({"data": {"a": {"a": 0.5, "b": 7, "c": 9}, "b": {"c": 10}}})",
         R"([{"src": "a", "dst": "b", "rtt": 7}, {"src": "a", "dst": "c", "rtt": 9}, {"src": "b", "dst": "c", "rtt": 10}])",
         "a b c\na - 7 ms 9,0 ms\nb - - 10 ms\n",
         "a -> b  7\na -> c  9\nb -> c  10\n",
         "link;ms\na \u2194 b;7\na \u2194 c;9\nb \u2194 c;10\n",
         "a-b,7\na-c,9\nb-c,10\n",
         "one-way ms,a,b,c\na,0,3.5,4.5\nb,0,0,5\n",
         ",a,b,c\na,0,0,0\nb,7,0,0\nc,9,10,0\n"})
    {
        ASSERT_TRUE(IsRttTable(text, "m.txt")) << text;
        const auto matrix = ReadRttMatrix(text, "m.txt");
        const auto rtt = [&matrix](const char* from, const char* to) {
            return matrix.rtt.at(matrix.SiteCalled(from)).at(matrix.SiteCalled(to));
        };
        EXPECT_EQ(std::tuple(rtt("a", "b"), rtt("a", "c"), rtt("b", "c")),
                  std::tuple(7ms, 9ms, 10ms))
            << text;
    }
}

TEST(RttMatrixTest, AnEmptyCellIsUnknownUnlessItCouldBeAnywhere)
{
    EXPECT_EQ(
        ReadRttMatrix("from,to,rtt_ms\nfra,ams,\nfra,par,9.4\nams,par,10.2\n", "m.csv").rtt[0][1],
        UNKNOWN_RTT);
    EXPECT_EQ(ReadRttMatrix(",a,b,c\na,0,,9\nb,0,0,5\nc,0,0,0\n", "m.csv").rtt[0][1], UNKNOWN_RTT);
    EXPECT_EQ(MatrixError("   a  b  c\na  0  7  9\nb     0  5\n"),
              "m.csv:3: expected 4 cells as in line 2, found 3: between spaces, write - for an "
              "empty cell");
}

TEST(RttMatrixTest, BlanksCommentsMarksAndWindowsLinesDoNotCount)
{
    const auto matrix =
        ReadRttMatrix("\xef\xbb\xbf# from ping\r\n\r\n , a , b\r\n b , 3 ,0.2\r\n", "m.csv");
    EXPECT_EQ(matrix.rtt[0][1], 3ms);
    EXPECT_EQ(matrix.rtt[1][1], 200us);
}

TEST(RttMatrixTest, MayBeAListOfPairs)
{
    for (const std::string head : {"", "from,to,rtt_ms\n"})
    {
        const auto matrix =
            ReadRttMatrix(head + "fra,ams,7\nams,fra,9\nfra,lhr,12.5\nams,lhr,6ms\n", "m.csv");
        EXPECT_EQ(matrix.sites, (std::vector<std::string>{"fra", "ams", "lhr"}));
        EXPECT_EQ(matrix.rtt, ReadRttMatrix(THREE, "m.csv").rtt);
    }
}

TEST(RttMatrixTest, DoubtsWhatIsProbablyNotMeant)
{
    EXPECT_TRUE(ReadRttMatrix(THREE, "m.csv").doubts.empty());
    EXPECT_EQ(
        ReadRttMatrix(",a,b\na,,102\nb,10.2,\n", "m.csv").doubts,
        std::vector<std::string>{"the RTT from b to a is 10.2 ms, but from a to b it is 102 ms; an "
                                 "RTT is the same in both directions, so the mean is used"});
    EXPECT_EQ(
        ReadRttMatrix(",a,b,c\na,,0.0246,7\nb,,,7\n", "m.csv").doubts,
        std::vector<std::string>{
            "a and b are only 0.0246 ms apart; values without a unit are read as milliseconds"});
}

TEST(RttMatrixTest, WhatIsWrongIsSaidWithItsPlace)
{
    EXPECT_EQ(MatrixError(""),
              "m.csv: expected a header with the site names, such as \",fra,ams,lhr\", found an "
              "empty file");
    EXPECT_EQ(MatrixError(",a,b\n\na,,x\n"),
              "m.csv:3: column 3: expected milliseconds, such as 7.1, or a duration, such as "
              "7.1ms, found \"x\"");
    EXPECT_EQ(MatrixError(",a,b\na,,-1\n"),
              "m.csv:2: column 3: expected milliseconds from 0 to 5000, found -1");
    EXPECT_EQ(MatrixError(",a,b\na,,6s\n"), "m.csv:2: column 3: expected at most 5s, found 6s");
    EXPECT_EQ(MatrixError(",ams,fra\nasm,1,2\n"),
              "m.csv:2: column 1: unknown name \"asm\": did you mean \"ams\"? Known: ams, fra");
    EXPECT_EQ(MatrixError(",a,,b\na,,3,4\n"),
              "m.csv:1: column 3: expected a site name, found an empty cell");
    EXPECT_EQ(MatrixError(",a,b\na,1,2,3\n"),
              "m.csv:2: column 4: expected a row of 3 cells, found 4; if a number has a decimal "
              "comma, write it with a point");
    EXPECT_EQ(MatrixError(",S\xe3o Paulo,b\n"), // as Latin-1 has it
              "m.csv:1: not UTF-8: byte 0xe3: save the table as UTF-8");
    EXPECT_EQ(MatrixError(",a,b\n"), "m.csv: expected an RTT between a and b, found none");
    EXPECT_EQ(MatrixError("Nothing here,\nor there.\n"),
              "m.csv: expected a header with the site names, such as \",fra,ams,lhr\", found none "
              "(separate cells with commas, semicolons, tabs or vertical bars)");
    EXPECT_EQ(MatrixError("region,ms\nfra,7\nams,8\n"),
              "m.csv:2: column 2: expected RTTs between sites, found one value per site");
    EXPECT_EQ(MatrixError("from,to,ms\nfra,ams,7\nfra,lhr,about 9\n"),
              "m.csv:3: column 3: expected milliseconds, such as 7.1, or a duration, such as "
              "7.1ms, found \"about 9\"");
    EXPECT_EQ(MatrixError("from,to,ms\nfra,ams,#DIV/0!\nfra,par,9\nams,par,10\n"),
              "m.csv:2: column 3: expected milliseconds, such as 7.1, or a duration, such as "
              "7.1ms, found \"#DIV/0!\"");
    EXPECT_EQ(MatrixError("from,to,ms\n"), "m.csv: expected RTTs between sites, found none");
    EXPECT_EQ(MatrixError("fra,ams,7,3\nfra,lhr,12,4\n"),
              "m.csv:1: expected one RTT for each pair, or a header that names one column avg, "
              "found 2 values");
}

// Each as its program writes it: R's write.csv, a German spreadsheet, a page copied into one.
TEST(RttMatrixTest, TablesAreReadAsProgramsExportThem)
{
    const std::vector<std::vector<Duration>> expected = {{SAME_SITE_RTT, 61'300us},
                                                         {61'300us, SAME_SITE_RTT}};
    for (const std::string text :
         {"\"\",\"us east\",\"eu, west\"\n\"us east\",NA,61.3\n\"eu, west\",\"61.3\",NA\n",
          "\xef\xbb\xbf;us east;eu, west;\r\nus east;;61,3;\r\neu, west;61,3;;\r\n",
          "from/to\tus east\teu, west\nus east\t-\t61.3ms\n"})
    {
        const auto matrix = ReadRttMatrix(text, "m.csv");
        EXPECT_EQ(matrix.sites, (std::vector<std::string>{"us east", "eu, west"})) << text;
        EXPECT_EQ(matrix.rtt, expected) << text;
    }
}

// Two hosts in a, one in b. Between the two of a: (0.4 + 0.6) / 2. From a to b: (7 + 9) / 2 = 8, and back (7 + 8) / 2 = 7.5.
TEST(RttMatrixTest, ANameThatStandsSeveralTimesIsASiteWithSeveralHosts)
{
    const auto matrix = ReadRttMatrix(",a,a,b\na,0.02,0.4,7\na,0.6,0.02,9\nb,7,8,0.03\n", "m.csv");
    EXPECT_EQ(matrix.sites, (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(matrix.rtt[0][0], 500us);
    EXPECT_EQ(matrix.rtt[0][1], 7'750us);
    EXPECT_EQ(matrix.rtt[1][1], 30us);
}

// As a cloud publishes them: each region has a line, and a column on one of several tabs.
constexpr const char* PAGE = R"(---
title: Round-trip times
---
# Round-trip times between regions
Times are medians, in ms, measured between May 1, 2026, and May 31, 2026. See [regions](regions.md).

#### [Europe](#tab/europe)

| Source | West Europe | North Europe |
|---|---|---|
| West Europe |  | 17 |
| North Europe | 21 |  |
| East US | 87 | 74 |
| Jio India West |  |  |

#### [America](#tab/america)

| Source | East US | Qatar Central |
|---|---|---|
| West Europe | 85 | 0 |
| North Europe | 76 | 0 |
| East US |  | 0 |
| Jio India West |  |  |

## Next steps
Choose regions, then measure, too.
)";

// West and North Europe: (17 + 21) / 2. To East US: (87 + 85) / 2, (74 + 76) / 2.
TEST(PublishedTimes, MayBeAWholePageWithSeveralTables)
{
    const auto matrix = ReadRttMatrix(PAGE, "page.md");
    EXPECT_EQ(matrix.sites, (std::vector<std::string>{"West Europe", "North Europe", "East US"}));
    EXPECT_EQ(matrix.rtt[0][1], 19ms);
    EXPECT_EQ(matrix.rtt[0][2], 86ms);
    EXPECT_EQ(matrix.rtt[2][1], 75ms);
    EXPECT_EQ(matrix.doubts,
              (std::vector<std::string>{"these sites are ignored, because they have no RTT above 0 "
                                        "ms: Jio India West, Qatar Central"}));
}

TEST(PublishedTimes, MayBeRepeatedAsCsv)
{
    std::string page = PAGE + std::string("```csv\nWest Europe");
    for (int i = 0; i < 50; ++i)
    {
        page += ",17";
    }
    EXPECT_EQ(ReadRttMatrix(page + "\n```\n", "page.md").rtt, ReadRttMatrix(PAGE, "page.md").rtt);
}

TEST(PublishedTimes, MayHaveSentencesWithNumbersAround)
{
    const auto matrix = ReadRttMatrix("Medians of regions, in ms, 2026, as published\n\n```csv\n"
                                      "Source,a,b\na,,7\nb,9,\n```\nMeasured in May, 2026\n",
                                      "page.md");
    EXPECT_EQ(matrix.sites, (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(matrix.rtt[0][1], 8ms);
    EXPECT_TRUE(matrix.doubts.empty());
}

TEST(PublishedTimes, MayHaveMoreLinesThanColumns)
{
    const auto matrix =
        ReadRttMatrix("Source\tfra\tams\nfra\t\t7\nams\t7\t\nlhr\t12\t6\npar\t9\t10\n", "m.txt");
    EXPECT_EQ(matrix.sites, (std::vector<std::string>{"fra", "ams", "lhr", "par"}));
    EXPECT_EQ(matrix.rtt[2][0], 12ms);
    EXPECT_EQ(matrix.rtt[2][3], UNKNOWN_RTT);
    EXPECT_EQ(
        matrix.doubts,
        std::vector<std::string>{"there is no RTT between lhr and par, so no placement uses both"});
    const auto more = ReadRttMatrix(",a,b\na,,7\nc,5,6\nd,5,6\ne,5,6\n", "m.csv");
    EXPECT_EQ(
        more.doubts,
        std::vector<std::string>{"only a, b have RTTs to all sites; a placement uses at most one "
                                 "of these sites, which have no RTTs between them: c, d, e"});
}

TEST(PublishedTimes, OfPairsMayHaveMinimaAndMaxima)
{
    const auto expected = ReadRttMatrix(THREE, "m.csv").rtt;
    for (const std::string text :
         {"from,to,min,avg,max\nfra,ams,6,8,99\nfra,lhr,12,12.5,13\nams,lhr,5,6,7\n",
          ("id;avg "
           "(s);source;destination;loss\n1;0,008;fra;ams;0\n2;0,0125;fra;lhr;1\n3;0,006;ams;lhr;"
           "0\n"),
          "fra,ams,6,8,99\nfra,lhr,12,12.5,13\nams,lhr,5,6,7\n",
          "fra,ams,6/8/99\nfra,lhr,12/12.5/13/0.1 ms\nams,lhr,5/6/7\n",
          "Provider,Region,fra,ams,lhr\nx,fra,,8,12.5\nx,ams,,,6\nx,lhr,,,\n"})
    {
        const auto matrix = ReadRttMatrix(text, "m.csv");
        EXPECT_EQ(matrix.sites, (std::vector<std::string>{"fra", "ams", "lhr"})) << text;
        EXPECT_EQ(matrix.rtt, expected) << text;
    }
}

TEST(PublishedTimes, OfPairsMayLackOne)
{
    const auto matrix =
        ReadRttMatrix("from,to,ms\npar,lon,timeout\nfra,lon,12\nfra,par,9\n,,\n", "m.csv");
    EXPECT_EQ(matrix.sites, (std::vector<std::string>{"par", "lon", "fra"}));
    EXPECT_EQ(matrix.rtt[0][1], UNKNOWN_RTT);
    EXPECT_EQ(matrix.rtt[2][0], 9ms);
}

TEST(PublishedTimes, AreOfSitesWithAnyName)
{
    const auto addresses = ReadRttMatrix("from,to,ms\n10.0.1.7,10.0.2.7,1.8\n", "m.csv");
    EXPECT_EQ(addresses.sites, (std::vector<std::string>{"10.0.1.7", "10.0.2.7"}));
    const auto numbers = ReadRttMatrix(",1,2\n1,,7\n2,7,\n", "m.csv");
    EXPECT_EQ(numbers.sites, (std::vector<std::string>{"1", "2"}));
    const auto trailing = ReadRttMatrix(",1,2,\n1,,7,\n2,7,,\n", "m.csv");
    EXPECT_EQ(trailing.sites, numbers.sites);
    const auto units = ReadRttMatrix(",Ohio (US),west_us\nOhio (US),,50\nwest_us,50,\n", "m.csv");
    EXPECT_EQ(units.sites, (std::vector<std::string>{"Ohio (US)", "west_us"}));
    EXPECT_EQ(ReadRttMatrix(",a\na,0.2\n", "m.csv").sites, std::vector<std::string>{"a"});
    const auto accents =
        ReadRttMatrix(",S\u00e3o Paulo,ROME\nSa\u0303o Paulo,,212\nRome,212,\n", "m.csv");
    EXPECT_EQ(accents.sites, (std::vector<std::string>{"S\u00e3o Paulo", "ROME"}));
    EXPECT_EQ(accents.SiteCalled("sa\u0303o paulo"), 0U);
    EXPECT_EQ(accents.SiteCalled("Milan"), 2U);
}

TEST(PublishedTimes, MayHaveUnitsAndSummaries)
{
    const auto matrix = ReadRttMatrix(
        "Latency;;;\n;a;b;Average\n;ms;ms;ms\na;<1;7;4\nb;7;<1;4\nTotal;8;8;8\n", "m.csv");
    EXPECT_EQ(matrix.sites, (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(matrix.rtt[0][1], 7ms);
    EXPECT_EQ(matrix.rtt[0][0], 1ms);
}

TEST(PublishedTimes, ThatMayMeanSomethingElseAreDoubted)
{
    const auto seconds = ReadRttMatrix(",us-east,europe\nus-east,,0.0679\n", "m.csv");
    EXPECT_EQ(seconds.doubts,
              std::vector<std::string>{"all sites are less than 1 ms apart; values without a unit "
                                       "are read as milliseconds, not seconds"});
    EXPECT_TRUE(ReadRttMatrix(",rack1,rack2\nrack1,,0.3 ms\n", "m.csv").doubts.empty());
}

TEST(PublishedTimes, AreKnownByTheirContent)
{
    EXPECT_TRUE(IsRttTable(PAGE));
    EXPECT_TRUE(IsRttTable("\xef\xbb\xbf,a,b\na,,7\n"));
    EXPECT_FALSE(IsRttTable("\xef\xbb\xbf\n{\"axes\": {}}"));
    EXPECT_FALSE(IsRttTable("// a plan\n{}"));
}

} // namespace

} // namespace etcdlab
