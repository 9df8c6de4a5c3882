// SPDX-License-Identifier: GPL-2.0-only
// A run lasts until its answer is known, whatever the user chooses to measure.
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <regex>

namespace etcdlab
{
namespace
{

class LengthOfRun : public ProgramFixture
{
  protected:
    static constexpr int MISSED = 5;

    LengthOfRun()
    {
        std::filesystem::copy(CASES + "run-length", m_directory);
        Write("s.yaml",
              "{default_link: {rtt: 1ms}, leader: e1, transport: message, "
              "workload: {rate: 20/s, arrivals: even}}");
        Write("k.yaml",
              "{topology: {type: stacked, sites: {a: [e1], b: [e2], c: [e3]}, "
              "workers: {a: 1, b: 1, c: 1}}, "
              "default_link: {rtt: 4ms}, leader: e1, transport: message, kubernetes: {pods: 3}}");
    }

    nlohmann::json Summarized(const std::string& arguments, int code = 0) const
    {
        const auto run = Run("run --json " + arguments);
        EXPECT_EQ(run.code, code) << run.err;
        return nlohmann::json::parse(run.out);
    }

    std::string OutcomeIn(const std::string& metric, const std::string& arguments) const
    {
        const auto compared = Run("compare --json --by " + metric + " " + arguments);
        return nlohmann::json::parse(compared.out)["verdicts"][0]["metrics"][metric]["outcome"];
    }
};

// The lease lasts 15 s, and a standby polls it every 2 s, with jitter.
TEST_F(LengthOfRun, CoversTheLeaseAfterALateFault)
{
    const auto run = Summarized("k8s-late.yaml", MISSED);
    EXPECT_NEAR(run["kubernetes"]["availability"]["disrupted"]["total_s"], 18, 3);
}

// A third of 12 workers and 24 pods are in fra.
TEST_F(LengthOfRun, CoversTheEvictionsOfALostSite)
{
    const auto seen =
        Summarized("k8s.yaml --fault site-loss:fra@10s")["kubernetes"]["availability"];
    EXPECT_EQ(seen["nodes_not_ready"], 4);
    EXPECT_EQ(seen["pods_evicted"], 8);
}

// The node controller taints a node every 10 s, so the last pod is evicted after 50 + 1,300 + 300 s.
TEST_F(LengthOfRun, CoversTheEvictionsOfALargeZone)
{
    const auto run = Summarized(
        "k.yaml --set topology.workers.c=130 --set kubernetes.pods=132 "
        "--set kubernetes.node_controller.zones=true --fault site-loss:c@10s --duration 12s");
    EXPECT_EQ(run["kubernetes"]["availability"]["nodes_not_ready"], 130);
    EXPECT_EQ(run["kubernetes"]["availability"]["pods_evicted"], 130);
    EXPECT_NEAR(run["pod_downtime_s"], 1650, 60);
}

TEST_F(LengthOfRun, DoesNotChangeADisruptionThatNeverEnds)
{
    const std::string run =
        "run ocp-min.yaml --fault link-down:e1-e2@10s --objective 'disrupted_s<=2m' --duration ";
    for (const std::string duration : {"2m", "20m"})
    {
        const auto outcome = Run(run + duration);
        EXPECT_EQ(outcome.code, MISSED);
        EXPECT_NE(outcome.out.find("FAIL  until repair"), std::string::npos) << outcome.out;
    }
}

TEST_F(LengthOfRun, InAReviewDoesNotEndADisruption)
{
    const auto review = nlohmann::json::parse(Run("review ocp-min.yaml --json --pairs none").out);
    const auto& scores = review["scores"];
    const auto disrupted = std::ranges::find_if(
        scores, [](const auto& each) { return each["name"] == "disrupted_s"; });
    EXPECT_EQ((*disrupted)["values"][0]["text"], "until repair");
}

TEST_F(LengthOfRun, IsTheSameForAFaultInAFileAndInAnOption)
{
    const auto ofFile = Summarized("file-fault.yaml");
    const auto ofOption = Summarized("file-fault.yaml --set faults=[] --fault crash:leader@60s");
    EXPECT_GT(ofFile["clients"]["bad_s"], 0.9);
    EXPECT_EQ(ofFile["clients"], ofOption["clients"]);
    EXPECT_EQ(ofFile["latency_by_phase_ms"], ofOption["latency_by_phase_ms"]);
}

TEST_F(LengthOfRun, CoversAllRandomFaultsAndAllRowsOfATrace)
{
    const auto random = Summarized("random.yaml");
    const double lastFaultMs = random["faults"].back()["start_ms"];
    EXPECT_GT(lastFaultMs - random["load_start_ms"].get<double>(), 250'000);
    // A write takes one to three RTTs, of which the longest is 200 ms.
    EXPECT_GT(Summarized("trace.yaml --rate 10/s")["latency_ms"]["put"]["all"]["p99"], 400);
}

TEST_F(LengthOfRun, BeginsWhenALeaderAwareClientKnowsTheLeader)
{
    EXPECT_EQ(OutcomeIn("write_mean_ms", "lan --vary client.balancer=round-robin,leader-aware"),
              "better");
}

// The line to the witness carries 10 Mbit/s / 10 KiB = 120 writes a second. It takes 50 s to fill the
// deadline of 1 s at 2 % more.
TEST_F(LengthOfRun, ShowsThatTheOtherApiServerCannotServeTheWholeLoad)
{
    const std::string run =
        "thin.yaml --set transport=message --fault power-off:a@1s --duration 5s --rate ";
    for (const std::string rate : {"140/s", "119/s"})
    {
        const auto summary = Summarized(run + rate);
        EXPECT_EQ(summary["settling"]["overloaded"], true) << rate;
        EXPECT_GT(summary["clients"]["lasting_share"], 0.5) << rate;
    }
    EXPECT_FALSE(Summarized(run + "100/s")["clients"].contains("lasting_share"));
}

// Links of 2 Mbit/s carry 182 writes a second.
TEST_F(LengthOfRun, DoesNotHideAnOverload)
{
    Write("o.yaml",
          "{topology: {type: stacked}, default_link: {rtt: 10ms, rate: 2Mbps}, leader: e1, "
          "transport: message}");
    for (const std::string length : {"", " --duration 2s", " --duration 60s"})
    {
        EXPECT_TRUE(Summarized("o.yaml --rate 188/s" + length).contains("bottleneck")) << length;
        const auto run = Summarized(
            "o.yaml --rate 210/s --fault crash:e3@5s --objective 'bad_s<=1h'" + length, MISSED);
        EXPECT_GT(run["clients"]["lasting_share"], 0.5) << length;
    }
}

// The API server on e1 knows only that member. Its third of the load fails until it is marked down after 6 s.
TEST_F(LengthOfRun, GivesTheLossOfAnApiServerAFiniteCostUnlessClientsAreTied)
{
    const std::string run =
        "s.yaml --set topology.type=stacked --set leader=e2 --fault crash:e1@2s";
    const auto moved = Summarized(run);
    EXPECT_NEAR(moved["clients"]["bad_s"], 6.0 / 3, 0.1);
    EXPECT_LT(moved["throughput_per_s"], moved["offered_per_s"]);
    const auto tied = Summarized(run + " --set workload.tied=true --objective 'bad_s<=1h'", MISSED);
    EXPECT_NEAR(tied["clients"]["lasting_share"], 1.0 / 3, 0.001);
}

// The API servers start after the 600 s, and wait for etcd's election.
TEST_F(LengthOfRun, CountsEverySecondOfABlackout)
{
    const auto run = Summarized(
        "k8s-min.yaml --fault site-loss:dc@10s+10m --duration 12m --objective 'bad_s<=10s'",
        MISSED);
    EXPECT_NEAR(run["clients"]["bad_s"], 605, 4);
}

// TCP gives up a connection after 10 s without an acknowledgement. A third of the writes meet it until then.
TEST_F(LengthOfRun, DoesNotCountTheDeadConnectionsOfIdleChannels)
{
    const auto run = Summarized("ext-min.yaml --fault power-off:e3@10s --duration 10m");
    EXPECT_LT(run["timelines"]["cut_off_ms"], 10'000);
}

// 1.35 GB cross a link of 80 Mbit/s in 135 s.
TEST_F(LengthOfRun, CoversASnapshotAfterTheRepair)
{
    Write("snapshot.yaml",
          "{topology: {type: stacked}, default_link: {rtt: 2ms, rate: 80Mbps}, leader: e1, "
          "transport: message, member: {database_size: 1.35GB, snapshot_count: 50, "
          "snapshot_catchup_entries: 20}}");
    const auto catchUp = Summarized(
        "snapshot.yaml --fault crash:e3@1s+20s --duration 5s")["members"]["e3"]["catch_up"];
    EXPECT_EQ(catchUp["finished"], true);
    EXPECT_GT(catchUp["duration_ms"], 135'000);
}

// Only the load that the user has asked for can fill the database, and the alarm then stays.
TEST_F(LengthOfRun, FillsTheDatabaseOfKubernetesOnlyIfTheUserAsksForIt)
{
    const std::string run =
        "k.yaml --set member.quota_backend_bytes=600kB --fault pause:e2@1s+1s --duration ";
    EXPECT_FALSE(Summarized(run + "12s")["clients"].contains("lasting_share"));
    EXPECT_EQ(Summarized(run + "20m")["clients"]["lasting_share"], 1);
}

// A link of 1 Mbit/s carries 107 writes a second, so that only the first part of a burst of 200 is within 1 s.
TEST_F(LengthOfRun, WeighsTheRequestsOfABurstEqually)
{
    const auto run = Summarized("s.yaml --set client.balancer=pinned --set links.e1-e2.rate=1Mbps "
                                "--set links.e1-e3.rate=1Mbps --set workload.burst=200 "
                                "--set workload.warmup=0 --set workload.count=1000");
    EXPECT_NEAR(run["clients"]["bad_s"], run["clients"]["bad_requests"].get<double>() / 20, 0.01);
    EXPECT_GE(run["clients"]["bad_requests"], 5 * (200 - 107));
    EXPECT_LT(run["clients"]["bad_requests"], 1000);
}

TEST_F(LengthOfRun, DoesNotChangeAVerdict)
{
    const auto compared = Run("compare s.yaml --fault crash:e1@5s --vary workload.duration=2s,20s");
    EXPECT_EQ(compared.code, 0) << compared.err;
    EXPECT_EQ(compared.out.find("different leaders"), std::string::npos) << compared.out;
    EXPECT_EQ(compared.out.find("faster"), std::string::npos) << compared.out;
}

TEST_F(LengthOfRun, PutsEveryRequestIntoAPhase)
{
    const auto run = Summarized("optimised --fault move-leader:e1@10s --fault move-leader:e2@110s "
                                "--duration 120s --rate 10/s --set workload.arrivals=even");
    int inPhases = 0;
    for (const auto& phase : run["latency_by_phase_ms"])
    {
        inPhases += phase["all"]["count"].get<int>() + phase["all"]["failed"].get<int>();
    }
    EXPECT_EQ(inPhases, 1200);
    // For 100 of 120 s, a write takes 410 ms instead of 210.
    EXPECT_NEAR(run["latency_of_run_ms"]["mean"], 210 + 200 * 100 / 120.0, 25);
}

TEST_F(LengthOfRun, DoesNotHideItsPhaseInASweep)
{
    Write("plan.yaml",
          "{scenario: optimised, settings: {transport: message, workload.rate: 10/s, "
          "workload.duration: 60s, random_faults.types: [move-leader], random_faults.until: 50s}, "
          "axes: [{grid: {random_faults.every: [5s, 15s]}}], metrics: [write_mean_ms, mean_ms]}");
    ASSERT_EQ(Run("sweep plan.yaml -o s.db").code, 0);
    ASSERT_EQ(Run("plot s.db --y write_mean_ms -o healthy").code, 0);
    ASSERT_EQ(Run("plot s.db --y mean_ms -o whole").code, 0);
    EXPECT_NE(Contents(m_directory / "healthy.gp").find("Mean write latency, healthy"),
              std::string::npos);
    EXPECT_NE(Contents(m_directory / "whole.gp").find("Mean latency, whole run"),
              std::string::npos);
}

// A third of the requests go to a paused member for 40 s, and time out.
TEST_F(LengthOfRun, RanksFailedRequestsLastInPercentiles)
{
    const auto run = Summarized("s.yaml --set client.timeout=1s --fault pause:e2@2s --duration 30s "
                                "--objective 'p99_ms<=1h'",
                                MISSED);
    EXPECT_EQ(run["latency_of_run_ms"]["p99"], "failed");
    EXPECT_LT(run["latency_of_run_ms"]["p50"], 20);
    EXPECT_LT(run["latency_ms"]["put"]["all"]["p99"], 20);
}

// The events of the watches that share a member fill its link at 780 writes a second.
TEST_F(LengthOfRun, CountsABacklogOfWatchEventsAsAnOverload)
{
    EXPECT_FALSE(Summarized("watch.yaml --rate 700/s").contains("bottleneck"));
    EXPECT_EQ(Summarized("watch.yaml --rate 900/s")["bottleneck"]["resource"], "link");
    EXPECT_TRUE(Run("run watch.yaml --rate 900/s")
                    .out.starts_with("Overloaded: the cluster cannot keep up with 900 writes per "
                                     "second and their watch events"));
}

TEST_F(LengthOfRun, HasTheDelayOfWatchEventsInItsSummary)
{
    // Two watchers get each of 50 writes. The last events may still be on their way.
    const auto run = Run("run watch.yaml --concurrency 1 --set workload.count=50 "
                         "--set workload.warmup=0 --set workload.watchers=2");
    EXPECT_TRUE(std::regex_search(
        run.out,
        std::regex(R"(Watch delay +mean .* ms +p99 .* ms +\((98|99|100) events to api\))")))
        << run.out;
}

TEST_F(LengthOfRun, InASearchFindsTheCapacityOfWatches)
{
    const auto capacity = nlohmann::json::parse(Run("capacity watch.yaml --json").out);
    EXPECT_NEAR(capacity["capacity_per_s"], 770, 0.06 * 770);
}

TEST_F(LengthOfRun, SamplesTheElectionsOfAStallingDisk)
{
    EXPECT_EQ(Run("run stall.yaml --objective 'write_p99_ms<=500ms'").code, MISSED);
}

TEST_F(LengthOfRun, InAReviewSamplesTheElectionsOfAStallingDisk)
{
    const auto review =
        Run("review stall.yaml --pairs none --details --failure-rate node-loss=2,4h "
            "--objective 'write_p99_ms<=500ms'");
    EXPECT_EQ(review.code, MISSED);
    EXPECT_NE(review.out.find("Elections without a failure"), std::string::npos) << review.out;
}

TEST_F(LengthOfRun, ChargesAFaultOnlyWithWhatTheHealthyClusterDoesNotHave)
{
    // A third of the writes go through e3, and miss the deadline anyway.
    const auto run = Summarized("s.yaml --set links.api-e3.rtt=300ms --set deadline=200ms "
                                "--fault pause:e2@5s+1s --objective 'bad_s<=2s'");
    EXPECT_NEAR(run["without_faults"]["bad_share"], 1.0 / 3, 0.01);
}

TEST_F(LengthOfRun, WarmsUpBeforeAFaultWithoutFillingTheDatabase)
{
    const std::string run = "cap.yaml --set transport=message --rate 1400/s ";
    const auto faulty = Summarized(run + "--fault crash:e3@2s --duration 3s");
    const auto healthy = Summarized(run + "--set member.quota_backend_bytes=0B --duration 2s");
    const double mean = healthy["latency_by_phase_ms"]["healthy"]["writes"]["mean"];
    EXPECT_EQ(faulty["load_start_ms"], healthy["load_start_ms"]);
    EXPECT_NEAR(faulty["latency_by_phase_ms"]["healthy"]["writes"]["mean"], mean, 0.15 * mean);
    EXPECT_EQ(faulty["warnings"].dump().find("full-database"), std::string::npos);
}

TEST_F(LengthOfRun, MeetsNoObjectiveThatItCannotCheck)
{
    EXPECT_EQ(Run("run s.yaml --objective 'outage_ms<=5s'").code, MISSED);
    EXPECT_EQ(Run("run s.yaml --objective 'downtime_min<=5'").code, MISSED);
}

TEST_F(LengthOfRun, DoesNotTakeThreeWritesForALag)
{
    const auto run = Run("run baseline --set workload.put=5 --set workload.serializable_range=95 "
                         "--rate 5/s --duration 24s --set workload.arrivals=even");
    EXPECT_NE(run.out.find("(3 successful requests)"), std::string::npos);
    EXPECT_EQ(run.out.find("[lagging-member]"), std::string::npos);
}

// Both faults begin with the load. Without a quorum no request succeeds, and a follower's crash needs no failover.
TEST_F(LengthOfRun, LetsTheWorstRunOfASweepCount)
{
    const auto sweep =
        Run("sweep s.yaml --set workload.warmup=0 --set client.timeout=1s --duration 5s "
            "--fault crash:e2@0s --vary fault=crash:e3@0s,none -n 10 -o s.db");
    ASSERT_EQ(sweep.code, 0) << sweep.err;
    const auto table = Run("export csv s.db").out;
    // The mean, and two percentiles with their numbers of successful requests.
    EXPECT_NE(table.find(",failed,failed,0,failed,0,"), std::string::npos) << table;

    EXPECT_PRED_FORMAT2(testing::IsSubstring,
                        "no end of outage_ms before a repair in 10 of 20 runs",
                        Run("plot s.db --y outage_ms").err);
}

// An election takes at least 0.9 s after a crash, and keepalive 40 s after a pause.
TEST_F(LengthOfRun, GivesAFaultAfterTheMeasurementItsWholeCost)
{
    EXPECT_NEAR(
        Summarized("s.yaml --duration 10s --fault crash:e1@11s")["clients"]["bad_s"], 1.5, 1);
    EXPECT_NEAR(Summarized("s.yaml --duration 10s --fault pause:e2@9.99s")["clients"]["bad_s"],
                40.0 / 3,
                1);
    // Without keepalive, only TCP could close that connection, and a paused member's kernel still answers.
    EXPECT_EQ(
        OutcomeIn("bad_s",
                  "s.yaml --duration 5s --fault pause:e2@1s --vary client.keepalive_time=30s,0s"),
        "worse");
    EXPECT_EQ(OutcomeIn("pod_downtime_s",
                        "k.yaml --fault site-loss:c@10s --duration 12s "
                        "--vary kubernetes.node_controller.toleration=30s,300s"),
              "worse");
}

// 7 of 12 nodes are more than 55 % of the only zone, which stops evictions. All 7 become NotReady within 10 s, the interval of their
// heartbeats. The node controller taints one node every 10 s, so at most two pods are evicted.
TEST_F(LengthOfRun, LeavesPodsDownUntilRepairIfEvictionsStop)
{
    const std::string run = "run k.yaml --set topology.workers.c=7 --set kubernetes.pods=9 "
                            "--set kubernetes.node_controller.zones=false "
                            "--set kubernetes.node_controller.toleration=10s "
                            "--fault site-loss:c@10s --objective ";
    EXPECT_EQ(Run(run + "'pods_evicted<=2'").code, 0);
    EXPECT_NE(Run(run + "'pod_downtime_s<=1h'").out.find("FAIL  until repair"), std::string::npos);
}

TEST_F(LengthOfRun, IsSummedUpInTwoSentencesAndOneRowForEachPart)
{
    const auto out = Run("run k.yaml --fault site-loss:a@10s").out;
    auto opening = out.substr(0, out.find("\n\n"));
    std::ranges::replace(opening, '\n', ' ');
    EXPECT_EQ(opening.find(". "), opening.rfind(". ")) << opening;
    for (const std::string row : {"etcd", "API", "Controllers", "Workers", "Write latency"})
    {
        EXPECT_NE(out.rfind("\n  " + row + "   "), std::string::npos) << row;
    }
    EXPECT_NE(out.find("1 of 3 NotReady"), std::string::npos) << out;
}

} // namespace
} // namespace etcdlab
