// SPDX-License-Identifier: GPL-2.0-only
// What requests cost, and what a large database costs. Real values are from scenarios/reference/etcd-3.5.16-cpu.json.
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace etcdlab
{
namespace
{

class Loads : public ProgramFixture
{
  protected:
    Loads()
    {
        std::filesystem::copy(CASES + "load", m_directory);
    }

    nlohmann::json JsonOf(const std::string& command) const
    {
        const auto outcome = Run(command + " --json");
        EXPECT_EQ(outcome.code, 0) << outcome.err;
        return nlohmann::json::parse(outcome.out);
    }

    double Throughput(const std::string& arguments) const
    {
        return JsonOf("run " + arguments)["throughput_per_s"];
    }
};

TEST_F(Loads, CostTimeForEachKeyByteAndWatchEvent)
{
    EXPECT_NEAR(JsonOf("run free-list.yaml")["latency_ms"]["list"]["all"]["p50"].get<double>(),
                56,
                0.3 * 56);
    // One core needs at least 7 us for each event, and 11 ns for each byte.
    const std::string few =
        "free-watchers.yaml --set workload.warmup=100 --set workload.count=500 ";
    EXPECT_LT(Throughput(few + "--set workload.watchers=100"), 1 / 700e-6);
    EXPECT_NEAR(Throughput(few + "--concurrency 8 --set workload.value_size=1MB"), 91, 0.3 * 91);
}

TEST_F(Loads, SaturateTheLeaderWithATailAndSoonerWithTls)
{
    const double throughput = Throughput("thousand-writers.yaml");
    // The real ratio is measured with all clients at the leader.
    const auto latency = JsonOf(
        "run thousand-writers.yaml --set client.balancer=pinned")["latency_ms"]["put"]["all"];
    EXPECT_NEAR(latency["p99"].get<double>() / latency["p50"].get<double>(), 2.2, 0.3 * 2.2);
    EXPECT_NEAR(
        Throughput("thousand-writers.yaml --set client.tls=true") / throughput, 0.45, 0.3 * 0.45);
    EXPECT_LT(Throughput("thousand-writers.yaml --set topology.members=5"), 1.05 * throughput);
    const auto cpu = JsonOf("run reference-cpu --concurrency 512 --duration 2s")["metrics"]["cpu"];
    EXPECT_NEAR(cpu["e2"].get<double>() / cpu["e1"].get<double>(), 0.31, 0.3 * 0.31);
}

TEST_F(Loads, NameAConnectionThatMoreCoresDoNotHelp)
{
    const auto run = Run("run cap.yaml --rate 10000/s --duration 2s --set client.tls=true --set "
                         "client.balancer=pinned --set member.cpu.cores=64");
    EXPECT_NE(run.out.find("one client connection"), std::string::npos) << run.out;
}

TEST_F(Loads, NameTheApplyLoopIfADiskLimitsThroughputBelowItsBandwidth)
{
    // The WAL and the backend write 2 x 16 KiB x 3,200/s = 105 MB/s, and the disk allows 125 MB/s.
    const std::string load =
        "reference-lan --rate 3200/s --duration 10s --set transport=message --set "
        "links.api-e1.rtt=5ms "
        "--set client.balancer=pinned --set client.tls=true --set workload.value_size=16KiB "
        "--set member.disk=";
    const auto slow = Run("run " + load + "block-storage").out;
    EXPECT_NE(slow.find("the bottleneck is the apply loop"), std::string::npos) << slow;
    EXPECT_NEAR(Throughput(load + "ideal"), 3200, 1);
}

TEST_F(Loads, GainNothingFromAHardDisk)
{
    EXPECT_LT(Throughput("slow-disk-wins.yaml --set member.disk=hdd"),
              Throughput("slow-disk-wins.yaml"));
}

TEST_F(Loads, HaveACapacityThatRunsConfirm)
{
    const double rate = JsonOf("capacity cap.yaml")["capacity_per_s"];
    for (const double share : {0.9, 1.15})
    {
        const auto run =
            Run("run cap.yaml --duration 10s --rate " + std::to_string(share * rate) + "/s");
        EXPECT_EQ(run.out.starts_with("Overloaded"), share > 1) << run.out;
    }
}

TEST_F(Loads, HaveTheCapacityOfTheirWorstLeader)
{
    Write("three.yaml",
          "default_link: {rtt: 2ms}\ntransport: message\nmember: {cpu: {time_factor: 30}}\n"
          "member_overrides: {e3: {cpu: {cores: 1}}}");
    auto all = JsonOf("capacity three.yaml --p99 200ms");
    ASSERT_EQ(all["capacity_by_leader"].size(), 2U) << "e1 and e2 are alike";
    int worst = 0;
    for (const auto& [leader, rate] : all["capacity_by_leader"].items())
    {
        const auto own = JsonOf("capacity three.yaml --p99 200ms --set leader=" + leader);
        EXPECT_EQ(own["capacity_per_s"], rate) << leader;
        EXPECT_GE(rate, all["capacity_per_s"]) << leader;
        worst += own["curve"] == all["curve"] && own["warnings"] == all["warnings"] ? 1 : 0;
    }
    EXPECT_GE(worst, 1);
}

TEST_F(Loads, HaveACapacityThatOutlastsASlowlyGrowingBacklog)
{
    // The WAL and the backend write each value: 125 MB/s / (2 x 200 KiB) is at most 305/s.
    const auto found = JsonOf("capacity large-values.yaml");
    const double rate = found["capacity_per_s"];
    EXPECT_GT(found["limit_per_s"], 0.85 * 305);
    EXPECT_LE(found["limit_per_s"], 1.06 * rate);
    const auto run =
        JsonOf("run large-values.yaml --duration 300s --rate " + std::to_string(rate) + "/s");
    EXPECT_EQ(run["requests"]["failed"], 0) << rate;
}

TEST_F(Loads, HaveACapacityThatLossLimits)
{
    // TCP sends 1.22 / sqrt(0.002) = 27 segments in 110 ms, which hold about 320 puts per second.
    const auto capacity = JsonOf("capacity lossy-capacity.yaml");
    EXPECT_NEAR(capacity["capacity_per_s"].get<double>(), 320, 0.3 * 320);
    EXPECT_EQ(capacity["bottleneck"]["resource"], "loss");
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "loss-limited", capacity["warnings"].dump());
}

TEST_F(Loads, CostALeaseOnlyIfSlowFsyncsComeInABurst)
{
    const std::string run = "run bad-disk-kubernetes.yaml --duration 2m";
    const std::string lost = "lost its leader-election lease";
    const auto independent = Run(run).out;
    EXPECT_EQ(independent.find(lost), std::string::npos);
    EXPECT_NE(independent.find("slow fsyncs do not come in bursts"), std::string::npos);
    EXPECT_NE(Run(run + " --fault slow-disk:cp1@10s+30s,latency=2s").out.find(lost),
              std::string::npos);
}

TEST_F(Loads, LetAFollowerCatchUpOnlyOverAFastEnoughLink)
{
    // The database has 25 MB, and the link has 1.2 MB/s, of which new writes take 0.4.
    const auto fast = JsonOf("run catch-up.yaml")["members"]["e3"]["catch_up"];
    EXPECT_EQ(fast["finished"], true);
    EXPECT_EQ(fast["snapshots"], 1);
    EXPECT_GT(fast["duration_ms"], 25 / 0.8 * 1000);
    // The writes alone need 1.6 MB/s.
    const auto never =
        Run("run catch-up.yaml --details --rate 400/s --duration 20s --set faults=null --set "
            "workload.warmup=0 --fault restart:e3@1s --set member.snapshot_catchup_entries=100000")
            .out;
    EXPECT_NE(never.find("had come no closer"), std::string::npos) << never;
}

TEST_F(Loads, ReadAValueFromEveryKeyUnlessTheyStartEmpty)
{
    Write("reads.yaml",
          "{topology: {members: 1}, default_link: {rtt: 1ms, rate: 8Mbps}, transport: message, "
          "workload: {put: 0, serializable_range: 1, value_size: 100kB, keys: 100000, count: 10}}");
    const auto meanMs = [this](const std::string& options) -> double {
        return JsonOf("run reads.yaml" +
                      options)["latency_ms"]["serializable_range"]["all"]["mean"];
    };
    // Each 1448 B need 54 B of headers, so 100 kB take 103.7 ms at 1 MB/s. The RTT and the CPU add less than 3 ms.
    EXPECT_NEAR(meanMs(""), 103.7 + 2, 1);
    // With a put for three deletes, a quarter of the keys exist at any time. At this rate, nothing queues.
    EXPECT_NEAR(
        meanMs(" --set 'workload={put: 1, delete_range: 3, serializable_range: 12, keys: 500, "
               "count: 2000, rate: 5/s, arrivals: even}'"),
        103.7 / 4 + 2,
        5);
    const std::string empty = " --set workload.starts_empty=true";
    EXPECT_LT(meanMs(empty), 3);
    EXPECT_NE(Run("run reads.yaml" + empty).out.find("no value"), std::string::npos);
    EXPECT_NE(Run("run reads.yaml --set workload.txn=1").out.find("no conflict"),
              std::string::npos);
}

TEST_F(Loads, WaitForALargeDatabase)
{
    const std::string run =
        "run cap.yaml --rate 10/s --duration 30s --set member.database_size=1GB --set "
        "member.cpu.cores=4 --set client.balancer=pinned ";
    // 8.3 s at 1 Gbit/s, 2 s to write it at 500 MB/s, and 2 s to read it.
    const auto joined =
        JsonOf(run + "--set 'topology.joining=[\"e4\"]' --fault add-member:e4@6s,learner=true");
    EXPECT_NEAR(joined["members"]["e4"]["catch_up"]["duration_ms"].get<double>(), 12'300, 1500);
    EXPECT_NEAR(JsonOf(run + "--fault restart:e3@1s")["members"]["e3"]["catch_up"]["duration_ms"]
                    .get<double>(),
                2000,
                400);
    // 5 s at 200 MB/s.
    EXPECT_NEAR(
        JsonOf(run + "--fault defrag:e1@1s")["latency_ms"]["put"]["all"]["max"].get<double>(),
        5000,
        150);
    EXPECT_EQ(Run(run + "--set member.database_size=3GB").code, 2);
}

TEST_F(Loads, OfOlderReleasesGetThePresentCosts)
{
    const auto cpu = [](const std::string& json) {
        return ReadScenarioFile("reference-cpu", {"member.cpu=null", "member.cpu=" + json})
            .member.cpu;
    };
    EXPECT_EQ(cpu(R"({"request": "140us", "message": "80us", "apply": "18us"})"), CpuConfig());
    EXPECT_EQ(cpu(R"({"message": "80us"})").message, std::chrono::microseconds(80));
}

TEST_F(Loads, AreCalibratedByImport)
{
    // etcd 3.5.16 completed 16,442 puts/s from 512 clients. Three members had 1.47 of the two cores.
    const std::string pages = ETCDLAB_SOURCE_DIR "/test/system/real-pages/busy/e1-";
    ASSERT_EQ(Run("import --seconds 5 " + pages + "before.txt " + pages + "after.txt").code, 0);
    const auto cpu = nlohmann::json::parse(Contents(m_directory / "cluster.json"))["member"]["cpu"];
    EXPECT_EQ(cpu["cores"], 2);
    const auto factor = std::to_string(cpu["time_factor"].get<double>() * 2 / 1.47);
    EXPECT_NEAR(
        Throughput("cluster.json --concurrency 512 --duration 2s --set member.machine=one --set "
                   "client.balancer=pinned --set transport=message --set "
                   "member.cpu.time_factor=" +
                   factor),
        16'442,
        0.3 * 16'442);
}

} // namespace
} // namespace etcdlab
