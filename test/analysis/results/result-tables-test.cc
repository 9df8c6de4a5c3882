// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/files/result-tables.h"
#include "analysis/results/summary.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

TEST(ResultTables, RequestsAreReadAsTheyWereWritten)
{
    RequestRecord odd{.number = 2,
                      .start = Duration{1},
                      .end = Duration{710'031'654},
                      .operation = "a \"put\",\nso to speak",
                      .client = "api",
                      .member = "",
                      .requestBytes = 1069,
                      .responseBytes = 0,
                      .outcome = "unavailable",
                      .warmup = true};
    const std::vector<RequestRecord> written = {
        {.number = 1, .operation = "put", .client = "api", .member = "e1"}, odd};
    const auto text = RequestsCsv(written);
    const auto read = ParseRequests(text, "requests.csv");
    EXPECT_EQ(RequestsCsv(read), text);
    ASSERT_EQ(read.size(), 2U);
    EXPECT_EQ(read[1].operation, odd.operation);
    EXPECT_EQ(read[1].end, odd.end);
    EXPECT_TRUE(read[1].warmup);
}

TEST(ResultTables, PodsAreReadAsTheyWereWritten)
{
    std::vector<kube::PodCounts> rows(2);
    rows[0].pods[3] = 14;
    rows[1].time = Duration{53'056'880'000};
    rows[1].pods[10] = 1;
    const auto text = kube::PodsCsv(rows, Duration{0});
    EXPECT_EQ(kube::PodsCsv(ParsePods(text, "pods.csv"), Duration{0}), text);
}

TEST(ResultTables, WhatIsWrongIsSaidWithItsRow)
{
    const auto message = [](const std::string& text) {
        try
        {
            ParsePods(text, "pods.csv");
        }
        catch (const FileError& error)
        {
            return std::string(error.what());
        }
        return std::string("nothing");
    };
    const auto header = kube::PodsCsv({}, Duration{0});
    EXPECT_EQ(message(header + "1,2\n"), "pods.csv:2: expected 12 columns, found 2");
    EXPECT_EQ(message(header + "1,x,0,0,0,0,0,0,0,0,0,0\n"),
              "pods.csv:2: waiting: expected a count, found \"x\"");
    EXPECT_EQ(message(header + "1e99,0,0,0,0,0,0,0,0,0,0,0\n"),
              "pods.csv:2: time_s: expected a time, found \"1e99\"");
    EXPECT_EQ(message("time_s,wating\n"),
              "pods.csv:1: expected a column \"waiting\", found \"wating\"");
    EXPECT_EQ(message(header), "nothing");
}

TEST(ResultTables, ColumnsAreFoundByTheirNames)
{
    const auto read = ParseMembers(
        "note;client_sent_bytes;client_received_bytes;wal_bytes;leader;term;up;member;time_s\r\n"
        "mine;1;2.0;3;e2;4;0;e1;1.5\r\n",
        "members.csv");
    EXPECT_TRUE(MembersCsv(read).ends_with("\n1.500000,e1,0,4,e2,3,128000000,2,1,,\n"));
}

TEST(ResultTables, MembersAreReadAsTheyWereWritten)
{
    const std::vector<MemberSample> written = {{.time = Duration{1'280'000'000},
                                                .member = "e1",
                                                .term = 2,
                                                .leader = "e2",
                                                .walBytes = 64'000'000,
                                                .clientReceivedBytes = 10'690,
                                                .clientSentBytes = 280,
                                                .dbBytes = 9000,
                                                .dbInUseBytes = 8000},
                                               {.member = "e2", .up = false, .leader = ""}};
    const auto text = MembersCsv(written);
    EXPECT_EQ(text,
              "time_s,member,up,term,leader,wal_bytes,wal_allocated_bytes,client_received_bytes,"
              "client_sent_bytes,db_bytes,db_in_use_bytes\n"
              "1.280000,e1,1,2,e2,64000000,192000000,10690,280,9000,8000\n"
              "0.000000,e2,0,0,,0,128000000,0,0,,\n");
    EXPECT_EQ(MembersCsv(ParseMembers(text, "members.csv")), text);
}

} // namespace
} // namespace etcdlab
