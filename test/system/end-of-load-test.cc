// SPDX-License-Identifier: GPL-2.0-only
// What is claimed of a fault that comes near the end of the load.
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace etcdlab
{
namespace
{

class LateFault : public ProgramFixture
{
  protected:
    static constexpr int MISSED = 5;

    LateFault()
    {
        Write("s.yaml",
              "{default_link: {rtt: 1ms}, leader: e1, transport: message, "
              "workload: {rate: 20/s}}");
        Write("k.yaml",
              "{topology: {type: stacked, sites: {a: [e1], b: [e2], c: [e3]}, "
              "workers: {a: 1, b: 1, c: 1}}, "
              "default_link: {rtt: 4ms}, leader: e1, transport: message, kubernetes: {pods: 3}}");
    }

    std::string OutcomeIn(const std::string& metric, const std::string& arguments) const
    {
        const auto compared = Run("compare --json --by " + metric + " " + arguments);
        return nlohmann::json::parse(compared.out)["verdicts"][0]["metrics"][metric]["outcome"];
    }
};

// An election takes at least 0.9 s after a crash, and keepalive 40 s after a pause. A slow disk shows in no timeline.
TEST_F(LateFault, GivesALowerBoundThatMeetsNoObjective)
{
    for (const std::string fault :
         {"crash:e1@9.2s",
          "crash:e1@5s --set deadline=9s --set member.election_timeout=6s",
          "pause:e2@9.99s",
          "crash:e1@11s",
          "crash:e1@11s --fault crash:e2@11s",
          "slow-disk:e1@11s,latency=2s"})
    {
        const auto run =
            Run("run s.yaml --duration 10s --objective 'bad_s<=100s' --fault " + fault);
        EXPECT_EQ(run.code, MISSED) << fault;
        EXPECT_NE((run.out + run.err).find("[load-ended]"), std::string::npos) << fault;
        EXPECT_EQ(run.out.find("may be chance"), std::string::npos) << fault;
    }
    EXPECT_NE(
        Run("run s.yaml --duration 10s --fault crash:e1@9.2s").out.find("at least 0.8 bad seconds"),
        std::string::npos);
}

// Two members serve this load as well as three.
TEST_F(LateFault, IsNeverTakenForLastingHarm)
{
    for (const std::string at : {"4", "7", "7.5", "8", "8.5", "9"})
    {
        const auto run = Run("run s.yaml --duration 10s --fault crash:e1@" + at + "s");
        EXPECT_EQ(run.out.find("still bad at the end"), std::string::npos) << at;
    }
    EXPECT_EQ(Run("run s.yaml --duration 10s --objective 'bad_s<=5s' --fault crash:e1@2s").code, 0);
    // Keepalive leaves the member 40 s after its last response. Without it, that connection stays dead.
    EXPECT_EQ(
        OutcomeIn("bad_s",
                  "s.yaml --duration 42s --fault pause:e2@1s --vary client.keepalive_time=30s,0s"),
        "worse");
}

// In 40 s, a third of 800 requests fail. In the 0.5 s that the load sees, at most 4 do.
TEST_F(LateFault, DoesNotWinByItsFewerFailedRequests)
{
    for (const std::string keepalive : {"30s", "0s"})
    {
        EXPECT_EQ(OutcomeIn("failed",
                            "s.yaml --duration 10s -n 3 --vary fault=crash:e1@2s,pause:e2@9.5s "
                            "--set client.keepalive_time=" +
                                keepalive),
                  "not comparable");
    }
    EXPECT_NE(
        Run("compare s.yaml --duration 10s --vary fault=crash:e1@2s,pause:e2@9.5s --by failed")
            .out.find(" so far"),
        std::string::npos);
}

TEST_F(LateFault, MeetsNoObjectiveByItsShareOfFailedRequests)
{
    const std::string run =
        "run s.yaml --duration 10s --objective 'failed_percent<=50' --fault crash:e1@";
    EXPECT_EQ(Run(run + "2s").code, 0);
    EXPECT_EQ(Run(run + "9.5s").code, MISSED);
}

// Kubelets give up a dead connection after 45 s, which is after the end of the shorter run.
TEST_F(LateFault, LeavesKubeletsTimeToMoveToAnotherApiServer)
{
    EXPECT_EQ(OutcomeIn("bad_s",
                        "k.yaml --duration 60s --vary fault=power-off:e1@30s,partition:a@5s+33s"),
              "not comparable");
    const std::string lasting = "run k.yaml --fault partition:c@5s --duration ";
    EXPECT_NE(Run(lasting + "6m").out.find("still bad at the end"), std::string::npos);
}

// Both faults stop the controllers for about their lease of 15 s. The shorter run sees 0.5 s of the first.
TEST_F(LateFault, DisruptsKubernetesForAtLeastTheTimeThatTheRunSees)
{
    const std::string faults = "k.yaml --vary fault=power-off:e1@29.5s,pause:e1@2s+20s --duration ";
    EXPECT_EQ(OutcomeIn("disrupted_s", faults + "30s"), "not comparable");
    EXPECT_NE(Run("compare --by disrupted_s " + faults + "30s").out.find("at least 0.5 s"),
              std::string::npos);
    EXPECT_NE(OutcomeIn("disrupted_s", faults + "2m"), "not comparable");
}

// Workers become NotReady after 50 s, and their pods are evicted 300 s later. Site c has no lease to lose.
TEST_F(LateFault, MeetsNoObjectiveAboutWorkersBeforeTheNodeControllerActs)
{
    const std::string run =
        "run k.yaml --set kubernetes.leader_election.holder=e1 --fault site-loss:c@";
    for (const std::string at : {"10s", "55s", "70s"})
    {
        for (const std::string metric : {"pods_evicted", "nodes_not_ready", "pod_downtime_s"})
        {
            const auto brief = Run(run + at + " --duration 60s --objective '" + metric + "<=600'");
            EXPECT_EQ(brief.code, MISSED) << at << metric;
            EXPECT_NE(brief.out.find("FAIL  at least"), std::string::npos) << at << metric;
        }
    }
    EXPECT_EQ(Run(run + "10s --duration 7m --objective 'pods_evicted<=1' "
                        "--objective 'nodes_not_ready<=1' --objective 'pod_downtime_s<=6m'")
                  .code,
              0);
    // Without a quorum, nothing is ever evicted.
    EXPECT_EQ(
        Run(run + "10s --fault site-loss:b@10s --duration 2m --objective 'pods_evicted<=0'").code,
        0);

    const std::string tolerations =
        "k.yaml --fault site-loss:c@10s --vary kubernetes.node_controller.toleration=30s,300s";
    EXPECT_EQ(OutcomeIn("pod_downtime_s", tolerations + " --duration 60s"), "not comparable");
    EXPECT_EQ(OutcomeIn("pod_downtime_s", tolerations + " --duration 7m"), "worse");
}

// A kubelet whose connection leads to the paused member has not missed a heartbeat yet.
TEST_F(LateFault, LeavesItOpenWhetherPartlyCutOffWorkersBecomeNotReady)
{
    for (const std::string metric : {"nodes_not_ready", "bad_s"})
    {
        EXPECT_EQ(
            Run("run k.yaml --fault pause:e2@10s --duration 11s --objective '" + metric + "<=9'")
                .code,
            MISSED)
            << metric;
    }
}

// 7 of 12 nodes are more than 55 % of the only zone, which stops evictions. All 7 become NotReady within 10 s, the interval of their
// heartbeats. The node controller taints one node every 10 s, so at most two pods are evicted.
TEST_F(LateFault, ThatStopsEvictionsLeavesPodsDownUntilRepair)
{
    const std::string layout = "k.yaml --set topology.workers.c=7 --set kubernetes.pods=9 "
                               "--set kubernetes.node_controller.zones=false "
                               "--set kubernetes.node_controller.toleration=10s ";
    const auto run = "run " + layout + "--fault site-loss:c@10s --duration 4m --objective ";
    EXPECT_EQ(Run(run + "'pods_evicted<=2'").code, 0);
    EXPECT_NE(Run(run + "'pod_downtime_s<=1h'").out.find("FAIL  until repair"), std::string::npos);
}

// The API server on e1 knows only that member, so a third of the requests fail from then on: 17 % of this run's.
TEST_F(LateFault, ThatLastsMeetsNoObjectiveByItsShareOfFailedRequests)
{
    const auto run = Run("run s.yaml --set topology.type=stacked --fault crash:e1@10s "
                         "--duration 20s --objective 'failed_percent<=30'");
    EXPECT_EQ(run.code, MISSED);
    EXPECT_NE(run.out.find("% so far"), std::string::npos) << run.out;
}

TEST_F(LateFault, KeepsItsOwnStartInTheSummary)
{
    auto out = Run("run s.yaml --set topology.type=stacked --duration 20s "
                   "--fault power-off:e1@5s --fault power-off:e2@12s")
                   .out;
    std::ranges::replace(out, '\n', ' ');
    EXPECT_NE(out.find("server e1 was down from 5 s until the end"), std::string::npos) << out;
    EXPECT_NE(out.find("server e2 was down from 12 s until the end"), std::string::npos) << out;
}

// Keepalive gives up after 11, 21, 31, 41 and 51 s, and the load goes on for 34 s after the pause.
TEST_F(LateFault, IsMarkedInTheRangeAndThePlotOfASweep)
{
    const auto sweep =
        Run("sweep s.yaml --fault pause:e2@2s --set client.keepalive_timeout=1s --by bad_s "
            "--vary client.keepalive_time=10s,20s,30s,40s,50s --duration 36s -o s.db");
    ASSERT_EQ(sweep.code, 0) << sweep.err;
    ASSERT_EQ(Run("report s.db --out s.html").code, 0);
    for (const auto& text : {sweep.out, Contents(m_directory / "s.html")})
    {
        EXPECT_NE(text.find("longer ones can give other values"), std::string::npos);
        EXPECT_EQ(text.find("the maximum is at"), std::string::npos);
    }
    EXPECT_NE(
        Run("sweep s.yaml --duration 10s --vary fault=crash:e1@9.2s,crash:e1@9.6s --by failed")
            .out.find("cannot be compared"),
        std::string::npos);
    ASSERT_EQ(Run("plot s.db --y bad_s").code, 0);
    EXPECT_NE(Contents(m_directory / "s.gp").find("the load ended too early in 2 of 5 runs"),
              std::string::npos);
}

} // namespace
} // namespace etcdlab
