// SPDX-License-Identifier: GPL-2.0-only
// etcdlab import: the verdicts on logs, excerpts and the output of tools.
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

#include <ctime>
#include <regex>

namespace etcdlab
{
namespace
{

const std::string EVIDENCE_CASES = ETCDLAB_SOURCE_DIR "/test/system/cases/evidence/";
const std::string RECORDED_LOGS = ETCDLAB_SOURCE_DIR "/test/analysis/real/import/logs/";

class ImportEvidence : public ProgramFixture
{
  protected:
    /// Checks that the output has these texts, the first one at its start. @return the scenario
    nlohmann::json Expect(const std::string& arguments, const std::vector<std::string>& texts) const
    {
        const auto outcome = Run("import --force " + arguments);
        EXPECT_EQ(outcome.code, 0) << outcome.err;
        const auto out = std::regex_replace(outcome.out, std::regex(R"(\s+)"), " ");
        EXPECT_TRUE(out.starts_with(texts.at(0))) << out;
        for (const auto& text : texts)
        {
            EXPECT_NE(out.find(text), std::string::npos) << text << "\n" << outcome.out;
        }
        return nlohmann::json::parse(Contents(m_directory / "cluster.json"), nullptr, false);
    }

    /// A member with 10,000 fast fsyncs, and `stalls` of 2 to 4 s.
    void WriteCounters(const std::string& file, int stalls, int changes) const
    {
        const std::string bucket = "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"";
        const auto all = std::to_string(10'000 + stalls) + "\n";
        Write(file,
              bucket + "0.002\"} 10000\n" + bucket + "2.048\"} 10000\n" + bucket + "4.096\"} " +
                  all + bucket + "+Inf\"} " + all + "etcd_server_leader_changes_seen_total " +
                  std::to_string(changes + 1) + "\n");
    }
};

TEST_F(ImportEvidence, ReadsExcerptsOfMetrics)
{
    // 18,823,948 - 18,823,831 and 9,290,933 - 9,290,922
    Expect("- <" + EVIDENCE_CASES + "grep-fsync.txt",
           {"The evidence cannot tell whether the disk meets",
            "p99 is between 8 and 16 ms, and 117 of",
            "Skipped paste: 1 other line"});
    Expect(EVIDENCE_CASES + "with-curl-progress.txt",
           {"The evidence cannot tell", "11 of 9,290,933 fsyncs"});
    EXPECT_EQ(Expect(EVIDENCE_CASES + "grep-peer-rtt.txt", {"cluster.json: 3 members"})
                  .at("links")
                  .size(),
              3U);
    // (9787 - 679) / 100
    EXPECT_EQ(Expect(EVIDENCE_CASES + "two-scrapes-in-one.txt --seconds 100", {"cluster.json"})
                  .at("workload")
                  .at("rate"),
              "91.1/s");
    EXPECT_EQ(Expect(EVIDENCE_CASES + "three-members-in-one.txt --seconds 100",
                     {"cluster.json: 3 members"})
                  .at("member_overrides")
                  .size(),
              3U);
}

TEST_F(ImportEvidence, ReadsEtcdctlAndLogs)
{
    Expect(EVIDENCE_CASES + "endpoint-status.txt",
           {"cluster.json: 3 members running etcd 3.5, 192.0.2.2 is the leader", "348 MB"});
    Expect(EVIDENCE_CASES + "etcd-log.txt",
           {"The slowest fsync took 1.3 s",
            "There is too little evidence",
            "Slow fsyncs 2 in etcd-log (up to 1.3 s)",
            "A log shows only fsyncs above 1 s"});
    Expect(EVIDENCE_CASES + "check-perf.txt",
           {"`check perf` failed with only 6,918", "6,918/s of 8,000/s offered"});
    const auto compared = Run("compare cluster.measured.json");
    EXPECT_EQ(compared.code, 0) << compared.err;
    EXPECT_NE(compared.out.find("throughput of etcdctl check perf | 6918"), std::string::npos)
        << compared.out;
}

TEST_F(ImportEvidence, ReadsFioPingAndMtr)
{
    EXPECT_EQ(Run("import --fio " + EVIDENCE_CASES + "fio-cut-off.txt").code, 2);
    EXPECT_NE(Run("import " + EVIDENCE_CASES + "fio-cut-off.txt").err.find("cut off before p99"),
              std::string::npos);
    Expect("--fio " + EVIDENCE_CASES + "fio-two-jobs.txt",
           {"A disk does not meet",
            "p99 of 2.4 ms",
            "the slowest of the 2 fio jobs, with a p99 of 2.4 s"});
    const auto link = [this](const std::string& file, const std::string& text) {
        return Expect("--ping e1-e2=" + EVIDENCE_CASES + file, {"cluster.json", text})
            .at("links")
            .at("e1-e2");
    };
    // There and back: 1 - 0.995^2 = 1 %
    EXPECT_EQ(link("mtr.txt", "62.5 ms").at("loss"), "0.5%");
    EXPECT_EQ(link("ping-windows-lan.txt", "below 1 ms").at("rtt"), "500us");
    EXPECT_EQ(link("ping-windows-ru.txt", "RTT of 21 ms").at("rtt"), "21ms");
    EXPECT_EQ(link("ping-macos-one.txt", "21.304 ms").at("rtt"), "21.3ms");
    link("ping-two-hosts.txt", "every RTT but the first");
    Expect(EVIDENCE_CASES + "ping-two-hosts.txt",
           {"cluster.json", "\"192.0.2.11\" is of the link e1-e3"});
}

TEST_F(ImportEvidence, ExplainsTheElectionsInRealLogs)
{
    // The longest fsync took 3.5 s, which is less than nine tenths of 4 s.
    Expect(RECORDED_LOGS + "3.4-disk-stall.log",
           {"Slow fsyncs on m2 and m3 explain all 4 elections", "--election-timeout=4000"});
    Expect(RECORDED_LOGS + "3.4-lossy-link.log",
           {"The network to and from m1 explains 16 of the 17 elections"});
    Expect(RECORDED_LOGS + "3.5-paused-leader.log",
           {"The evidence does not explain the 6 elections", "stood still", "steal time"});
    Expect(RECORDED_LOGS + "3.5-healthy.log", {"The evidence shows no leader change."});
}

TEST_F(ImportEvidence, TestsCountersAgainstTheModel)
{
    // An fsync of more than two election timeouts deposes a leader, and a member leads a third of the time.
    WriteCounters("a.txt", 30, 10);
    Expect("a.txt",
           {"Slow fsyncs, above all on the member in a.txt, can explain the 10 elections",
            "--election-timeout=5000"});
    WriteCounters("a.txt", 0, 10);
    Expect("a.txt", {"There is too little evidence to explain the 10 elections"});
    WriteCounters("b.txt", 1, 10);
    WriteCounters("c.txt", 2, 10);
    Expect("a.txt b.txt c.txt", {"The evidence does not explain the 10 elections"});
    Write("slow.txt", "--heartbeat-interval=500 --election-timeout=5000\n");
    WriteCounters("a.txt", 30, 10);
    Expect("a.txt b.txt c.txt slow.txt", {"The evidence does not explain the 10 elections"});
}

/// The dumps are of three real members, after one crash of the leader.
TEST_F(ImportEvidence, CountsALeaderChangeThatARestartedMemberMissed)
{
    const auto dumps = EVIDENCE_CASES + "restarted-member/*";
    for (const auto& arguments : {dumps, dumps + " --seconds 100"})
    {
        std::filesystem::remove(m_directory / "cluster.json");
        Expect(arguments,
               {"There is too little evidence to explain the one election",
                "Elections by the metrics, 1 in the cluster Read"});
    }
}

TEST_F(ImportEvidence, NamesAMemberThatKeepsLosingTheLeader)
{
    Expect(EVIDENCE_CASES + "one-member/* --seconds 7200",
           {"The cluster kept its leader in 2 h, but pi alone lost the leader 23 times.",
            "a problem of its own",
            "Elections by the metrics, 23 on pi alone Read"});
}

TEST_F(ImportEvidence, SaysThatOnlyOneCounterCoversThePeriod)
{
    const auto write = [this](const std::string& member, int seen, int uptime) {
        const auto start = std::time(nullptr) - uptime;
        Write(member + ".txt",
              "etcd_server_leader_changes_seen_total " + std::to_string(seen) +
                  "\nprocess_start_time_seconds " + std::to_string(start) + "\n");
    };
    write("a", 40, 86'400);
    write("b", 1, 3600);
    write("c", 1, 3000);
    const std::string sentence = "covers the whole period, so it is equally possible that";
    Expect("a.txt b.txt c.txt", {"", "39 in the cluster", "counter of a " + sentence + " a alone"});
    write("a", 2, 600);
    write("c", 9, 40'000);
    Expect("a.txt b.txt c.txt", {"", "8 in the cluster", "counter of c " + sentence + " c alone"});
    write("b", 9, 40'000);
    EXPECT_EQ(Run("import --force a.txt b.txt c.txt").out.find("equally"), std::string::npos);
}

TEST_F(ImportEvidence, TestsMeasuredLossAgainstTheModel)
{
    WriteCounters("a.txt", 0, 10);
    Write("flags.txt", "--pre-vote=false\n");
    const auto with = [this](const std::string& loss) {
        Write("ping.txt", loss + " packet loss\nrtt min/avg/max/mdev = 9/10/11/0.1 ms\n");
        return "a.txt flags.txt --seconds 3600 --ping e1-e2=ping.txt";
    };
    Expect(with("40%"), {"Packet loss on the link e1-e2 can explain the 10 elections"});
    Expect(with("0.1%"),
           {"There is too little evidence", "no election from the measured packet loss"});
}

TEST_F(ImportEvidence, ReadsALogAboveTheLimitOfOtherInputs)
{
    const std::string line =
        R"({"level":"warn","ts":1,"msg":"apply request took too long","request":")" +
        std::string(4000, 'k') + "\"}";
    Write("line.txt", line);
    ASSERT_EQ(Shell("yes \"$(cat line.txt)\" | head -n 30000 | '" + m_program.string() +
                    "' import - >out.txt"),
              0);
    EXPECT_NE(Contents(m_directory / "out.txt").find("30,000 in the logs"), std::string::npos);
}

} // namespace
} // namespace etcdlab
