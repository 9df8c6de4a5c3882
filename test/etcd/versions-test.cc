// SPDX-License-Identifier: GPL-2.0-only
// What versions of etcd do differently, in whole members.
#include "model/client/watcher.h"
#include "model/etcd/peers/peer-stream-writer.h"
#include "test/etcd/cluster-fixture.h"
#include "test/system/runs.h"

#include <algorithm>
#include <map>
#include <set>

namespace etcdlab
{

namespace
{

class EtcdVersions : public ClusterTest, public testing::WithParamInterface<const char*>
{
  protected:
    static MemberConfig Config()
    {
        MemberConfig config;
        config.version = GetParam();
        return config;
    }
};

TEST_P(EtcdVersions, AMemberThatComesBackDeposesTheLeaderOnlyWithoutPreVote)
{
    // Alone for 10 s, a member of 3.4 holds elections with ever higher terms, and the leader follows the highest one.
    // With PreVote its term stays.
    Build(3, 3, Config());
    RunUntil(Ms(4000));
    const auto term = Member(1).GetRaft().GetTerm();
    Cut(1, 3);
    Cut(2, 3);
    RunUntil(Ms(14'000));
    Cut(1, 3, false);
    Cut(2, 3, false);
    RunUntil(Ms(24'000));
    EXPECT_EQ(Member(3).GetRaft().GetTerm(), Member(1).GetRaft().GetTerm());
    EXPECT_EQ(Member(1).GetRaft().GetTerm() == term, Config().version != "3.4");
}

TEST_P(EtcdVersions, From36OnTheLogIsCutEveryHundredEntries)
{
    // The leader's empty entry is the first; the cuts come with the entries 101 and 202, and leave 10 before them.
    auto config = Config();
    config.snapshotCatchUpEntries = 10;
    Build(3, 3, config);
    RunUntil(Ms(4000));
    PutMany(1, 230);
    RunUntil(Now() + Ms(100));
    const bool cuts = config.version >= "3.6";
    for (std::size_t i = 1; i <= 3; ++i)
    {
        EXPECT_EQ(Member(i).GetRaft().GetLog().FirstIndex(), cuts ? 202U - 10 + 1 : 1U);
        EXPECT_EQ(Member(i).GetSnapshotCounters().taken, 0U) << "nothing is written for it";
    }
    // Who lacks more than these 10 entries gets the whole store, in 3.4 and 3.5 only after a snapshot.
    Member(3).Crash();
    PutMany(1, 120);
    Member(3).Restart();
    RunUntil(Now() + Ms(5000));
    EXPECT_EQ(Content(Member(3)), Content(Member(1)));
    EXPECT_EQ(Member(3).GetSnapshotCounters().received, cuts ? 1U : 0U);
}

TEST_P(EtcdVersions, From36OnASnapshotIsInTheWayOfWrites)
{
    // Syncs take 100 ms, one after the other. A put that follows the snapshot's entry waits for the snapshot's file, for
    // its record in the log, and for its own sync. From 3.6 on it is applied after two syncs more, those of the store.
    auto config = Config();
    config.snapshotCount = 50;
    config.disk.syncMin = config.disk.syncMax = Ms(100);
    config.backend.batchInterval = Ms(3'600'000);
    Build(1, 1, config);
    RunUntil(Ms(4000));
    PutMany(1, 50);
    const auto begin = Now();
    PutMany(1, 1);
    EXPECT_NEAR(ToSeconds(Now() - begin), config.version >= "3.6" ? 0.5 : 0.3, 0.01);
    EXPECT_EQ(Member(1).GetSnapshotCounters().taken, 1U);
}

TEST_P(EtcdVersions, From35OnARevokedLeaseCommitsTheStore)
{
    auto config = Config();
    config.backend.batchInterval = Ms(3'600'000);
    Build(1, 1, config);
    RunUntil(Ms(4000));
    const auto commits = Member(1).GetBackend().Commits();
    Call(1, MakeCall(LeaseGrantRequest{.ttl = 60, .id = 7}));
    RunUntil(Ms(4100));
    EXPECT_EQ(Member(1).GetBackend().Commits(), commits);
    const auto revoked = Call(1, MakeCall(LeaseRevokeRequest{7}));
    RunUntil(Ms(4200));
    EXPECT_TRUE(revoked->Ok()) << revoked->response.error;
    EXPECT_EQ(Member(1).GetBackend().Commits() - commits, config.version == "3.4" ? 0U : 1U);
}

TEST_P(EtcdVersions, AConflictingTransactionAddsNothingToACommit)
{
    // The disk writes 1 MB/s, so the value takes 0.5 s. A commit's own five pages take 20 ms.
    auto config = Config();
    config.disk.bandwidth = {8'000'000};
    Build(1, 1, config);
    RunUntil(Ms(4000));
    const auto commitSeconds = [this] {
        const auto before = Member(1).GetBackend().CommitTime();
        Call(1, MakeCall(TxnRequest{{Compare{"k", 0}}, {PutRequest{"k", {500'000, 1}, 0}}, {}}));
        RunUntil(Now() + Ms(3000));
        return ToSeconds(Member(1).GetBackend().CommitTime() - before);
    };
    EXPECT_GT(commitSeconds(), 0.5);
    EXPECT_LT(commitSeconds(), 0.1) << "the key exists now";
}

TEST_P(EtcdVersions, From35OnProgressIsToldOnlyToWhoHasAllEvents)
{
    // A watch of old revisions gets its events with the next pass, every 100 ms. 3.4 answers ahead of them.
    Build(1, 1, Config());
    RunUntil(Ms(4000));
    PutMany(1, 5);
    GrpcChannel channel(network,
                        wan.GetNode("c"),
                        {{"e1", wan.GetNode("e1"), ETCD_CLIENT_PORT}},
                        BalancerRegistry::Make("pick-first", {{"e1"}, nullptr}));
    std::string heard;
    Watcher watcher(channel,
                    {.request = {.key = "key", .rangeEnd = "kez", .start = 2}},
                    {[&heard](const WatchResponse& response, const auto&) {
                         heard += response.created ? "created "
                                  : response.IsProgress()
                                      ? "progress " + std::to_string(response.revision) + " "
                                      : "events ";
                     },
                     nullptr,
                     nullptr});
    channel.Start();
    watcher.Start();
    watcher.AskProgress();
    RunUntil(Now() + Ms(200));
    watcher.AskProgress();
    RunUntil(Now() + Ms(200));
    EXPECT_EQ(heard,
              Config().version == "3.4" ? "created progress 6 events progress 6 "
                                        : "created events progress 6 ");
    watcher.Stop();
    channel.Abort();
}

class Readyz : public ClusterTest
{
};

TEST_F(Readyz, IsAReadEverySecond)
{
    // In ten seconds the leader sends each follower 100 heartbeats, and with probes every second 30 more, one for each
    // member's read, and 10 answers to the follower's questions.
    MemberConfig config;
    config.version = "3.5";
    config.readyzInterval = Ms(1000);
    Build(3, 3, config);
    RunUntil(Ms(10'000));
    const auto before = Member(1).GetSentTo("e2").messages;
    RunUntil(Ms(20'000));
    EXPECT_NEAR(static_cast<double>(Member(1).GetSentTo("e2").messages - before), 140, 2);
}

class EtcdVersionRuns : public testing::TestWithParam<const char*>
{
};

TEST_P(EtcdVersionRuns, EachQuestionForAReadIndexHasAnIdOfItsOwnIfTheVersionGivesItOne)
{
    // 600 ms between members: a read at a follower takes two round trips, and it asks at 0, 500 and 1000 ms.
    RunLog log;
    RunScenario(ReadScenarioFile(ETCDLAB_SOURCE_DIR "/scenarios/lan.json",
                                 {"member.version=" + std::string(GetParam()),
                                  "default_link.rtt=600ms",
                                  "member.heartbeat_interval=500ms",
                                  "member.election_timeout=5s",
                                  "workload.put=0",
                                  "workload.linearizable_range=1",
                                  "workload.count=1",
                                  "workload.warmup=0",
                                  "client.balancer=pinned",
                                  "client.pinned_endpoint=e2"}),
                {.log = &log});
    std::vector<raft::Context> asked;
    for (const auto& logged : log.messages)
    {
        if (const auto* batch = dynamic_cast<const RaftBatch*>(logged.message.get()))
        {
            for (const auto& message : batch->messages)
            {
                if (message.type == raft::MessageType::READ_INDEX)
                {
                    asked.push_back(message.context);
                }
            }
        }
    }
    EXPECT_EQ(asked.size(), 3U);
    const std::set<raft::Context> ids(asked.begin(), asked.end());
    const std::set<std::string> old = {"3.4", "3.5.27"};
    EXPECT_EQ(ids.size(), old.contains(GetParam()) ? 1U : 3U);
}

/// The cluster on which the order of messages was measured: scenarios/reference/etcd-3.7-message-order.json.
std::size_t
AppendsRefused(const std::string& version, const std::vector<std::string>& more = {})
{
    std::vector<std::string> settings = {"member.version=" + version,
                                         "transport=message",
                                         "links.e1-e2.rtt=60ms",
                                         "links.e2-e3.rtt=80ms",
                                         "links.e1-e3.rtt=140ms",
                                         "client.balancer=pinned",
                                         "client.pinned_endpoint=e2",
                                         "workload.concurrency=16",
                                         "workload.count=4300",
                                         "workload.warmup=0"};
    settings.insert(settings.end(), more.begin(), more.end());
    RunLog log;
    RunScenario(ReadScenarioFile(ETCDLAB_SOURCE_DIR "/scenarios/reference-rig-load.json", settings),
                {.log = &log});
    // Logs are never cut here: a follower refuses what does not follow its last entry.
    std::size_t refused = 0;
    std::map<raft::NodeId, raft::Index> last;
    for (const auto& logged : log.messages)
    {
        const auto* batch = dynamic_cast<const RaftBatch*>(logged.message.get());
        for (const auto& each : batch == nullptr ? std::vector<raft::Message>() : batch->messages)
        {
            if (each.type != raft::MessageType::APP)
            {
                continue;
            }
            auto& own = last.try_emplace(each.to, each.index).first->second;
            refused += each.index > own ? 1 : 0;
            own = each.index > own ? own : std::max(own, each.index + each.entries.size());
        }
    }
    return refused;
}

TEST(MessageOrder, FollowersRefuseWhatComesTooEarlyFromEtcd370And371)
{
    // Counted on real members: 5836 in 4300 puts of 16 clients with 3.7.1, none with 3.6.14.
    EXPECT_NEAR(static_cast<double>(AppendsRefused("3.7.1")), 5836, 584);
    EXPECT_EQ(AppendsRefused("3.6.14", {"workload.count=500"}), 0U);
    EXPECT_GT(AppendsRefused("3.7.0", {"workload.count=500"}), 0U);
    EXPECT_EQ(AppendsRefused("3.7.1", {"workload.count=100", "workload.concurrency=1"}), 0U);
}

const auto EACH_VERSION = testing::Values("3.4", "3.5", "3.6", "3.7");

std::string
NameOfVersion(const testing::TestParamInfo<const char*>& test)
{
    auto name = "Etcd" + std::string(test.param);
    name.erase(std::remove(name.begin(), name.end(), '.'), name.end());
    return name;
}

INSTANTIATE_TEST_SUITE_P(OfEach, EtcdVersions, EACH_VERSION, NameOfVersion);
INSTANTIATE_TEST_SUITE_P(OfEach, EtcdVersionRuns, EACH_VERSION, NameOfVersion);
INSTANTIATE_TEST_SUITE_P(OfSomePatches,
                         EtcdVersionRuns,
                         testing::Values("3.4.42", "3.5.27", "3.5.28"),
                         NameOfVersion);

} // namespace

} // namespace etcdlab
