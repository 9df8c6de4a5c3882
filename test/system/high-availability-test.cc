// SPDX-License-Identifier: GPL-2.0-only
// Control planes of several nodes under faults, and workers in sites.
#include "analysis/report/run/findings.h"
#include "analysis/study/compare/comparison.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

FinishedRun
RunControlPlaneCase(const std::string& name, const std::vector<std::string>& settings = {})
{
    return RunChecked(ReadScenarioFile(
        std::string(ETCDLAB_SOURCE_DIR) + "/test/system/cases/" + name + ".json", settings));
}

/// Three control-plane nodes in the sites a, b and c.
FinishedRun
RunThreeSites(const std::string& faults, std::vector<std::string> settings = {})
{
    settings.push_back("faults=[" + faults + "]");
    return RunChecked(ReadScenarioText(R"({"transport": "message", "default_link": {"rtt": "10ms"},
        "topology": {"type": "stacked", "members": 3, "sites": {"a": ["e1"], "b": ["e2"], "c": ["e3"]}},
        "kubernetes": {"settle": "15s", "duration": "40s"}})",
                                       "three-sites",
                                       settings));
}

/// One control-plane node and three workers in dc, and three workers in edge, with two pods each.
FinishedRun
RunEdge(const std::string& faults, std::vector<std::string> settings = {})
{
    settings.push_back("faults=[" + faults + "]");
    return RunChecked(ReadScenarioText(R"({"transport": "message", "default_link": {"rtt": "1ms"},
        "topology": {"type": "stacked", "members": 1, "sites": {"dc": ["e1"]}, "workers": {"dc": 3, "edge": 3}},
        "links": {"dc-edge": {"rtt": "100ms"}},
        "kubernetes": {"pods": 12, "duration": "200s", "node_controller": {"toleration": "30s"}}})",
                                       "edge",
                                       settings));
}

Availability
AvailabilityIn(const FinishedRun& run)
{
    return run.summary.kubernetes.value_or(KubernetesSummary())
        .availability.value_or(Availability());
}

std::vector<kube::LostLock>
GapsIn(const FinishedRun& run)
{
    return run.summary.kubernetes.value_or(KubernetesSummary()).lostLocks;
}

/// The last renewal was up to a retry period before the fault. A standby sees it within 2.2 periods,
/// waits for the lease duration, and polls again within 2.2 periods.
void
ExpectTakeover(const kube::LostLock& gap, double leaseSeconds = 15, double retrySeconds = 2)
{
    EXPECT_TRUE(gap.regained);
    EXPECT_NE(gap.successor, gap.node);
    EXPECT_GE(ToSeconds(gap.end - gap.start), leaseSeconds - retrySeconds);
    EXPECT_LE(ToSeconds(gap.end - gap.start), leaseSeconds + 4.4 * retrySeconds);
}

bool
HasFinding(const Summary& run, report::FindingKind kind)
{
    return std::ranges::count(report::FindingsOf(run), kind, &report::RunFinding::kind) > 0;
}

TEST(Standbys, TakeOverFromANodeThatLostPower)
{
    const auto run = RunControlPlaneCase("node-powered-off");
    ASSERT_EQ(GapsIn(run).size(), 2U);
    for (const auto& gap : GapsIn(run))
    {
        EXPECT_EQ(gap.start, 10s);
        EXPECT_EQ(gap.node, "e1");
        ExpectTakeover(gap);
    }
    EXPECT_EQ(AvailabilityIn(run).NodesNotReady(), 0U);
    EXPECT_TRUE(HasFinding(run.summary, report::FindingKind::DISRUPTION));
}

TEST(Standbys, TakeOverInARollingRestartOfEtcd)
{
    const auto gaps = GapsIn(RunControlPlaneCase("rolling-restart"));
    EXPECT_GE(gaps.size(), 4U); // Each component has moved to a node that is restarted later.
    for (const auto& gap : gaps)
    {
        EXPECT_TRUE(gap.renewalFailed);
        ExpectTakeover(gap);
    }
}

// A real kube-scheduler 1.34.3 took over after 16.6 and 17.9 s.
TEST(Standbys, AnyOfThreeSymmetricSitesCostsTheSame)
{
    constexpr int SEEDS = 4;
    for (const std::string site : {"a", "b", "c"})
    {
        Duration idle{0};
        for (int seed = 1; seed <= SEEDS; ++seed)
        {
            const auto seen = AvailabilityIn(
                RunThreeSites(R"({"at": "3s", "type": "site-loss", "target": ")" + site + "\"}",
                              {"seed=" + std::to_string(seed), "kubernetes.duration=30s"}));
            idle += seen.controllersIdle + seen.schedulerIdle;
        }
        EXPECT_NEAR(ToSeconds(idle) / (2 * SEEDS), 17.25, 1.5) << site;
    }
}

TEST(Standbys, TheLossOfAStandbyCostsNoLease)
{
    const auto run = RunThreeSites(R"({"at": "3s", "type": "power-off", "target": "e1"})",
                                   {"kubernetes.leader_election.holder=e2", "leader=e3"});
    EXPECT_TRUE(GapsIn(run).empty());
    const auto seen = AvailabilityIn(run);
    EXPECT_TRUE(seen.api.value_or(ApiOutages()).unavailable.empty());
    // The first of three checks begins within 2 s. Each takes 2 s, with 2 s between them.
    ASSERT_EQ(seen.history.markedDown.size(), 1U);
    EXPECT_NEAR(ToSeconds(seen.history.markedDown[0].start), 3 + 11, 1);
    ASSERT_EQ(seen.disruptions.size(), 1U);
    EXPECT_NEAR(ToSeconds(seen.disruptions[0].end), ToSeconds(seen.history.markedDown[0].start), 1);
}

TEST(Standbys, UseTheTimersOfThePreset)
{
    const auto gaps = GapsIn(
        RunThreeSites(R"({"at": "3s", "type": "power-off", "target": "e1"})",
                      {"kubernetes.leader_election.preset=openshift", "kubernetes.duration=260s"}));
    ASSERT_EQ(gaps.size(), 2U);
    for (const auto& gap : gaps)
    {
        gap.component == kube::KUBE_SCHEDULER ? ExpectTakeover(gap, 137, 26)
                                              : ExpectTakeover(gap, 15, 3);
    }
}

TEST(Standbys, LongerTimersKeepTheLeasesOnASlowDisk)
{
    const std::string stall =
        R"(faults=[{"at": "5s", "type": "stuck-disk", "target": "e1", "for": "20s"}])";
    EXPECT_EQ(GapsIn(RunControlPlaneCase("slow-single-node", {stall})).size(), 2U);
    EXPECT_TRUE(GapsIn(RunControlPlaneCase("slow-single-node",
                                           {stall,
                                            "kubernetes.leader_election.lease_duration=60s",
                                            "kubernetes.leader_election.renew_deadline=40s",
                                            "kubernetes.leader_election.retry_period=5s"}))
                    .empty());
}

TEST(Standbys, TimersThatKubernetesRefusesAreRefused)
{
    for (const std::string setting : {"lease_duration=10s", "retry_period=9s", "holder=e4"})
    {
        EXPECT_THROW(RunThreeSites("", {"kubernetes.leader_election." + setting}), InputError);
    }
}

TEST(NodeFaults, ARebootTransfersEtcdsLeadershipAndTheNodeReturns)
{
    const auto run =
        RunThreeSites(R"({"at": "3s", "type": "reboot", "target": "leader", "for": "15s"})");
    const auto seen = AvailabilityIn(run);
    EXPECT_LT(run.summary.facts.outcomes.value_or(Outcomes()).leaderless, 200ms);
    ASSERT_EQ(seen.history.markedDown.size(), 1U);
    EXPECT_NEAR(ToSeconds(seen.history.markedDown[0].start),
                3 + 11.5,
                1.6); // /readyz fails after 2 to 3 s, and three checks follow
    EXPECT_GT(seen.history.markedDown[0].end, 18s);
    ASSERT_EQ(GapsIn(run).size(), 2U);
}

TEST(NodeFaults, TheVirtualIpMovesAfterItsTakeoverTime)
{
    const auto seen =
        AvailabilityIn(RunThreeSites(R"({"at": "3s", "type": "power-off", "target": "e1"})",
                                     {"kubernetes.load_balancer.type=virtual-ip", "leader=e3"}));
    const auto outages = seen.api.value_or(ApiOutages()).unavailable;
    ASSERT_EQ(outages.size(), 1U);
    EXPECT_NEAR(ToSeconds(outages[0].Length()), 3.6, 0.4);
}

TEST(NodeFaults, KubeletsStayWithAnApiServerWhoseMemberCrashedUnlessTheBalancerClosesThem)
{
    const std::string crash = R"({"at": "3s", "type": "crash", "target": "e1"})";
    std::vector<std::string> settings = {
        "kubernetes.nodes=9", "kubernetes.duration=130s", "kubernetes.leader_election.holder=e2"};
    const auto seen = AvailabilityIn(RunThreeSites(crash, settings));
    EXPECT_EQ(seen.NodesNotReady(), 3U);
    // The eighth probe begins 70 to 80 s after the crash, and takes 2 s.
    ASSERT_FALSE(seen.history.livenessRestarts.empty());
    EXPECT_NEAR(ToSeconds(seen.history.livenessRestarts[0].start), 3 + 77, 5);
    for (const auto& outage : seen.history.notReady)
    {
        EXPECT_GT(outage.end, seen.history.livenessRestarts[0].start);
    }
    settings.emplace_back("kubernetes.load_balancer.close_connections=true");
    EXPECT_EQ(AvailabilityIn(RunThreeSites(crash, settings)).NodesNotReady(), 0U);
}

// Real etcd 3.4.16 completed no write for 12.7 s when the second member started 10 s late.
TEST(NodeFaults, WritesStopUntilTheSecondVoterRuns)
{
    const auto outcomes =
        RunControlPlaneCase("grow-from-one").summary.facts.outcomes.value_or(Outcomes());
    ASSERT_EQ(outcomes.writes.windows.size(), 1U); // The third one is not needed for a quorum.
    EXPECT_GT(outcomes.writes.Longest(), 10s);
    EXPECT_LT(outcomes.writes.Longest(), 13s);
}

TEST(EtcdLeases, ExpireWhenTheirClientIsCutOff)
{
    EXPECT_TRUE(RunControlPlaneCase("leases").summary.facts.expiredLeases.empty());
    const auto run = RunControlPlaneCase(
        "leases",
        {R"(faults=[{"at": "10s", "type": "partition", "groups": [["api"]], "for": "40s"}])"});
    ASSERT_EQ(run.summary.facts.expiredLeases.size(), 6U);
    for (const auto& lease : run.summary.facts.expiredLeases)
    {
        // They last 10 s, were renewed up to 3.8 s before, and are checked every 0.5 s.
        EXPECT_NEAR(ToSeconds(lease.time - run.summary.facts.faults.at(0).record.start), 8.4, 2.2);
    }
}

TEST(Workers, RenewTheirLeasesOverTheLinksOfTheirSite)
{
    const auto run = RunEdge("", {"kubernetes.duration=20s"});
    std::map<std::string_view, Duration> latency;
    for (const auto& request : run.result.kubernetes.value_or(KubernetesResult()).api)
    {
        if (request.nameSpace == "kube-node-lease")
        {
            latency[request.component] = request.end - request.start;
        }
    }
    // Beyond the RTT, a renewal takes 4 ms of CPU time and one fsync.
    EXPECT_NEAR(Milliseconds(latency.at("kubelet/worker1")), 1 + 7, 4);
    EXPECT_NEAR(Milliseconds(latency.at("kubelet/worker4")), 100 + 7, 4);
}

TEST(Workers, OfASiteThatIsCutOffAreReplacedAndReturn)
{
    const auto run =
        RunEdge(R"({"at": "10s", "type": "partition", "groups": [["edge"]], "for": "130s"})",
                {"kubernetes.duration=240s"});
    const auto history = AvailabilityIn(run).history;
    ASSERT_EQ(history.notReady.size(), 3U);
    for (const auto& outage : history.notReady)
    {
        EXPECT_EQ(outage.site, "edge");
        // The last renewal was up to 10 s earlier, the grace period is 50 s, and checks come every 5 s.
        EXPECT_NEAR(ToSeconds(outage.start), 10 + 47.5, 7.7);
        EXPECT_GT(outage.end, 140s);
    }
    // A node is tainted every 10 s, from the check in which the first one became NotReady.
    ASSERT_EQ(history.evictions.size(), 6U);
    for (std::size_t i = 0; i < history.evictions.size(); ++i)
    {
        const auto& eviction = history.evictions[i];
        const auto due = history.notReady[0].start + 30s + static_cast<int>(i / 2) * 10s;
        EXPECT_NEAR(ToSeconds(eviction.time), ToSeconds(due), 0.7);
        EXPECT_NEAR(ToSeconds(eviction.replaced.value_or(0s) - eviction.time), 2, 0.7);
        EXPECT_LE(eviction.newNode, "worker3");
    }
    const std::map<std::string, std::uint64_t> pods = {{"running", 12}};
    EXPECT_EQ(run.summary.kubernetes.value_or(KubernetesSummary()).pods, pods);
}

TEST(Workers, ThatReturnInTimeKeepTheirPods)
{
    const auto run =
        RunEdge(R"({"at": "10s", "type": "partition", "groups": [["edge"]], "for": "70s"})",
                {"kubernetes.node_controller.toleration=300s"});
    EXPECT_EQ(AvailabilityIn(run).NodesNotReady(), 3U);
    EXPECT_TRUE(AvailabilityIn(run).history.evictions.empty());
    const std::map<std::string, std::uint64_t> pods = {{"running", 12}};
    EXPECT_EQ(run.summary.kubernetes.value_or(KubernetesSummary()).pods, pods);
}

// 7 of 11 nodes, with that of the control plane, are more than 55 %.
TEST(Workers, AreNotEvictedIfMostOfASmallZoneIsDown)
{
    const std::string loss = R"({"at": "10s", "type": "site-loss", "target": "edge"})";
    std::vector<std::string> settings = {"topology.workers.edge=7",
                                         "kubernetes.pods=10",
                                         "kubernetes.node_controller.zones=true",
                                         "kubernetes.node_controller.toleration=60s"};
    EXPECT_EQ(AvailabilityIn(RunEdge(loss, settings)).history.evictions.size(), 7U);
    settings.emplace_back("kubernetes.node_controller.zones=false");
    const auto history = AvailabilityIn(RunEdge(loss, settings)).history;
    EXPECT_LE(history.evictions.size(), 1U); // One may be tainted before the others are NotReady.
    EXPECT_EQ(history.throttledZones.size(), 1U);
}

// Evictions resume when the whole zone is NotReady, which takes the control-plane node's grace period.
TEST(Workers, WaitForTheControlPlaneNodeOfTheirZoneToBecomeNotReady)
{
    const auto run = RunThreeSites(R"({"at": "5s", "type": "power-off", "target": "b-workers"},
                                      {"at": "100s", "type": "power-off", "target": "e2"})",
                                   {"topology.workers.a=3",
                                    "topology.workers.b=3",
                                    "kubernetes.pods=6",
                                    "kubernetes.leader_election.holder=e1",
                                    "leader=e1",
                                    "kubernetes.duration=190s",
                                    "kubernetes.load_balancer.close_connections=true",
                                    "kubernetes.node_controller.zones=true",
                                    "kubernetes.node_controller.toleration=0s"});
    const auto evictions = AvailabilityIn(run).history.evictions;
    ASSERT_EQ(evictions.size(), 3U);
    EXPECT_GT(evictions.back().time, 100s + 45s);
}

TEST(Headlines, NameAFullDatabaseThatTheProbeCannotSee)
{
    const auto run =
        RunThreeSites(R"({"at": "3s", "type": "power-off", "target": "e3", "for": "10s"})",
                      {"member.quota_backend_bytes=300kB",
                       "kubernetes.duration=10m",
                       "kubernetes.api_server.compaction_interval=0s"});
    EXPECT_TRUE(HasFinding(run.summary, report::FindingKind::NO_SPACE));
}

TEST(Headlines, OfAComparisonAreAboutTheApiRatherThanEtcd)
{
    std::vector<study::Side> sides;
    for (const std::string type : {"health-checks", "virtual-ip"})
    {
        auto& side = sides.emplace_back();
        for (const std::string seed : {"1", "2", "3"})
        {
            side.seeds.push_back(
                RunThreeSites(R"({"at": "3s", "type": "power-off", "target": "e1"})",
                              {"kubernetes.load_balancer.type=" + type,
                               "leader=e3",
                               "kubernetes.components=false",
                               "seed=" + seed})
                    .summary);
        }
    }
    const auto all = study::ContendersOf(sides);
    const auto verdict = study::VerdictOf(all[0].runs, all[1].runs);
    ASSERT_NE(verdict.First(study::Contrast::BETTER), nullptr);
    EXPECT_EQ(verdict.First(study::Contrast::BETTER)->metric->name, "bad_s");
}

TEST(Workers, SeparateEventsDoNotReachEtcd)
{
    const auto events = [](const std::string& separate) {
        const auto run = RunEdge(
            R"({"at": "1s", "type": "site-loss", "target": "edge"})",
            {"kubernetes.duration=70s", "kubernetes.api_server.separate_events=" + separate});
        return std::ranges::count_if(
            run.result.kubernetes.value_or(KubernetesResult()).etcd, [](const auto& request) {
                return request.resource == "events" && request.rpc == "Txn";
            });
    };
    EXPECT_EQ(events("false"), 3 + 6); // NodeNotReady, for each node and pod
    EXPECT_EQ(events("true"), 0);
}

TEST(Workers, FiveThousandIdleOnesCostNoLease)
{
    const auto run = RunControlPlaneCase("idle-5000-nodes");
    EXPECT_TRUE(GapsIn(run).empty());
    EXPECT_EQ(AvailabilityIn(run).NodesNotReady(), 0U);
}

TEST(Versions, Kubernetes137ComesWithEtcd37AndPollsNoDatabaseSize)
{
    const auto scenario = ReadScenarioText(
        R"({"transport": "message", "default_link": {"rtt": "1ms"}, "kubernetes": {"version": "1.37"}})",
        "today");
    EXPECT_EQ(scenario.member.version, "3.7.0");
    const auto run = RunChecked(scenario);
    EXPECT_FALSE(run.summary.latency.contains("Status"));
    EXPECT_TRUE(run.summary.latency.contains("Txn-update"));
}

} // namespace
} // namespace etcdlab
