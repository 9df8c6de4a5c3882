// SPDX-License-Identifier: GPL-2.0-only
// What a cluster does after a repair, and with a disk for its WAL. The expectations were measured with Debian's
// etcd 3.4.23 and 3.5.16, with three members in network namespaces.
#include "analysis/study/batch/shorthand.h"
#include "model/base/json-text.h"
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

namespace etcdlab
{
namespace
{

Summary
RunEtcdCase(const std::string& name, const std::vector<std::string>& settings)
{
    return RunShipped(CASES + "etcd/" + name + ".yaml", settings).summary;
}

/// The member `a` leads.
double
RecoverySeconds(const std::string& fault, std::vector<std::string> settings)
{
    settings.push_back(study::FaultsSetting({fault}));
    return ToSeconds(RunEtcdCase("heal", settings).facts.timelines.value().recovery.value());
}

class RepairOverTransport : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Both,
                         RepairOverTransport,
                         testing::Values("message", "tcp"),
                         [](const auto& each) { return each.param; });

TEST_P(RepairOverTransport, TakesAsLongAsWithRealEtcd)
{
    struct Measured
    {
        const char* version;
        const char* fault;
        double least; //!< Seconds from the repair until a put through the member succeeded.
        double most;
    };

    for (const auto& [version, fault, least, most] :
         {Measured{"3.5.16", "partition:b@5s+4s", 2.6, 2.9},
          {"3.5.16", "partition:b@5s+10s", 3.4, 3.6},
          {"3.5.16", "partition:b@5s+20s", 6.9, 6.9},
          {"3.5.16", "partition:b@5s+200s", 1.2, 5.3},
          {"3.5.16", "partition:a@5s+20s", 7.3, 7.6},
          {"3.5.16", "link-down:a-b@5s+20s", 6.9, 7.8},
          {"3.5.16", "power-off:b@5s+20s", 0.2, 0.4},
          {"3.5.16", "power-off:a@5s+20s", 0.1, 0.4},
          {"3.5.16", "power-off:a@5s+60s", 0.2, 0.2},
          {"3.5.16", "pause:a@5s+60s", 0, 0.1},
          // Measured after the model was finished.
          {"3.5.16", "partition:b@5s+7s", 6.2, 6.2},
          {"3.5.16", "partition:b@5s+15s", 11.7, 11.7},
          {"3.5.16", "partition:b@5s+40s", 14.7, 14.7},
          {"3.5.16", "partition:b@5s+80s", 28.5, 28.5},
          {"3.5.16", "partition:b@5s+130s", 46.3, 46.3},
          // With the read deadline.
          {"3.4.23", "partition:b@5s+20s", 1, 1},
          {"3.4.23", "power-off:a@5s+20s", 0.1, 0.2},
          {"3.4.23", "pause:a@5s+60s", 0.6, 0.6}})
    {
        const double seconds = RecoverySeconds(fault,
                                               {"transport=" + GetParam(),
                                                "member.pre_vote=true",
                                                std::string("member.version=") + version});
        EXPECT_NEAR(seconds, std::clamp(seconds, least, most), std::max(2.0, 0.15 * most))
            << version << " " << fault;
    }
}

TEST_P(RepairOverTransport, OfAPairTakes49SecondsUnlessItHasTheReadDeadline)
{
    const auto outage = [](const std::string& setting) {
        const auto run = RunEtcdCase("heal-pair", {"transport=" + GetParam(), setting});
        return ToSeconds(TotalLength(WindowsOf(run.facts.timelines.value().commit)));
    };
    EXPECT_NEAR(outage("member.version=3.5.16"), 60 + 48.8, 0.15 * 48.8);
    EXPECT_NEAR(outage("member.version=3.4.23"), 60 + 2.0, 2);
    EXPECT_NEAR(outage("member.peer_read_deadline=true"), 60 + 2.0, 2);
}

// The pair has no leader, so no heartbeats fill a buffer. The retransmission after 108 s is lost, and the next one follows 104 to 107 s later. Keepalive would end
// the streams after 30 + 9 * 15 = 165 s, but its probes are acknowledged once the cut is over.
TEST_P(RepairOverTransport, WaitsForTheRetransmissionIfKeepaliveSucceeds)
{
    EXPECT_NEAR(RecoverySeconds("partition:b@5s+150s",
                                {"transport=" + GetParam(), R"(topology.members=["a", "b"])"}),
                214 - 150,
                6);
}

// Its peers still wait on their old streams, until their keepalive probes get a reset 27 s later.
TEST(Repair, LetsAMemberPostUntilItsPeersHaveDialledAgain)
{
    const auto run = RunEtcdCase("heal", {study::FaultsSetting({"power-off:b@5s+3s"})});
    EXPECT_LT(ToSeconds(run.facts.timelines.value().recovery.value()), 2);
}

TEST(Repair, IsNotCompleteBeforeAMemberWithoutClientsIsBack)
{
    EXPECT_NEAR(
        RecoverySeconds("partition:c@5s+20s", {R"(topology.api_servers=["a", "b"])"}), 6.9, 2);
}

TEST(Repair, CountsFromEachRepairThatLetsTheClusterRecover)
{
    const auto seconds = [](const std::vector<std::string>& faults) {
        const auto run = RunEtcdCase("heal", {study::FaultsSetting(faults)});
        return ToSeconds(run.facts.timelines.value().recovery.value());
    };
    EXPECT_NEAR(seconds({"partition:b@5s+20s", "slow-disk:c@60s+1s,latency=1ms"}), 6.9, 2);
    // gRPC tries to connect after 1 s, and 1.6 s later, each within 20 %.
    EXPECT_NEAR(seconds({"crash:b@5s", "restart:b@7s"}), 0.6, 0.4);
    EXPECT_LT(seconds({"pause:b@5s+1s", "pause:c@5s+20s"}), 2);
}

TEST(Repair, HasNoRecoveryIfAFailureLasts)
{
    for (const auto& faults : {std::vector<std::string>{"crash:b@5s"},
                               {"move-leader:b@5s"},
                               {"partition:b@5s", "pause:c@5s+1s"}})
    {
        EXPECT_FALSE(
            RunEtcdCase("heal", {study::FaultsSetting(faults)}).facts.timelines.value().recovery)
            << faults.front();
    }
}

// The follower has applied the last write, but a new commit index alone is not synced to its WAL.
TEST(ForcedCluster, KeepsWhatTheBackendHasAppliedOnlyInLaterReleases)
{
    for (const auto& [version, lost] :
         {std::pair{"3.5.21", 1U}, {"3.5.22", 0U}, {"3.6.0", 1U}, {"3.6.1", 0U}})
    {
        const auto run = RunEtcdCase("force-quiet", {std::string("member.version=") + version});
        EXPECT_EQ(SummaryJson(run)["outcomes"]["writes_lost"], lost) << version;
    }
}

std::vector<std::string>
OnDisk(const std::string& fault)
{
    return {"member.wal_disk=ssd", study::FaultsSetting({fault})};
}

// With 100 ms more on each fsync, a put took 117 ms longer if only the WAL was slow, and 235 to 304 ms in all
// if the database was too.
TEST(WalDisk, KeepsTheBackendsFsyncsAwayFromASlowWal)
{
    const auto latency = [](const std::vector<std::string>& settings) {
        return Puts(RunEtcdCase("slow-wal", settings)).mean;
    };
    EXPECT_NEAR(latency(OnDisk("slow-disk:leader@0s,latency=100ms,disk=wal")), 120, 20);
    EXPECT_GT(latency({}), 235);
}

TEST(WalDisk, KeepsALeaderWhoseDatabaseIsStuck)
{
    const auto data = RunEtcdCase("heal", OnDisk("stuck-disk:a@5s+10s,disk=data")).facts;
    EXPECT_EQ(data.outcomes.value().leaderChanges, 0U);
    EXPECT_TRUE(data.timelines.value().commit.empty());
    EXPECT_TRUE(data.timelines->apiServers.at("b").empty());
    EXPECT_NEAR(ToSeconds(TotalLength(WindowsOf(data.timelines->apiServers.at("a")))), 10, 0.1);
    const auto wal = RunEtcdCase("heal", OnDisk("stuck-disk:a@5s+10s,disk=wal")).facts;
    EXPECT_EQ(wal.outcomes.value().leaderChanges, 1U);
}

TEST(WalDisk, IsInheritedAndChangedByAMember)
{
    const auto scenario = ReadScenarioFile(
        "lan", {"member.wal_disk=hdd", "member_overrides.e2.wal_disk.bandwidth=1Mbps"});
    EXPECT_EQ(scenario.Member("e1").WalDisk().profile, "hdd");
    EXPECT_EQ(scenario.Member("e2").WalDisk().syncMax, scenario.Member("e1").WalDisk().syncMax);
    EXPECT_EQ(scenario.Member("e2").WalDisk().bandwidth.bitsPerSecond, 1'000'000U);
    EXPECT_EQ(scenario.Member("e2").disk.profile, "ssd");
}

// Real etcd 3.5.30 sent 221 puts per second over a link with an RTT of 22 ms that lost 5 %, and 90 at 10 %.
TEST(HeavyLoss, GetsTheTransportThatIsCloserToRealEtcd)
{
    const auto transport = [](const std::string& setting) {
        return ReadScenarioFile("lan", {setting}).FirstTransport();
    };
    EXPECT_EQ(transport("default_link.loss=5%"), "message");
    EXPECT_EQ(transport("default_link.loss=10%"), "tcp");
    EXPECT_EQ(transport(study::FaultsSetting({"link-change:e1-e2@1s,loss=10%"})), "tcp");
    EXPECT_EQ(transport(study::FaultsSetting({"link-change:e1-e2@1s,loss=100%"})), "message");
}

// With real etcd 3.5.30, the follower behind the lossy link fell behind, and a fifth of all writes timed out.
TEST(HeavyLoss, LetsAFollowerFallBehindUntilItsWritesFail)
{
    double failedShare = 0;
    for (const std::string seed :
         {"seed=1", "seed=2", "seed=3"}) // The load is close to the link's limit.
    {
        const auto run =
            RunEtcdCase("lossy",
                        {seed,
                         "leader=cp1",
                         R"(workload={"rate": "100/s", "duration": "70s", "tied": true})",
                         study::FaultsSetting({"link-change:fra-sto@10s+60s,loss=5%"})});
        failedShare +=
            static_cast<double>(run.failed) / static_cast<double>(run.ok + run.failed) / 3;
    }
    EXPECT_NEAR(failedShare, 0.2, 0.1);
}

using RepairProgram = ProgramFixture;

TEST_F(RepairProgram, RefusesAFaultOfOneDiskIfThereIsNoOther)
{
    const auto run = Run("run lan --fault slow-disk:leader@1s,latency=1ms,disk=wal");
    EXPECT_EQ(run.code, 2);
    EXPECT_NE(run.err.find("member.wal_disk"), std::string::npos);
}

// Its streams resume with the ninth retransmission, 104 to 110 s after the cut.
TEST_F(RepairProgram, IsAScoreOfAReview)
{
    const auto seconds = [this](const std::string& options) {
        const auto review = DecodeJson(
            Run("review " + CASES + "etcd/heal.yaml --pairs none --json " + options).out);
        for (const auto& score : review["scores"])
        {
            if (score["name"] == "recovery_ms")
            {
                return score["values"][0]["value"].get<double>() / 1000;
            }
        }
        return -1.0;
    };
    EXPECT_NEAR(seconds(""), 48.8, 0.15 * 48.8);
    EXPECT_NEAR(seconds("--set member.version=3.4"), 2, 2);
}

} // namespace
} // namespace etcdlab
