// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/member-log.h"

#include <gtest/gtest.h>

namespace etcdlab::real
{
namespace
{

using namespace std::chrono_literals;

// Lines of etcd 3.4.23.
TEST(MemberLog, FollowsWhoLeads)
{
    MemberLog log;
    log.Add(
        R"({"level":"info","ts":"1970-01-01T00:00:16.295Z","caller":"raft/node.go:327","msg":"raft.node: 8e9e05c52164694d elected leader ee274cacce804b21 at term 2"})");
    log.Add(
        R"({"level":"info","ts":"1970-01-01T00:00:17.304Z","caller":"embed/serve.go:145","msg":"serving client traffic insecurely; this is strongly discouraged!","address":"10.0.0.2:2379"})");
    log.Add(
        R"({"level":"info","ts":"1970-01-01T00:00:18.5Z","caller":"raft/node.go:333","msg":"raft.node: 8e9e05c52164694d lost leader ee274cacce804b21 at term 3"})");
    log.Add(
        R"({"level":"info","ts":"1970-01-01T00:00:19Z","caller":"raft/node.go:330","msg":"raft.node: 8e9e05c52164694d changed leader from ee274cacce804b21 to 8e9e05c52164694d at term 4"})");
    log.Add("not a line of JSON");
    EXPECT_EQ(log.Id(), "8e9e05c52164694d");
    EXPECT_TRUE(log.ServesClients());
    const std::chrono::system_clock::time_point begin;
    const std::vector<LeaderNews> news = {{begin + 16295ms, "ee274cacce804b21", 2},
                                          {begin + 18500ms, "", 3},
                                          {begin + 19s, "8e9e05c52164694d", 4}};
    EXPECT_EQ(log.News(), news);
    log.Restart();
    EXPECT_FALSE(log.ServesClients());
    EXPECT_EQ(log.News().back().leader, "");
}

TEST(MemberLog, KeepsTheLastError)
{
    MemberLog log;
    log.Add(
        R"({"level":"fatal","ts":"2026-12-22T14:56:16.295Z","msg":"discovery failed","error":"member count is unequal"})");
    EXPECT_EQ(log.Error(), "discovery failed: \"member count is unequal\"");
}

TEST(MemberLog, ReadsLocalTimes)
{
    for (const std::string time :
         {"02T00:00:01.5Z", "02T01:00:01.5+0100", "02T05:30:01.5+05:30", "01T20:30:01.5-0330"})
    {
        MemberLog log;
        log.Add(R"({"ts":"1970-01-)" + time +
                R"(","msg":"raft.node: a elected leader b at term 2"})");
        EXPECT_EQ(log.News().at(0).time.time_since_epoch(), 24h + 1500ms) << time;
    }
}

TEST(MemberLog, ReadsCalls)
{
    MemberLog log;
    log.Add(
        R"({"level":"debug","ts":"1970-01-01T00:00:02Z","msg":"request stats","start time":"1970-01-01T00:00:01.533Z","time spent":"230.953µs","remote":"10.0.0.1:41024","response type":"/etcdserverpb.KV/Range","request count":0,"request size":34,"response count":1,"response size":259,"request content":"key:\"/a\" "})");
    log.Add(R"({"ts":"1970-01-01T00:00:02Z","msg":"request stats","time spent":"1m2.5s"})");
    const auto& call = log.Calls().at(0);
    EXPECT_EQ(call.start.time_since_epoch(), 1533ms);
    EXPECT_EQ(call.took, 230'953ns);
    EXPECT_EQ(call.from, "10.0.0.1");
    EXPECT_EQ(call.method, "Range");
    EXPECT_EQ(call.responseBytes, 259);
    EXPECT_EQ(log.Calls().at(1).took, 62'500ms);
}

} // namespace
} // namespace etcdlab::real
