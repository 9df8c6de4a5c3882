// SPDX-License-Identifier: GPL-2.0-only
// Where the value of a flag begins and ends, in the formats that people keep etcd's flags in.
#include "analysis/real/import/imported-cluster.h"
#include "test/analysis/real/import/pages.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <fmt/core.h>

namespace etcdlab::real
{
namespace
{

using namespace std::chrono_literals;

std::string
ImportedMembers(const std::string& text)
{
    return ImportCluster(EvidenceIn(text), "c.json").scenario.at("topology").at("members").dump();
}

TEST(InitialCluster, EndsWithItsValue)
{
    // "{0}" is the list, and "{1}" the URL of another flag.
    for (const char* format :
         {"ETCD_INITIAL_CLUSTER=\"{0}\"\nETCD_LISTEN_CLIENT_URLS=\"{1}\"",
          "ETCD_INITIAL_CLUSTER={0},\nETCD_LISTEN_CLIENT_URLS={1}",
          "export ETCD_INITIAL_CLUSTER='{0},' HTTP_PROXY={1}",
          R"(Environment="ETCD_INITIAL_CLUSTER={0}" "ETCD_LISTEN_CLIENT_URLS={1}")",
          "\"ETCD_INITIAL_CLUSTER={0}\",\n\"ETCD_LISTEN_CLIENT_URLS={1}\",",
          "etcd --name a --initial-cluster {0} --listen-client-urls={1}",
          "etcd --initial-cluster={0}, \\\n  --listen-client-urls {1}",
          R"(command: ["etcd", "--initial-cluster", "{0}", "--listen-client-urls={1}"])",
          R"({{"command":["--initial-cluster={0}","--listen-client-urls={1}"]}})",
          R"(etcd-arg: ['initial-cluster={0}', 'listen-client-urls={1}'])",
          "- --initial-cluster={0}\n- --listen-client-urls={1}",
          "initial-cluster: {0}\nlisten-client-urls: {1}",
          "initial-cluster: >-\n  {0}\nlisten-client-urls: {1}",
          "- name: ETCD_INITIAL_CLUSTER\n  value: {0}\n- name: ETCD_DISCOVERY\n  value: {1}",
          "- value: {0}\n  name: ETCD_INITIAL_CLUSTER\n- value: {1}\n  name: ETCD_DISCOVERY"})
    {
        for (const char* list : {"a=http://h1:2380,b=http://h2:2380,c=http://h3:2380",
                                 "a=https://[fd00::1]:2380,b=https://[fd00::2]:2380,c=unix://c:1",
                                 "a=http://h1:1,a=http://h1:2,b=http://h2:1, c=http://${HOST}:1"})
        {
            const auto text = fmt::format(fmt::runtime(format), list, "http://h1:2379");
            EXPECT_EQ(ImportedMembers(text), R"(["a","b","c"])") << text;
        }
    }
}

TEST(InitialCluster, MayContinueOnFurtherLines)
{
    for (const char* text :
         {"etcd --initial-cluster a=http://h1:1,\\\n  b=http://h2:1 \\\n --name a",
          "ETCD_INITIAL_CLUSTER=a=http://h1:1\\\n,b=http://h2:1",
          "ETCD_INITIAL_CLUSTER=\"a=http://h1:1,\n  b=http://h2:1\"",
          "initial-cluster: a=http://h1:1,\n  b=http://h2:1\nname: a"})
    {
        EXPECT_EQ(ImportedMembers(text), R"(["a","b"])") << text;
    }
}

TEST(InitialCluster, IsNotFilledUpWithOtherMembers)
{
    const std::string one = "- --initial-cluster=a=http://h1:1\n";
    const std::string four =
        "--initial-cluster=a=http://h:1,b=http://h:2,c=http://h:3,d=http://h:4\n";
    EXPECT_EQ(ImportedMembers(one), R"(["a"])");
    EXPECT_TRUE(EvidenceIn(one).assumed.at(0).starts_with("1 member, as in --initial-cluster"));
    EXPECT_EQ(ImportedMembers(four), R"(["a","b","c","d"])");
}

TEST(InitialCluster, IsTheLastOneThatIsNoComment)
{
    const std::string two = "ETCD_INITIAL_CLUSTER=a=http://h:1,b=http://h:2\n";
    const std::string one = "ETCD_INITIAL_CLUSTER=a=http://h:1\n";
    EXPECT_EQ(ImportedMembers(two + one), R"(["a"])");
    EXPECT_EQ(EvidenceIn(two + one).inputs.at(0).skipped.at(0),
              "an earlier, different value of --initial-cluster");
    for (const auto& later :
         {"#" + one,
          ";" + one,
          "{# " + one,
          std::string(
              "etcd --initial-cluster $ETCD_INITIAL_CLUSTER --listen-peer-urls http://h:1")})
    {
        EXPECT_EQ(ImportedMembers(two + later), R"(["a","b"])") << later;
    }
    for (const char* more : {"ETCD_INITIAL_CLUSTER+=\",c=http://h:3\"",
                             "ETCD_INITIAL_CLUSTER=\"$ETCD_INITIAL_CLUSTER,c=http://h:3\""})
    {
        const auto evidence = EvidenceIn("ETCD_PRE_VOTE=true\n" + two + more);
        EXPECT_TRUE(evidence.settings.initialCluster.empty()) << more;
        EXPECT_TRUE(evidence.inputs.at(0).skipped.at(0).starts_with("--initial-cluster")) << more;
    }
}

TEST(InitialCluster, IsReportedIfMembersAreMissingFromIt)
{
    for (const std::string list : {"${CLUSTER}",
                                   "a=http://h1:1,${OTHERS}",
                                   "a=http://{{ first }}:1,b=http://{{ second }}:1",
                                   "a=http://h1:1,b=http://10.0",
                                   "a=http://h1:1,..."})
    {
        const auto evidence = EvidenceIn("etcd --election-timeout=2500 --initial-cluster=" + list);
        EXPECT_TRUE(evidence.settings.initialCluster.empty()) << list;
        EXPECT_TRUE(evidence.inputs.at(0).skipped.at(0).starts_with("--initial-cluster")) << list;
    }
}

TEST(PreVoteFlag, HasEverySpellingThatEtcdTakes)
{
    const auto preVote = [](const std::string& text) {
        return EvidenceIn("election-timeout: 2500\n" + text).settings.preVote;
    };
    for (const std::string flag : {"pre-vote: ", "--pre-vote=", "ETCD_PRE_VOTE="})
    {
        for (const char* no : {"false", "False", "FALSE", "0", "f", "F", "'false'", "no", "off"})
        {
            EXPECT_EQ(preVote(flag + no), false) << flag << no;
        }
        for (const char* yes : {"true", "True", "TRUE", "1", "t", "T", "\"true\"", "yes", "on"})
        {
            EXPECT_EQ(preVote(flag + yes), true) << flag << yes;
        }
        for (const char* unknown : {"${PRE_VOTE}", "{{ pre_vote }}", "\"\"", "\nname: a"})
        {
            EXPECT_EQ(preVote(flag + unknown), std::nullopt) << flag << unknown;
        }
        EXPECT_EQ(WhatIsThrown<InputError>([&] { preVote(flag + "flase"); }),
                  R"(paste:2: expected true or false for pre-vote, found "flase")");
    }
    EXPECT_EQ(preVote("etcd --pre-vote --name a"), true);
    EXPECT_EQ(preVote("- value: \"False\"\n  name: pre-vote"), false);
    EXPECT_EQ(preVote("Should we enable pre-vote on this cluster?"), std::nullopt);
}

/// The value of a key under `member`, or "null".
std::string
ImportedSetting(const std::string& text, const std::string& key)
{
    auto scenario = ImportCluster(EvidenceIn(text), "c.json").scenario;
    return scenario["member"][key].dump();
}

TEST(SpecialValues, ZeroIsTheDefaultOfEtcd)
{
    EXPECT_EQ(ImportedSetting("etcd --snapshot-count=0", "snapshot_count"), "null");
    EXPECT_EQ(ImportedSetting("etcd --snapshot-catchup-entries=0", "snapshot_catchup_entries"),
              "null");
    EXPECT_EQ(ImportedSetting("etcd --watch-progress-notify-interval=0s",
                              "watch_progress_notify_interval"),
              "null");
    EXPECT_EQ(ImportedSetting("etcd --quota-backend-bytes=0", "quota_backend_bytes"), R"("2GiB")");
    // kubeadm would set 10,000, and this Kubernetes comes with etcd 3.5.
    EXPECT_EQ(ImportedSetting("apiVersion: kubeadm.k8s.io/v1beta3\nkubernetesVersion: v1.32.1\n"
                              "etcd: {local: {extraArgs: {snapshot-count: '0'}}}\n",
                              "snapshot_count"),
              "100000");
}

TEST(SpecialValues, ANegativeQuotaIsNoQuota)
{
    for (const auto* text : {"etcd --quota-backend-bytes=-1",
                             "etcd --quota-backend-bytes -1",
                             "ETCD_QUOTA_BACKEND_BYTES=-5",
                             "quota-backend-bytes: -1",
                             "etcd_server_quota_backend_bytes -1"})
    {
        EXPECT_EQ(ImportedSetting(text, "quota_backend_bytes"), R"("0B")") << text;
    }
}

TEST(NamedFlags, TakeTheValueOfTheirOwnItem)
{
    for (const char* text :
         {"- value: 250\n  name: heartbeat-interval\n- value: 2500\n  name: election-timeout",
          "- name: heartbeat-interval\n  value: 250\n- value: 2500\n  name: election-timeout",
          "[{value: '250', name: heartbeat-interval}, {value: '2500', name: election-timeout}]",
          "name: heartbeat-interval\nvalue: 250\nname: election-timeout\nvalue: 2500",
          "name:\nheartbeat-interval: 250\nETCD_NAME=\"\" ETCD_ELECTION_TIMEOUT=2500"})
    {
        const auto settings = EvidenceIn(text).settings;
        EXPECT_EQ(settings.heartbeat, 250ms) << text;
        EXPECT_EQ(settings.election, 2500ms) << text;
    }
    const auto fromElsewhere = EvidenceIn("- name: ETCD_SNAPSHOT_COUNT\n  valueFrom: {}\n"
                                          "- value: 2500\n  name: ETCD_ELECTION_TIMEOUT");
    EXPECT_EQ(fromElsewhere.settings.snapshotCount, std::nullopt);
}

} // namespace
} // namespace etcdlab::real
