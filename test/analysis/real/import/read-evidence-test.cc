// SPDX-License-Identifier: GPL-2.0-only
// Inputs as people paste them: each is recognized by its content, whatever surrounds it.
#include "analysis/real/import/identify-members.h"
#include "analysis/real/import/imported-cluster.h"
#include "analysis/real/import/log-collector.h"
#include "helper/scenario/read-scenario.h"
#include "test/analysis/real/import/pages.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fmt/core.h>
#include <random>

namespace etcdlab::real
{
namespace
{

using namespace std::chrono_literals;

std::string
MemberKey(const std::string& text, const std::string& key)
{
    return ImportCluster(EvidenceIn(text), "c.json")
        .scenario.at("member")
        .value(key, nlohmann::ordered_json())
        .dump();
}

std::string
MembersOfPaste(const std::string& text)
{
    const auto scenario = ImportCluster(EvidenceIn(text), "c.json").scenario;
    return scenario.at("topology").at("members").dump() + scenario.value("leader", "");
}

TEST(LogOutput, OfClustersWithoutACommonMemberIsRefused)
{
    const auto log = [](char self, char former, char leader) {
        return fmt::format(
            "2025-01-02 03:04:05.000000 I | raft: raft.node: {0}{0}01 changed leader "
            "from {1}{1}01 to {2}{2}01 at term 3\n",
            self,
            former,
            leader);
    };
    EXPECT_THROW(EvidenceIn(log('a', 'b', 'c') + log('d', 'e', 'f')), SeveralClusters);
    EXPECT_EQ(EvidenceIn(log('a', 'b', 'c') + log('d', 'e', 'c')).listed.size(), 5U);
    EXPECT_EQ(EvidenceIn(log('a', 'b', 'a') + log('d', 'e', 'd')).listed.size(), 5U); // excerpts

    const auto metrics = [](char self, char one, char other) {
        constexpr auto RTT = "etcd_network_peer_round_trip_time_seconds_bucket";
        return fmt::format("etcd_server_id{{server_id=\"{0}{0}01\"}} 1\n"
                           "{3}{{To=\"{1}{1}01\",le=\"+Inf\"}} 4\n"
                           "{3}{{To=\"{2}{2}01\",le=\"+Inf\"}} 4\n",
                           self,
                           one,
                           other,
                           RTT);
    };
    EXPECT_THROW(EvidenceIn(metrics('a', 'b', 'c') + log('d', 'e', 'f')), SeveralClusters);
    EXPECT_NO_THROW(EvidenceIn(metrics('a', 'b', 'c') + log('b', 'a', 'c')));
}

TEST(LogOutput, OfSingleMembersIsToldApartByTheClusterId)
{
    const auto log = [](const char* cluster, const char* member) {
        return fmt::format(R"({{"level":"info","ts":"2025-01-02T03:04:05.500Z",)"
                           R"("msg":"restarting local member","cluster-id":"{}",)"
                           R"("local-member-id":"{}"}}{})",
                           cluster,
                           member,
                           '\n');
    };
    EXPECT_THROW(EvidenceIn(log("c1", "aa01") + log("c2", "bb01")), SeveralClusters);
    EXPECT_NO_THROW(EvidenceIn(log("c1", "aa01") + log("c1", "bb01")));
}

TEST(LogOutput, IsReadInEveryFormatAndBehindEveryPrefix)
{
    const std::string json =
        R"({"level":"warn","ts":"2025-01-02T03:04:05.500Z","msg":"slow fdatasync","took":"1.5s"})";
    const std::string text = "W | wal: sync duration of 1.5s, expected less than 1s";
    constexpr double UNIX_TIME = 1'735'787'045.5;
    for (const auto& line : std::vector<std::string>{
             json,
             "Jan 02 04:04:05 cp1 k3s[72]: " + json,
             "[pod/etcd-cp1/etcd] 2025-01-02T03:04:05.6Z " + json,
             "2025-01-02T11:04:05.6+08:00 stderr F " + json,
             nlohmann::json{{"log", json}, {"stream", "stderr"}}.dump(),
             "\x1b[33m> " + json + "\x1b[0m\r",
             R"({"level":"warn","ts":1735787045.5,"msg":"slow fdatasync","took":1.5})",
             "2025-01-02T04:04:05.5+0100\twarn\tslow fdatasync\t{\"took\": \"1500ms\"}",
             "2025-01-02 03:04:05.500000 " + text,
             "etcd1 | 2025-01-02 03:04:05.500000 " + text})
    {
        const auto events = EvidenceIn(line + "\n").logs.at(0).events;
        ASSERT_EQ(events.size(), 1U) << line;
        EXPECT_EQ(events[0].kind, LogEvent::Kind::SLOW_FSYNC) << line;
        EXPECT_DOUBLE_EQ(events[0].seconds, 1.5) << line;
        EXPECT_DOUBLE_EQ(events[0].time, UNIX_TIME) << line;
    }
}

TEST(LogOutput, IsATailAndNotADistribution)
{
    const auto imported = ImportCluster(
        EvidenceIn("wal: sync duration of 1m2.5s, expected less than 1s\n"), "c.json");
    EXPECT_EQ(imported.scenario.dump().find("sync_times"), std::string::npos);
}

TEST(LogOutput, IgnoresMessagesThatARequestQuotes)
{
    const auto evidence = EvidenceIn(
        R"({"ts":1,"msg":"apply request took too long","took":"2s","request":"key:slow fdatasync"})");
    EXPECT_EQ(evidence.slowApplies, 1U);
    EXPECT_TRUE(evidence.logs.at(0).events.empty());
}

TEST(LogOutput, ShowsTheClustersSizeAndThatItIsK3s)
{
    std::string text;
    for (const char* peer : {"b2", "c3", "d4", "e5"})
    {
        text += fmt::format("Mar 04 10:00:10 cp1 k3s[8]: a1 [logterm: 3, index: 9] sent MsgVote "
                            "request to {} at term 4\n",
                            peer);
    }
    EXPECT_EQ(EvidenceIn(text).listed.size(), 5U);
    EXPECT_EQ(EvidenceIn(text).settings.election, 5s);
}

TEST(LogOutput, KeepsOnlyTheLastEventsOfALongLog)
{
    std::string text;
    for (std::size_t i = 0; i < LogCollector::MOST_EVENTS + 5; ++i)
    {
        text += fmt::format("{{\"ts\":{},\"msg\":\"slow fdatasync\",\"took\":2}}\n", i + 1);
    }
    const auto evidence = EvidenceIn(text);
    EXPECT_EQ(evidence.logs.at(0).events.size(), LogCollector::MOST_EVENTS);
    EXPECT_EQ(evidence.logs.at(0).events.front().time, 6);
    EXPECT_TRUE(evidence.inputs.at(0).skipped.at(0).starts_with("the first 5 events"));
}

TEST(Etcdctl, ListsTheSameClusterInEveryFormat)
{
    const std::string named =
        "a1, started, one, https://10.0.0.1:2380, https://10.0.0.1:2379, false\n"
        "| b2 | started | two | https://10.0.0.2:2380 | https://10.0.0.2:2379 |\n"
        "c3: name=three peerURLs=http://10.0.0.3:2380 clientURLs=http://10.0.0.3:2379\n";
    for (const std::string status :
         {"https://10.0.0.2:2379, b2, 3.3.15, 1.1 GB, true, 21, 2478\n",
          "https://10.0.0.2:2379, xxx, 3.4.3, 1.1 GB, true, false, 21, 2478, 2478, \n",
          "| 10.0.0.2:2379 | b2 | 3.6.4 | 3.6.0 | 1.1 GB | 20 MB | 98% | 2.1 GB | true | false | "
          "21 | 9 | 9 | | | false |\n",
          R"([{"Endpoint":"10.0.0.2:2379","Status":{"header":{"member_id":178},"version":"3.5.9",)"
          R"("dbSize":1100000000,"leader":178,"raftTerm":21}}])"})
    {
        EXPECT_EQ(MembersOfPaste(named + status), R"(["one","two","three"]two)") << status;
        EXPECT_EQ(EvidenceIn(status).databaseBytes, 1'100'000'000U) << status;
        EXPECT_EQ(EvidenceIn(status).status.term, 21U) << status;
    }
    EXPECT_EQ(MembersOfPaste(R"({"header": {}, "members": [
        {"ID": "161", "name": "one", "peerURLs": ["http://10.0.0.1:2380"]}]})"),
              R"(["one"])");
}

TEST(Etcdctl, ShowsALostQuorumAndARisingTerm)
{
    const std::string row = "10.0.0.1:2379, a1, 3.5.9, 25 MB, false, false, {}, 9, 9, {}\n";
    const auto lost = "Failed to get the status of endpoint https://10.0.0.2:2379 (timeout)\n" +
                      fmt::format(fmt::runtime(row), 812, "etcdserver: no leader");
    EXPECT_TRUE(EvidenceIn(lost).status.lacksLeader);
    EXPECT_EQ(EvidenceIn(lost).status.silent, 1U);
    EXPECT_EQ(EvidenceIn(lost).listed.size(), 3U);
    EXPECT_EQ(EvidenceIn(lost + fmt::format(fmt::runtime(row), 819, "")).status.termRise, 7U);
}

TEST(Etcdctl, TakesTheLoadOfCheckPerfFromItsCommandOrItsResult)
{
    const std::string slow = "FAIL: Throughput too low: 700 writes/s\n";
    EXPECT_EQ(EvidenceIn(slow).perf->limit, 1000);
    EXPECT_EQ(EvidenceIn("$ etcdctl check perf --load=\"xl\"\n" + slow).perf->clients, 1000);
    EXPECT_EQ(EvidenceIn("PASS: Throughput is 151 writes/s\n").perf->limit, 150);
    EXPECT_EQ(EvidenceIn(slow + "PASS: Throughput is 151 writes/s\n").perf->throughput, 700);
}

TEST(EtcdFlags, AreReadWhereverTheyAreWritten)
{
    for (const std::string text :
         {"etcd --heartbeat-interval=250 \\\n  --election-timeout 2500",
          "# etcd --heartbeat-interval=250 --election-timeout=2500",
          "#ETCD_ELECTION_TIMEOUT=\"1000\"\nETCD_HEARTBEAT_INTERVAL=\"250\"\nETCD_ELECTION_TIMEOUT="
          "2500",
          "    - --heartbeat-interval=250\n    - --election-timeout=2500 # election-timeout 1000",
          "extraArgs:\n  heartbeat-interval: \"250\"\n  election-timeout: '2500'",
          "- name: heartbeat-interval\n  value: \"250\"\n- name: election-timeout\n  value: "
          "\"2500\"",
          R"(etcd-arg: ["heartbeat-interval=250", "election-timeout=2500"])",
          R"({"command": ["etcd", "--heartbeat-interval=250", "--election-timeout=2500"]})",
          "Jan 24 10:35:00 h etcd[1]: heartbeat = 250ms\nJan 24 10:35:00 h etcd[1]: election = "
          "2500ms"})
    {
        const auto settings = EvidenceIn(text).settings;
        EXPECT_EQ(settings.heartbeat, 250ms) << text;
        EXPECT_EQ(settings.election, 2500ms) << text;
    }
    EXPECT_EQ(MemberKey("image: registry.example/etcd:3.5.12-0\n- --pre-vote=false", "pre_vote"),
              "false");
    EXPECT_EQ(MemberKey("--quota-backend-bytes=8589934592", "quota_backend_bytes"), R"("8GiB")");
    EXPECT_EQ(
        MembersOfPaste("--initial-cluster=a=https://h1:2380,b=https://h2:2380,c=https://h3:2380"),
        R"(["a","b","c"])");
    EXPECT_EQ(WhatIsThrown<InputError>([] { EvidenceIn("etcd\n--election-timeout=60000"); }),
              R"(paste:2: expected election-timeout from 1 to 50000, found "60000")");
}

std::string
FsyncLines(const std::string& prefix, const std::string& labels, int slow)
{
    return fmt::format("{0}etcd_disk_wal_fsync_duration_seconds_bucket{{{1}le=\"0.002\"}} 1000\n"
                       "{0}etcd_disk_wal_fsync_duration_seconds_bucket{{{1}le=\"+Inf\"}} {2}\n",
                       prefix,
                       labels,
                       1000 + slow);
}

TEST(Excerpts, OfSeveralMembersAreToldApart)
{
    const auto counts = [](const std::string& text) {
        std::string all;
        for (const auto& member : EvidenceIn(text).members)
        {
            all +=
                fmt::format("{}={} ",
                            member.name,
                            member.during.Histogram("etcd_disk_wal_fsync_duration_seconds").count);
        }
        return all;
    };
    const auto curl = [](const char* host) {
        return fmt::format("$ curl http://{}:2381/metrics | grep wal\n", host);
    };
    EXPECT_EQ(counts(FsyncLines("", "", 1) + FsyncLines("", "", 2)), "e1=1001 e2=1002 ");
    EXPECT_EQ(counts(FsyncLines("a.txt:", "", 1) + FsyncLines("b.txt:", "", 2)),
              "a.txt=1001 b.txt=1002 ");
    EXPECT_EQ(counts(FsyncLines("", "instance=\"a:2381\", ", 1) +
                     FsyncLines("", "instance=\"b:2381\", ", 2)),
              "a=1001 b=1002 ");
    EXPECT_EQ(counts(curl("a") + FsyncLines("", "", 1) + curl("b") + FsyncLines("", "", 2)),
              "a=1001 b=1002 ");
    EXPECT_EQ(counts(curl("a") + FsyncLines("", "", 1) + curl("a") + FsyncLines("", "", 8)),
              "a=7 ");
    EXPECT_EQ(counts(FsyncLines("", "", 1) + FsyncLines("", "", 1)), "e1=1001 ") << "pasted twice";
    const auto twice = [&counts](const std::string& first, const std::string& second) {
        const auto command = [](const std::string& text) {
            return text.empty() ? "" : "me@pc:~$ " + text + "/metrics | grep wal\n";
        };
        return counts(command(first) + FsyncLines("", "", 1) + command(second) +
                      FsyncLines("", "", 8));
    };
    EXPECT_EQ(twice("curl http://localhost:2381", "curl http://localhost:2381"), "pc=7 ");
    EXPECT_EQ(twice("curl localhost:2381", "curl localhost:2382"), "e1=1001 e2=1008 ");
    EXPECT_EQ(twice("ssh me@a curl localhost:2381", "ssh me@b curl localhost:2381"),
              "a=1001 b=1008 ");
    EXPECT_EQ(twice("kubectl exec -n x a -- curl localhost:2381",
                    "kubectl exec -n x b -- curl localhost:2381"),
              "a=1001 b=1008 ");
    EXPECT_EQ(twice("for i in 1 2; do curl 10.0.0.$i:2381", ""), "e1=1001 e2=1008 ");
    EXPECT_EQ(twice("for h in a b; do ssh $h curl localhost:2381", ""), "e1=1001 e2=1008 ");
}

TEST(Excerpts, OfPeerRttsShowTheirMemberByWhoIsMissing)
{
    std::string text;
    for (const char* peers : {"23", "13", "12"})
    {
        for (const char peer : std::string(peers))
        {
            text += fmt::format(
                "etcd_network_peer_round_trip_time_seconds_bucket{{To=\"a{}\",le=\"+Inf\"}} 4\n",
                peer);
        }
    }
    EXPECT_EQ(MembersOfPaste(text), R"(["a1","a2","a3"])");
}

TEST(Excerpts, WithoutTheirTailGiveNoDisk)
{
    const auto cut = FsyncLines("", "", 5);
    const auto imported = ImportCluster(EvidenceIn(cut.substr(0, cut.find('\n') + 1)), "c.json");
    EXPECT_FALSE(imported.scenario.contains("member_overrides"));
    const auto counted = EvidenceIn(cut.substr(0, cut.find('\n') + 1) +
                                    "etcd_disk_wal_fsync_duration_seconds_count 1200\n")
                             .members.at(0)
                             .during.Histogram("etcd_disk_wal_fsync_duration_seconds");
    EXPECT_TRUE(counted.buckets.empty());
    EXPECT_EQ(counted.cutOff.at(1).second, 200);
}

const std::vector<std::string> EVIDENCE_BLOCKS = {
    FsyncLines("", "", 3),
    "2025-01-02 03:04:05.5 W | wal: sync duration of 1.5s, expected less than 1s\n",
    "https://10.0.0.2:2379, b2, 3.5.9, 1.1 GB, true, false, 21, 2478, 2478, \n",
    "PASS: Throughput is 151 writes/s\n",
    "etcd --heartbeat-interval=250 --election-timeout=2500\n",
    "sync percentiles (usec):\n | 50.00th=[  611], 99.00th=[ 3720]\n",
    "9 packets transmitted, 9 received, 0% packet loss\nrtt min/avg/max/mdev = 1/2/3/0.5 ms\n"};

TEST(Evidence, GivesTheSameScenarioInAnyOrderAndAmongOtherLines)
{
    const auto scenarioOf = [](const std::string& text) {
        return ImportCluster(EvidenceIn(text), "c.json").scenario;
    };
    std::string clean;
    for (const auto& block : EVIDENCE_BLOCKS)
    {
        clean += block;
    }
    const std::vector<std::string> noise = {
        "", "\n", "```\n", "user@host:~$ ls\n", "Any ideas? Thanks!\r\n"};
    for (std::uint32_t seed = 1; seed <= 100; ++seed)
    {
        std::mt19937 random(seed);
        auto blocks = EVIDENCE_BLOCKS;
        std::shuffle(blocks.begin(), blocks.end(), random);
        std::string text;
        for (const auto& block : blocks)
        {
            text += noise[random() % noise.size()] + block;
        }
        EXPECT_EQ(scenarioOf(text), scenarioOf(clean)) << text;
    }
}

TEST(Evidence, ThatIsDamagedIsRefusedOrGivesAValidScenario)
{
    int read = 0;
    for (std::uint32_t seed = 1; seed <= 500; ++seed)
    {
        std::mt19937 random(seed);
        std::string text;
        for (const auto& block : EVIDENCE_BLOCKS)
        {
            text += block;
        }
        for (int i = 0; i < 8; ++i)
        {
            text.replace(random() % text.size(),
                         random() % 4,
                         text.substr(random() % text.size(), random() % 6));
        }
        ImportedCluster imported;
        try
        {
            imported = ImportCluster(EvidenceIn(text), "c.json");
        }
        catch (const InputError&)
        {
            continue;
        }
        ++read;
        EXPECT_NO_THROW(ReadScenarioText(imported.scenario.dump(), "c.json")) << text;
    }
    EXPECT_GT(read, 400);
}

} // namespace
} // namespace etcdlab::real
