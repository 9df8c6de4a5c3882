// SPDX-License-Identifier: GPL-2.0-only
// Every line and cell of a table of RTTs is used, is decoration, or is refused with its line.
#include "analysis/input/rtt/rtt-matrix.h"
#include "model/base/errors.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <fmt/core.h>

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

const std::string ABC_PAIRS = "a,b,15\na,c,85\nb,c,72\n";

TEST(RttAccounting, ATitleMayHaveCommas)
{
    ExpectAbc({"RTT, in microseconds, measured with sockperf\n" + ABC_PAIRS,
               "Ping, us, May\n" + ABC_PAIRS,
               "RTT, by Ada, with sockperf, in us\n" + ABC_PAIRS,
               "# Latency, in us, from sockperf\n" + ABC_MATRIX},
              1us);
    const std::string pairs = "a,b,0.015\na,c,0.085\nb,c,0.072\n";
    ExpectAbc({"Latency, in seconds\n" + pairs,
               "Latency, in seconds, from Prometheus\n" + pairs,
               "Latency, from Prometheus, in seconds\n" + pairs,
               "# Latency, in seconds, from Prometheus\n" + pairs,
               "Latency, in seconds, from Prometheus\n,a,b,c\na,,0.015,0.085\nb,,,0.072\n",
               "One-way delay, by ptp, May\na,b,7.5\na,c,42.5\nb,c,36\n",
               "Ping results, sampled over 60 seconds\n" + ABC_MATRIX,
               "one,other,rtt,spread (us)\na,b,15,1\na,c,85,1\nb,c,72,1\n"});
}

TEST(RttAccounting, AUnitMayBeInCamelCaseOrAnotherLanguage)
{
    for (const std::string heading : {"rttMicros",
                                      "rttUs",
                                      "RTTus",
                                      "rtt_us_avg",
                                      "avgLatencyMicroSeconds",
                                      "RTT (uS)",
                                      "Mikrosekunden",
                                      "Latence en microsecondes",
                                      "Tempo (microssegundos)"})
    {
        ExpectAbc({fmt::format("from,to,{}\n{}", heading, ABC_PAIRS)}, 1us);
    }
    ExpectAbc({"Zeiten in Mikrosekunden gemessen\n" + ABC_MATRIX}, 1us);
    ExpectAbc({"Latenz in Sekunden\na,b,0.015\na,c,0.085\nb,c,0.072\n",
               "Latenz in Millisekunden\n" + ABC_MATRIX,
               "from,to,RTTs\n" + ABC_PAIRS,
               "Latency from EastUS\n" + ABC_MATRIX,
               "Latency at Microsoft on t3.micro\n" + ABC_MATRIX});
    EXPECT_TRUE(ReadRttMatrix("from,to,rttUs\na,b,150\n", "m").doubts.empty());
    EXPECT_EQ(ReadRttMatrix(",EastUS,WestUS\nEastUS,,60\n", "m").rtt[0][1], 60ms);
    ExpectRefusals({{"from,to,RTT (мкс)\n" + ABC_PAIRS, "m:1: expected a unit"},
                    {"延迟（微秒）" + ABC_MATRIX, "m:1: expected a unit"}});
}

TEST(RttAccounting, ASeparatorThatMayMarkThousandsIsRefused)
{
    ExpectRefusals({{"from,to,rtt_us\na,b,\"15,200\"\n", "m:2: \"15,200\" is ambiguous"},
                    {"a,c,7.1\na,b,\"1,234\"\n", "m:2: \"1,234\" is ambiguous"},
                    {"from;to;us\na;b;950,5\na;c;15.200\n", "m:3: \"15.200\" is ambiguous"}});
    ExpectAbc({"a;b;15,000\na;c;85,0\nb;c;72\n",
               "a,b,15.000\na,c,85.000\nb,c,72.000\n",
               "from;to;rtt_us\na;b;15.000,0\na;c;85.000,0\nb;c;72000\n"});
}

TEST(RttAccounting, APointBetweenSemicolonsMayMarkThousands)
{
    ExpectRefusals({{"src;dst;rtt_us\na;b;15.200\na;c;85.000\n", "m:2: \"15.200\" is ambiguous"}});
    ExpectAbc({"a;b;15.000\na;c;85.0000\nb;c;72\n",
               "from,to,rtt,note\na,b,15.000,x; y\na,c,85.000,\nb,c,72.000,\n"});
}

TEST(RttAccounting, AFootnoteMarkIsNoDigit)
{
    ExpectRefusals({{",a,b,c\na,,15¹,85\nb,,,72\n\n¹ at night\n", "m:2: column 3: expected milli"},
                    {",a,b,c\na,,15,85\nb,,,72²\n", "m:3: column 4: expected milli"},
                    {ABC_LIST + "c,d,9① ms\n", "m:5: column 3: expected milli"}});
    ExpectAbc({",a,b,c\na,,１５,85\u00a0ms\nb,,,72\n"});
}

TEST(RttAccounting, AUnitInAnotherScriptIsNotTakenForMilliseconds)
{
    ExpectRefusals({{"Задержка, мкс\n" + ABC_MATRIX, "m:1: expected a unit"},
                    {"延迟(微秒)\n" + ABC_MATRIX, "m:1: expected a unit"},
                    {ABC_MATRIX + "Время в микросекундах\n", "m:4: expected a unit"}});
    ExpectAbc({"Задержка, мс\n" + ABC_MATRIX,
               "延迟(毫秒)\n" + ABC_MATRIX,
               "Задержка (Москва)\nms" + ABC_MATRIX,
               "Latenz (über VPN)\n" + ABC_MATRIX});
}

TEST(RttAccounting, HalvesCountsAndCostsAreNoRtts)
{
    ExpectRefusals({{"from,to,RTT/2 (ms)\n" + ABC_PAIRS, "m:1: expected RTTs"},
                    {"RTT/2 (ms)\n" + ABC_MATRIX, "m:1: expected RTTs"},
                    {"½ RTT\n" + ABC_MATRIX, "m:1: expected RTTs"},
                    {"from,to,samples\n" + ABC_PAIRS, "m:1: column 3: expected RTTs"},
                    {"Egress cost (USD per TB)\n" + ABC_MATRIX, "m:1: expected only RTTs"},
                    {"Distance between our sites\n" + ABC_MATRIX, "m:1: expected only RTTs"}});
    ExpectAbc({"RTT / 2026\n" + ABC_MATRIX, "from,to,rtt_samples\n" + ABC_PAIRS});
}

TEST(RttAccounting, TheOnlyRowWithoutAColumnIsRefused)
{
    const std::string full = ",a,b,c\na,,15,85\nb,15,,72\nc,85,72,\n";
    ExpectRefusals({{full + "Std dev,3,4,5\n", "m:5: column 1: \"Std dev\" is the only row"},
                    {full + "Mittelwert,50,43.5,78.5\nMax,85,72,85\n", "m:5: column 1: "},
                    {ABC_MATRIX + "Moyenne,50,43.5,78.5\n", "m:4: column 1: \"Moyenne\" is"},
                    {",a,b\np99,9,9\na,,7\nb,7,\n", "m:2: column 1: \"p99\" is the only row"}});
    for (const std::string triangle :
         {",fra,lon\nlon,15,\nnyc,85,72\n", ",lon,nyc\nfra,15,85\nlon,,72\n"})
    {
        const auto matrix = ReadRttMatrix(triangle, "m");
        EXPECT_EQ(matrix.rtt.at(matrix.SiteCalled("fra")).at(matrix.SiteCalled("nyc")), 85ms);
    }
}

TEST(RttAccounting, ARepeatedPairIsAveragedInEachDirection)
{
    // From a to b: (10 + 14) / 2 = 12. With the way back: (12 + 18) / 2 = 15.
    ExpectAbc({"a,b,10\na,c,85\nb,c,72\na,b,14\nb,a,18\n",
               "day,from,to,rtt\nMon,a,b,5\nMon,a,c,85\nMon,b,c,72\nTue,a,b,25\n"});
}

TEST(RttAccounting, NoOtherColumnReplacesMistypedRtts)
{
    ExpectRefusals(
        {{"from,to,Latency [msec],Loss %\na,b,15 ± 2,0\n", "m:2: column 3: expected milliseconds"},
         {"from,to,samples,rtt\na,b,100,~15\n", "m:2: column 4: expected milliseconds"}});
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
