// SPDX-License-Identifier: GPL-2.0-only
// Every line and cell of a table of RTTs is used, is decoration, or is refused with its line.
#include "analysis/input/rtt/rtt-matrix.h"
#include "model/base/errors.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

const std::string ABC_MATRIX = ",a,b,c\na,,15,85\nb,,,72\n";
const std::string ABC_LIST = "from,to,rtt\na,b,15\na,c,85\nb,c,72\n";

/// Expect that each text has the sites a, b and c, which are 15, 85 and 72 units apart.
void
ExpectAbc(const std::vector<std::string>& texts, Duration unit = 1ms)
{
    for (const auto& text : texts)
    {
        SCOPED_TRACE(text);
        RttMatrix matrix;
        EXPECT_NO_THROW(matrix = ReadRttMatrix(text, "m"));
        EXPECT_EQ(matrix.sites, (std::vector<std::string>{"a", "b", "c"}));
        if (matrix.sites.size() == 3)
        {
            EXPECT_EQ((std::vector{matrix.rtt[0][1], matrix.rtt[0][2], matrix.rtt[1][2]}),
                      (std::vector{15 * unit, 85 * unit, 72 * unit}));
        }
    }
}

/// @param cases each is a text and the beginning of its error
void
ExpectRefusals(const std::vector<std::pair<std::string, std::string>>& cases)
{
    for (const auto& [text, message] : cases)
    {
        const auto error = WhatIsThrown<InputError>([&given = text] { ReadRttMatrix(given, "m"); });
        EXPECT_TRUE(error.starts_with(message)) << text << error;
    }
}

TEST(RttAccounting, OtherValuesAreNotAveragedIn)
{
    ExpectRefusals(
        {{ABC_MATRIX + "\nJitter\n,a,b,c\na,,1,2\nb,,,3\n", "m:5: expected only RTTs"},
         {ABC_MATRIX + "Packet loss,,,\n,a,b,c\nb,1,,\n", "m:4: expected only RTTs"},
         {ABC_MATRIX + "\nSchwankung\n,a,b,c\na,,1,2\n", "m:7: column 3: another table has"},
         {ABC_LIST + "At night\na,b,11\n", "m:6: column 3: another table has"},
         {",a,b,,a,b\na,,15,,,1\n", "m:2: column 6: it is not clear"},
         {"from,to,metric,value\na,b,rtt,15\na,b,jitter,1\n", "m:2: column 3: it is not clear"},
         {"from,to,mon,tue,wed\na,b,15,19,14\n", "m:2: expected one RTT for each pair"},
         {"from,to,rtt_min,rtt_max\na,b,15,19\n", "m:2: expected one RTT for each pair"}});
    ExpectAbc({ABC_MATRIX + "\n" + ABC_MATRIX,
               "from,to,rtt\na,b,14\na,c,85\nfrom,to,rtt\na,b,16\nb,c,72\n",
               "from,to,rtt_stddev,rtt_min,rtt\na,b,1,9,15\na,c,1,9,85\nb,c,1,9,72\n",
               ",a,b,c,Jitter\na,,15,85,1\nb,,,72,2\n"});
}

TEST(RttAccounting, TotalsAreNoSites)
{
    ExpectAbc({"Row Labels,a,b,c,Grand Total\na,,15,85,100\nb,15,,72,87\nc,85,72,,157\n"
               "Grand Total,100,87,157,344\n",
               "Average of rtt,Column Labels,,,\nRow Labels,a,b,c,Row average\na,,15,85,50\n"
               "b,,,72,72\nOverall:,,15,78.5,57.3\n",
               ABC_LIST + "Total (ms),,172\n"});
    ExpectRefusals(
        {{";a;b;c;Gesamtergebnis\na;;15;85;100\nb;;;72;72\nGesamtergebnis;;15;157;172\n",
          "m:1: column 5: \"Gesamtergebnis\" has the totals or averages"},
         {",Snitt,a,b,c\na,33.3,0,15,85\nb,29,15,0,72\n", "m:1: column 2: \"Snitt\""},
         {",a,b,c,Moyenne\na,,15,85,50\nb,15,,72,43.5\n", "m:1: column 5: \"Moyenne\""}});
    EXPECT_EQ(ReadRttMatrix("max,moritz,7\n", "m").sites.size(), 2U);
}

TEST(RttAccounting, ANumberNeedsAHeading)
{
    ExpectRefusals(
        {{"from,to,rtt\na,b,15,5\na,c,2,8\nb,c,1,9\n",
          "m:2: column 4: expected a row of 3 cells, found 4; if a number has a decimal comma"},
         {"from,to,rtt,\na,b,15,\na,c,2,8\n", "m:3: column 4: it is not clear"},
         {"from,to,rtt,comment\na,b,15,5\n", "m:2: column 4: it is not clear"},
         {ABC_LIST + "a,40\n", "m:5: column 2: expected a site name"},
         {"link,ms\na -> b,15\na -> c,2,8\n", "m:3: column 4: expected a row of"},
         {"one,other,ms\na,b,15,5\n", "m:2: expected one RTT for each pair"}});
    ExpectAbc({",from,to,rtt,note\n0,a,b,15,via VPN\n1,a,c,85,\n2,b,c,72,high jitter\n"});
}

TEST(RttAccounting, ATriangleMayLackItsCorner)
{
    ExpectAbc({"a,b,c\nb,15\nc,85,72\n",
               "a;b;c\nb;15,0;\nc;85;72\n",
               "a,b,c\na,0\nb,15,0\nc,85,72,0\n",
               ",a,b,c\nb,15\nc,85,72\n",
               "Standort,a,b,c\na,0.2\nb,15,0.2\nc,85,72,0.2\n"});
    ExpectRefusals(
        {{"a,b,c\nb,15\nc,85,-\n", "m:1: column 1: it is not clear whether \"a\" is a site"},
         {"Rack,a,b\na,0.2\nb,0.3,0.2\n", "m:1: column 1: it is not clear whether \"Rack\""},
         {",a,b,c\na,15,85\nb,72\n", "m:2: expected 4 cells in the row \"a\", found 3"},
         {ABC_MATRIX + "d,9\n", "m:4: expected 4 cells in the row \"d\", found 2"}});
}

TEST(RttAccounting, AUnitCountsWhereverItIs)
{
    ExpectAbc({ABC_MATRIX + "\nAll times in microseconds\n",
               ABC_MATRIX + ",,,\nAll times in microseconds,,,\n",
               ABC_MATRIX + ",All times in microseconds,,May\n",
               ABC_LIST + "# unit: usec\n",
               ABC_LIST + "Alle Zeiten in \u00b5s,,\n",
               "  a  b  c\na -  15 85\nb -  -  72\nAll values in us\n",
               "# RTT in us\n  a  b  c\na -  15 85\nb -  -  72\n",
               "RTT in us, from ping\na -> b,15\na -> c,85\nb -> c,72\n",
               "from,to,rtt,jitter\n,,us,ms\na,b,15,1\na,c,85,1\nb,c,72,1\n",
               "from,to,rtt,unit\na,b,15,us\na,c,0.085,ms\nb,c,72,us\n",
               R"({"data": {"a": {"b": 15, "c": 85}, "b": {"c": 72}}, "unit": "us"})"},
              1us);
    ExpectAbc({ABC_MATRIX + "One ping every 10 seconds\n"});
    ExpectRefusals(
        {{"ms" + ABC_MATRIX + "In microseconds, all times in us\n", "m:4: expected one unit"},
         {",a,b\na,,15\nTimes in us\n,a,c\na,,85\n", "m:3: it is not clear whether this unit"},
         {ABC_MATRIX + "One-way delays\n", "m:4: it is not clear whether the table"}});
}

TEST(RttAccounting, AMistypedRowIsNoText)
{
    ExpectRefusals(
        {{ABC_LIST + ",,40\n", "m:5: column 1: expected a site name"},
         {ABC_LIST + "b d 40\n", "m:5: \"b d 40\" looks like an RTT"},
         {"from,to,rtt\na,b,15\na;c;85\nb,c,72\n", "m:3: \"a;c;85\" looks like an RTT"},
         {"from,to,rtt\na,b,15\nc,d,far\ne,f,72\n", "m:3: column 3: expected milliseconds"},
         {"link,rtt\na -> b,15\na -> c,far\nb -> c,72\n", "m:3: column 3: expected milliseconds"},
         {",a,b,c\na,,15,~85\nb,,,~72\n", "m:2: column 4: expected milliseconds"},
         {"a -> b\nrtt min/avg/max/mdev = 1/15/99/0.1 ms\nb,c,72\n",
          "m:3: \"b,c,72\" looks like"}});
    ExpectAbc({"Samples,100\n" + ABC_MATRIX,
               "Sites,May,,\n" + ABC_MATRIX,
               ABC_LIST + "Source: ping,,\n",
               "Our sites, measured today\na,b,15\na,c,85\nb,c,72\n",
               "from,to,rtt\nEurope\na,b,15\nOverseas\na,c,85\n# b,c,99\nb,c,72\n"});
}

} // namespace

} // namespace etcdlab
