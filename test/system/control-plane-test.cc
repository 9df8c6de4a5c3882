// SPDX-License-Identifier: GPL-2.0-only
// The control planes of the distributions under faults, and while their nodes are replaced.
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace etcdlab
{
namespace
{

class ControlPlanes : public ProgramFixture
{
  protected:
    using Json = nlohmann::json;

    ControlPlanes()
    {
        std::filesystem::copy(CASES + "kubernetes", m_directory);
    }

    Json Printed(const std::string& command) const
    {
        const auto outcome = Run(command + " --json");
        EXPECT_EQ(outcome.code, 0) << outcome.err;
        return Json::parse(outcome.out);
    }

    Json StateAfter(const std::string& arguments) const
    {
        return Printed("run " + arguments).at("kubernetes").at("availability");
    }

    /// From the start of the load.
    static double Seconds(const Json& summary, const Json& timeMs)
    {
        return (timeMs.get<double>() - summary.at("load_start_ms").get<double>()) / 1000;
    }

    static double ScoreOf(const Json& review, const std::string& name)
    {
        const auto& scores = review.at("scores");
        return std::ranges::find_if(scores,
                                    [&name](const Json& each) { return each.at("name") == name; })
            ->at("values")
            .at(0)
            .at("value");
    }
};

TEST_F(ControlPlanes, HaveControllersAgainAfterAnOldSnapshotIsRestored)
{
    auto plain = Contents(m_directory / "restore-old-snapshot.yaml");
    const std::string bump = ", bump_revision: 1000000000";
    Write("plain.yaml", plain.erase(plain.find(bump), bump.size()));
    for (const std::string file : {"restore-old-snapshot.yaml", "plain.yaml"})
    {
        const auto run = Printed("run --duration 1m " + file);
        // 30 s without a quorum, gRPC's back-off of up to 30 s, and a lease of 15 s that is polled every 4 s.
        const double idle = run["kubernetes"]["availability"]["controllers_idle_s"];
        EXPECT_GT(idle, 30);
        EXPECT_LT(idle, 80);
        // In the 290 s after the snapshot, two components alone renew their leases every 2 s.
        EXPECT_GT(run["outcomes"]["writes_lost"], 290);
        EXPECT_EQ(run["warnings"].dump().find("no-revision-bump") != std::string::npos,
                  file == "plain.yaml");
    }
}

TEST_F(ControlPlanes, OfK3sCrashAsAWhole)
{
    const auto run = Printed("run k3s-crash.yaml --duration 1m");
    EXPECT_EQ(run["timelines"]["api_servers"]["cp1"][0]["reason"], "not-running");
    EXPECT_EQ(run["kubernetes"]["availability"]["nodes_not_ready"], 0);
    EXPECT_EQ(run["kubernetes"]["availability"]["pods_evicted"], 0);
}

TEST_F(ControlPlanes, OfK3sExitWithTheirMemberIfTheyLoseALease)
{
    const auto run =
        Printed("run regions.yaml --set distribution=k3s --fault stuck-disk:cp1@10s+20s");
    const auto& exits = run["kubernetes"]["availability"]["liveness_restarts"];
    ASSERT_EQ(exits.size(), 1U);
    // The next renewal begins within 2 s, and is given up after 10 s. systemd waits for 5 s.
    EXPECT_NEAR(exits[0]["start_s"].get<double>(), 10 + 1 + 10, 1.01);
    EXPECT_NEAR(exits[0]["end_s"].get<double>() - exits[0]["start_s"].get<double>(), 5, 1e-6);
    EXPECT_EQ(run["timelines"]["api_servers_lost"], 1);
    EXPECT_FALSE(run["timelines"]["api_servers"]["cp1"].back().contains("down_at_end"));
}

TEST_F(ControlPlanes, OfOpenShiftStayReadyWhileAFollowerHangs)
{
    const std::string run = "regions.yaml --set distribution=openshift --set "
                            "kubernetes.leader_election.holder=cp2 --fault pause:cp3@10s+60s";
    EXPECT_EQ(StateAfter(run)["marked_down"], Json::array());
    EXPECT_NE(StateAfter(run + " --set kubernetes.load_balancer.checks_etcd=true --set "
                               "kubernetes.load_balancer.fall=1")["marked_down"],
              Json::array());
}

TEST_F(ControlPlanes, OfOpenShiftKeepTheirControllersWhileAnApiServerRestarts)
{
    EXPECT_EQ(StateAfter("os-restart.yaml --duration 1m")["controllers_idle_s"], 0);
    EXPECT_GT(
        StateAfter(
            "os-restart.yaml --duration 1m --set kubernetes.load_balancer.for_components=false")
            ["controllers_idle_s"],
        12);
}

TEST_F(ControlPlanes, OfOpenShiftServeRequestsDuringTheirShutdownDelay)
{
    const auto run =
        Printed("run regions.yaml --set distribution=openshift --fault reboot:cp2@10s+90s");
    EXPECT_EQ(run["clients"]["bad_s"], 0);
}

TEST_F(ControlPlanes, ThatAreHostedEvictNothingIfAllWorkersAreCutOff)
{
    const auto state = StateAfter("hosted.yaml --set leader=e1 --set kubernetes.hosted=true");
    EXPECT_EQ(state["nodes_not_ready"], 5);
    EXPECT_EQ(state["pods_evicted"], 0);
}

TEST_F(ControlPlanes, HaveOneZoneUnlessTheirNodesAreLabelled)
{
    // 13 of 19 nodes are lost, which stops evictions after the first node. Each has two pods.
    const std::string run = "uneven.yaml --duration 1m --fault site-loss:fra@10s";
    EXPECT_EQ(StateAfter(run)["pods_evicted"], 2);
    EXPECT_EQ(StateAfter(run + " --set kubernetes.node_controller.zones=true")["pods_evicted"], 24);
}

TEST_F(ControlPlanes, CountOverlappingGapsOfTheControllersOnce)
{
    const auto state =
        StateAfter("ext5.yaml --set leader=e1 --set seed=4 --fault pause:e3@10s --duration 2m");
    EXPECT_GT(state["controllers_idle_s"], 0);
    EXPECT_LE(state["controllers_idle_s"], state["disrupted"]["total_s"]);
}

TEST_F(ControlPlanes, LoseAnApiServerUntilItsKubeletRestartsIt)
{
    const auto run =
        Printed("run zones.yaml --set leader=cp1 --fault slow-disk:cp2@10s+200s,latency=800ms");
    const auto& exit = run["kubernetes"]["availability"]["liveness_restarts"].at(0);
    const auto& timeline = run["timelines"]["api_servers"]["cp2"];
    const auto coversWait = [&](const Json& period) {
        return !period.contains("share") &&
               Seconds(run, period["start_ms"]) < exit["start_s"].get<double>() + 1e-3 &&
               Seconds(run, period["end_ms"]) > exit["end_s"].get<double>() - 1e-3;
    };
    EXPECT_TRUE(std::ranges::any_of(timeline, coversWait)) << timeline;
}

TEST_F(ControlPlanes, WaitForTheBackOffOfTheirKubeletAfterARepair)
{
    const auto run = Printed("run regions.yaml --fault crash:cp2@10s+400s");
    const auto& exits = run["kubernetes"]["availability"]["liveness_restarts"];
    const std::vector<double> waits = {10, 10, 20, 40, 80, 160};
    ASSERT_EQ(exits.size(), waits.size());
    for (std::size_t i = 0; i < waits.size(); ++i)
    {
        const double start = exits[i]["start_s"];
        EXPECT_NEAR(exits[i]["end_s"].get<double>() - start, waits[i], 1e-6);
        if (i > 0) // Each process tries to connect for 20 s.
        {
            EXPECT_NEAR(start - exits[i - 1]["end_s"].get<double>(), 20, 1e-6);
        }
    }
    EXPECT_NEAR(410 + run["timelines"]["recovery_ms"].get<double>() / 1000,
                exits.back()["end_s"].get<double>(),
                1);
}

TEST_F(ControlPlanes, StayCutOffWhileTheirApiServerCannotStart)
{
    for (const std::string distribution : {"kubeadm", "k3s"})
    {
        const auto run = Printed("run regions.yaml --fault partition:fra@10s --set "
                                 "kubernetes.pods=0 --set distribution=" +
                                 distribution);
        const auto& last = run["timelines"]["api_servers"]["cp1"].back();
        EXPECT_TRUE(last.contains("down_at_end"));
        EXPECT_NE(last["reason"], "not-running") << "Its node runs, so it counts in cut_off_ms.";
    }
}

TEST_F(ControlPlanes, MoveToNewNodesWithoutAnOutage)
{
    for (const std::string load : {"", " --set workload=null --set kubernetes={}"})
    {
        const auto run = Printed("run migrate.yaml --set member.database_size=10MB" + load);
        const auto& timelines = run["timelines"];
        EXPECT_EQ(timelines["api_servers_lost"], 0);
        EXPECT_EQ(run["warnings"].dump().find("lost-endpoints"), std::string::npos);
        EXPECT_LT(run["clients"]["bad_s"], 1)
            << "Only the transfer of leadership may drop a write.";
        for (const std::string number : {"1", "2", "3"})
        {
            EXPECT_TRUE(timelines["api_servers"]["a" + number].back().value("absent", false));
            EXPECT_TRUE(timelines["api_servers"]["b" + number].front().value("absent", false));
            EXPECT_FALSE(timelines["api_servers"]["b" + number].back().contains("down_at_end"));
        }
    }
}

TEST_F(ControlPlanes, KeepAnApiServerIfTheRemovalOfItsMemberIsRefused)
{
    const auto run = Printed("run migrate.yaml --duration 20s --set faults=[] --fault "
                             "crash:a2@1s+30s --fault remove-member:a3@10s");
    EXPECT_EQ(run["outcomes"]["member_changes"][0]["result"], "etcdserver: unhealthy cluster");
    EXPECT_FALSE(run["timelines"]["api_servers"]["a3"].back().contains("down_at_end"));
}

TEST_F(ControlPlanes, AreRebootedStepByStep)
{
    Write("steps.yaml",
          "extends: zones.yaml\n"
          "leader: cp1\n"
          "faults:\n"
          "  - {at: 20s, type: reboot, target: cp1, for: 90s}\n"
          "  - {since: previous, type: reboot, target: cp2, for: 90s}\n"
          "  - {since: previous, at: 1m, type: reboot, target: cp3, for: 90s}\n");
    const auto run = Printed("run steps.yaml");
    EXPECT_EQ(run["timelines"]["no_quorum_ms"], 0);
    const auto& faults = run["faults"];
    ASSERT_EQ(faults.size(), 3U);
    for (const auto& [step, node, delay] : {std::tuple{1, "cp1", 0}, {2, "cp2", 60}})
    {
        const auto& timeline = run["timelines"]["api_servers"][node];
        const double start = Seconds(run, faults[step]["start_ms"]) - delay;
        const double repair = Seconds(run, faults[step - 1]["end_ms"]);
        // The cluster must be healthy for 5 s. Before that, the load balancer needs two checks of 2 s.
        EXPECT_GT(start, repair + 5 + 2);
        EXPECT_LT(start, repair + 20);
        EXPECT_FALSE(timeline.back().contains("down_at_end"));
    }
}

TEST_F(ControlPlanes, GoOnWithAStepIfTheClusterNeverRecovers)
{
    const auto run = Printed("run migrate.yaml --rate 1/s --duration 5s --set faults=[] --fault "
                             "partition:a3@1s --fault remove-member:a3@0s,since=previous");
    EXPECT_NEAR(Seconds(run, run["faults"].at(1)["start_ms"]), 1 + 600, 1e-3);
}

TEST_F(ControlPlanes, AreDownInAReviewWhileAllTheirApiServersAre)
{
    const auto review =
        Printed("review api-one-site.yaml --pairs none --failure-rate site-loss=0.3,4h");
    EXPECT_EQ(review["layouts"][0]["name"], "api-one-site");
    // az1 is down for 0.3 x 4 h. etcd loses only some seconds to failovers, and to two sites at once.
    EXPECT_NEAR(ScoreOf(review, "downtime_min"), 72, 0.1);
    EXPECT_LT(ScoreOf(review, "etcd_downtime_min"), 0.1);
}

TEST_F(ControlPlanes, MustDeclareWhatAnObjectiveIsAbout)
{
    for (const std::string command : {"review", "run"})
    {
        const auto outcome =
            Run(command + " zones-noregion.yaml --objective 'survive region-loss'");
        EXPECT_EQ(outcome.code, 2);
        EXPECT_PRED_FORMAT2(testing::IsSubstring, "no region is declared", outcome.err);
    }
}

TEST_F(ControlPlanes, ShowInAReviewWhichFailuresEvictPods)
{
    const auto review =
        Printed("review regions.yaml --pairs none --set links=null --set kubernetes.pods=12");
    for (const auto& failure : review["failures"])
    {
        if (failure["name"] == "site-loss" || failure["name"] == "node-loss")
        {
            // A site has four of the twelve workers, each with one pod.
            EXPECT_EQ(failure["cells"][0]["pods_evicted"], failure["name"] == "site-loss" ? 4 : 0);
        }
    }
}

} // namespace
} // namespace etcdlab
