// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/stored/run-figures.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;

RunFigures
Figures()
{
    return {Json::parse(
                R"({"latency_ms": {"put": {"all": {"mean": 5}}}, "leader": "e1", "list": [1, 2]})"),
            {{"members.csv", [] {
                  return "time_s,member,wal_bytes\n0.1,e1,10\n0.1,e2,70\n0.2,e1,30\n0.3,e1,20\n";
              }}}};
}

Json
Take(const std::string& path)
{
    return Figures().Take(FigurePath(path));
}

std::string
PathComplaint(const std::string& path)
{
    return WhatIsThrown<std::runtime_error>([&] { Take(path); });
}

TEST(RunFigures, AreTakenFromTheSummary)
{
    EXPECT_EQ(Take("/latency_ms/put/all/mean"), 5);
    EXPECT_EQ(Take("/leader"), "e1");
    EXPECT_EQ(Take("/list"), 2) << "the length";
    EXPECT_EQ(
        PathComplaint("/latency_ms/putt/all/mean"),
        R"(summary.json has no /latency_ms/putt/all/mean: unknown key "putt": did you mean "put"? Known: put)");
    EXPECT_EQ(PathComplaint("/leader/x"), R"(summary.json has no /leader/x: found "e1")");
    EXPECT_EQ(PathComplaint("/latency_ms"),
              "expected a number or a string in summary.json at /latency_ms, found an object");
}

TEST(RunFigures, AreTakenFromTables)
{
    EXPECT_EQ(Take("members.csv/member=e1/wal_bytes/max"), 30);
    EXPECT_EQ(Take("members.csv/member=e1/wal_bytes/last"), 20);
    EXPECT_EQ(Take("members.csv/member=e1/wal_bytes/mean"), 20);
    EXPECT_EQ(Take("members.csv/member=e1/time_s=0.2/wal_bytes/min"), 30);
    EXPECT_EQ(Take("members.csv/wal_bytes/sum"), 130);
    EXPECT_EQ(Take("members.csv/wal_bytes/p50"), 25) << "of 10, 20, 30 and 70";
    EXPECT_EQ(Take("members.csv/member=e9/wal_bytes/count"), 0);
    EXPECT_EQ(
        PathComplaint("members.csv/wal_byte/max"),
        "members.csv has no members.csv/wal_byte/max: unknown column \"wal_byte\": did you mean "
        "\"wal_bytes\"? Known: time_s, member, wal_bytes");
    EXPECT_EQ(PathComplaint("members.csv/member=e9/wal_bytes/max"),
              "members.csv has no row for members.csv/member=e9/wal_bytes/max");
    EXPECT_EQ(PathComplaint("members.csv/member/max"),
              "expected numbers in members.csv, column member, found \"e1\"");
    EXPECT_EQ(PathComplaint("pods.csv/Running/max"),
              "the run has no pods.csv: unknown table \"pods.csv\". Known: members.csv");
}

} // namespace

} // namespace etcdlab
