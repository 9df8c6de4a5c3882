// SPDX-License-Identifier: GPL-2.0-only
// One cluster has one answer, whatever its names, its first leader, the command and the transport.
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

namespace etcdlab
{
namespace
{

class Invariance : public ProgramFixture
{
  protected:
    void SetUp() override
    {
        std::filesystem::copy(CASES + "invariance", m_directory);
    }

    nlohmann::json Json(const std::string& command) const
    {
        const auto outcome = Run(command + " --json");
        EXPECT_TRUE(outcome.code == 0 || outcome.code == 5) << command << ": " << outcome.err;
        return DecodeJson(outcome.out);
    }

    /// The mean write latency that `run` finds.
    double Latency(const std::string& arguments) const
    {
        const auto run = Json("run " + arguments);
        return run.contains("leaders") ? run["mean_over_leaders"]["write_mean_ms"]
                                       : run["latency_by_phase_ms"]["healthy"]["writes"]["mean"];
    }

    double LatencyInReview(const std::string& file) const
    {
        return Json("review --pairs none " + file)["scores"][0]["values"][0]["mean"];
    }
};

// A write takes the RTT to the leader, and that to the leader's nearest follower. With lon that is (0 + 15 + 72) / 3 + 15 = 44 ms,
// with fra (0 + 15 + 85) / 3 + 15 = 48.3 ms, and with nyc (0 + 72 + 85) / 3 + 72 = 124.3 ms. An fsync and the CPUs add about 2.5 ms.
TEST_F(Invariance, ARunCoversEveryLeaderInAnyOrder)
{
    for (const std::string name : {"cities", "cities-reordered"})
    {
        const auto run = Json("run " + name + ".yaml");
        for (const auto& [leader, ms] : {std::pair{"lon", 44.0}, {"fra", 48.3}, {"nyc", 124.3}})
        {
            EXPECT_NEAR(run["leaders"][leader]["metrics"]["write_mean_ms"]["value"], ms + 2.5, 0.5);
        }
        EXPECT_NEAR(run["mean_over_leaders"]["write_mean_ms"], 72.2 + 2.5, 0.5);
        EXPECT_EQ(run["leader"], "nyc");
        EXPECT_EQ(ReadSummary(m_directory / "results" / name / "leader-lon").facts.leader, "lon");
    }
    EXPECT_EQ(Json("compare cities.yaml cities-reordered.yaml")["verdicts"][0]["metrics"]
                                                               ["write_mean_ms"]["outcome"],
              "same");
    EXPECT_EQ(Json("compare results/cities results/cities-reordered")["seeds"].size(), 5U);
    EXPECT_TRUE(Run("explain cities.yaml")
                    .out.starts_with("Mean write latency is 75 ms: 46 ms if lon leads"));
}

// Only with nyc as the leader does the cut link between the others do no harm.
TEST_F(Invariance, ARunReportsALeaderThatCutsAnApiServerOff)
{
    const auto run = Json("run cities.yaml --fault link-down:fra-lon@10s+30s");
    EXPECT_NE(run["leader"], "nyc");
    EXPECT_GT(run["outcomes"]["longest_outage_ms"], 30'000);
}

TEST_F(Invariance, AReviewFindsNoDifferenceInTheRecoveryOfARenamedCluster)
{
    const auto review = Json("review cities.yaml cities-reordered.yaml --pairs none");
    for (const auto& score : review["scores"])
    {
        EXPECT_EQ(score["values"][0]["best"], score["values"][1]["best"]) << score["name"];
    }
}

TEST_F(Invariance, AStatedOrElectedLeaderHasOneRunThatReplacesTheOthers)
{
    Run("run cities.yaml");
    for (const std::string leader : {"lon", "elected"})
    {
        EXPECT_FALSE(Json("run cities.yaml --set leader=" + leader).contains("leaders"));
        EXPECT_FALSE(std::filesystem::exists(m_directory / "results/cities/leader-fra"));
    }
}

// A node's name can have 253 bytes, and a file's 255.
TEST_F(Invariance, ALeaderWithTheLongestNameHasItsFolder)
{
    const std::string name(253, 'n');
    Write("long.yaml",
          "topology: {type: stacked, members: [" + name + ", b, c]}\n" +
              "default_link: {rtt: 2ms}\nlinks: {b-c: {rtt: 3ms}}\nworkload: {count: 20}");
    ASSERT_EQ(Run("run long.yaml -o r").code, 0);
    EXPECT_EQ(Shell("grep -q '\"leader\": \"" + name + "' r/leader-*/scenario.json"), 0);
}

// e2 and e3 are alike, unless a fault names one of them.
TEST_F(Invariance, SymmetricLeadersAreSimulatedOnceAndWeighted)
{
    Write("far.yaml",
          "topology: {type: stacked}\ndefault_link: {rtt: 60ms}\nlinks: {e2-e3: {rtt: 6ms}}");
    const auto run = Json("run far.yaml");
    EXPECT_EQ(run["leaders"].size(), 2U);
    EXPECT_EQ(run["leaders"]["e2"]["equivalent"], nlohmann::json({"e3"}));
    EXPECT_NEAR(run["mean_over_leaders"]["write_mean_ms"], (100 + 2 * 28) / 3.0 + 2.5, 0.6);
    EXPECT_EQ(Json("run far.yaml --fault crash:e3@2s")["leaders"].size(), 3U);
    EXPECT_EQ(Json("run far.yaml --fault crash:leader@2s")["leaders"].size(), 2U);
}

TEST_F(Invariance, AClusterIsNotBetterThanItself)
{
    EXPECT_EQ(Json("compare a.yaml b.yaml -n 3 --set seed=13")["verdicts"][0]["verdict"],
              "no difference");
    EXPECT_EQ(Json("compare lan --vary fault=crash:leader@5s,none")["verdicts"][0]["metrics"]
                                                                   ["write_mean_ms"]["outcome"],
              "same");
}

// With the seeds 1 to 5, the witness succeeds the lost leader every time in one file, and never in the other.
TEST_F(Invariance, AVerdictThatDependsOnTheSuccessorGetsMoreSeeds)
{
    EXPECT_NE(Run("compare witness.yaml witness-renamed.yaml").out.find("20 seeds"),
              std::string::npos);
    EXPECT_EQ(Json("compare results/witness results/witness-renamed")["verdicts"][0]["verdict"],
              "no difference");
    EXPECT_NE(Run("compare lan --vary member.disk=ssd,hdd").out.find(" 5 seeds"),
              std::string::npos);
}

// The first of two followers times out after 1 + (1 - sqrt(0.1)) = 1.68 s in the 90th percentile, and its election takes two RTTs.
TEST_F(Invariance, AnObjectiveAboutAFailoverHasTheSameVerdictWithEverySeed)
{
    for (const std::string seed : {"1", "1000"})
    {
        const auto command =
            "run cities.yaml --fault crash:leader@2s --set seed=" + seed + " --objective ";
        EXPECT_EQ(Run(command + "'outage_ms<=1.5s'").code, 5);
        EXPECT_EQ(Run(command + "'outage_ms<=4s'").code, 0);
    }
    const auto review = Json("review cities.yaml --pairs none --objective 'outage_ms<=1.5s'");
    EXPECT_EQ(review["layouts"][0]["meets"], false);
    EXPECT_GE(review["scores"][2]["values"][0]["percentile_of"], 30);
}

TEST_F(Invariance, AnObjectiveThatFailsWithOneLeaderFailsWithoutAStatedOne)
{
    Write("r.yaml",
          "{topology: {type: stacked, members: [dub, fra, sto]}, "
          "links: {dub-fra: {rtt: 24ms}, dub-sto: {rtt: 38ms}, fra-sto: {rtt: 21ms}}}");
    const std::string run = "run r.yaml --fault crash:leader@10s --objective 'outage_ms<=1.75s'";
    ASSERT_EQ(Run(run + " --set leader=fra").code, 5);
    EXPECT_EQ(Run(run).code, 5);
}

TEST_F(Invariance, AllCommandsGiveTheSameLatency)
{
    ASSERT_EQ(Run("init zones.csv -o zones.yaml").code, 0);
    const double ms = Latency("zones.yaml");
    EXPECT_EQ(Latency("zones.yaml --rate 30/s"), ms);
    EXPECT_NEAR(LatencyInReview("zones.yaml"), ms, 0.03 * ms);
    EXPECT_NEAR(Json("advise zones.csv")["choices"][0]["mean_ms"], ms, 0.03 * ms);
}

// Requests that arrive together wait for each other's fsyncs.
TEST_F(Invariance, ApiServersDoNotSendInStep)
{
    const double ms = Latency("zones5.yaml --rate 50/s");
    EXPECT_NEAR(Latency("zones5.yaml"), ms, 0.1 * ms);
    EXPECT_LT(Latency("zones5.yaml --rate 50/s --set workload.arrivals=even"), ms);
    EXPECT_GT(
        Latency(
            "zones5.yaml --rate 50/s --set workload.arrivals=even --set workload.staggered=false"),
        1.25 * ms);
}

// A third each takes 2 + 30, 30 + 30 + 30 and 60 + 60 + 30 ms.
TEST_F(Invariance, AProxySpreadsTheLoadInAnyOrderOfItsTargets)
{
    for (const std::string more : {"", " --set 'proxy.targets=[e3, e2, e1]'", " --concurrency 1"})
    {
        EXPECT_NEAR(Latency("lb.yaml" + more), (32 + 90 + 150) / 3.0 + 2.5, 1) << more;
    }
}

// The leader sends each value of 32 KiB to six followers, and headers add 4 %: 1e9 / 8 / 34,100 / 6 = 611 a second.
TEST_F(Invariance, ALeadersInterfaceLimitsALargeCluster)
{
    EXPECT_NEAR(Json("run nic.yaml --set workload.count=600")["throughput_per_s"], 611, 20);
    EXPECT_GT(Json("run nic.yaml --set workload.count=600 --set default_interfaces=false")
                  ["throughput_per_s"],
              1500);
}

// Six windows of several MB exceed the 15 MB of a link's queue. Values of 256 KiB give an eighth of 611 a second.
TEST_F(Invariance, ALeadersOwnInterfaceDropsNothing)
{
    const auto run = Json("run nic.yaml --set workload.count=600 --set workload.value_size=256KiB");
    EXPECT_EQ(run["transport"], "message");
    EXPECT_NEAR(run["throughput_per_s"], 611 / 8.0, 4);
    const auto& line = run["lines"][run["leader"].get<std::string>() + ":out"]["all"];
    EXPECT_GT(line["max_queue_ms"], 15e6 * 8 / 1e9 * 1000);
    EXPECT_EQ(line["dropped"], 0);
}

// 10240 packets at 1 Gbit/s are 102 at 10 Mbit/s. Twice the rate overflows them.
TEST_F(Invariance, ACongestedLinkHasAShortQueueAndGetsPackets)
{
    const auto run = Json("run line.yaml");
    EXPECT_EQ(run["transport"], "tcp");
    EXPECT_EQ(run["lines"]["fra->ams"]["queue"], 102);
    EXPECT_GT(run["lines"]["fra->ams"]["all"]["dropped"], 0);
    EXPECT_EQ(Json("run line.yaml --set background.video.rate=1Mbps")["transport"], "message");
    const auto runs =
        Json("compare line.yaml --vary background.video.rate=1Mbps,20Mbps -n 1")["runs"];
    EXPECT_EQ(runs[0]["transport"], "tcp") << "one comparison has one transport";
}

// The writes need 82 % of a link, so the backlog of a pause drains in the end.
TEST_F(Invariance, AnOverflowingLinkBetweenTwoNodesGetsPacketsToo)
{
    Write("busy.yaml",
          "{default_link: {rtt: 2ms, rate: 10Mbps}, default_interfaces: false, leader: e2, "
          "workload: {rate: 50/s, arrivals: even, duration: 25s, value_size: 20KiB}}");
    const auto run = Json(
        "run busy.yaml --fault move-leader:e1@2s --fault pause:e2@15s+5s --fault pause:e3@15s+5s");
    EXPECT_EQ(run["transport"], "tcp");
    EXPECT_EQ(run["clients"].value("lasting_share", 0.0), 0);
}

TEST_F(Invariance, ACapacityUsesTheStatedTransport)
{
    EXPECT_EQ(Json("capacity bbr.yaml --p99 1ms")["transport"], "tcp-bbr");
}

TEST_F(Invariance, ComparedClientsHaveTheOutagesOfARun)
{
    const auto ways = Json("compare three-regions --clients")["three-regions"];
    const auto run = Json("run three-regions --fault pause:leader@10s+60s");
    EXPECT_NEAR(ways[0]["leader_paused"]["bad_s"], run["clients"]["bad_s"], 2);
}

TEST_F(Invariance, ASweepHasRealCpusAndStatesItsAssumptions)
{
    const auto sweep =
        Run("sweep three-zones --vary member.cpu.cores=1,16 --rate 20000/s --duration 0.5s");
    EXPECT_TRUE(sweep.out.starts_with("With member.cpu.cores=16, ")) << sweep.out;
    EXPECT_NE(sweep.out.find("Assumed: at the first point, 20,000 requests/s (Poisson)"),
              std::string::npos)
        << sweep.out;
}

TEST(RealisticDefaults, ApplyWhateverReleaseAScenarioNames)
{
    const auto scenario = ReadScenarioText(
        R"({"defaults": "0.1.0", "topology": {"api_servers": 2}, "default_link": {"rtt": "1ms"}})",
        "old");
    EXPECT_EQ(scenario.member.version, "3.4") << "that describes the user's cluster";
    EXPECT_EQ(scenario.client.tls, true);
    EXPECT_EQ(scenario.workload.rate, 15);
    EXPECT_EQ(scenario.AllLines().size(), 5U);
    EXPECT_EQ(scenario.FirstTransport(), "message");
}

TEST(RealisticDefaults, SizeAnApiServerForItsWorkers)
{
    for (const auto& [workers, cores] : {std::pair{"10", 2U}, {"11", 4U}, {"5000", 32U}})
    {
        const auto scenario = ReadScenarioFile("lan", {std::string("kubernetes.nodes=") + workers});
        EXPECT_EQ(scenario.kubernetes.value_or(kube::KubernetesConfig()).apiServer.cores, cores);
    }
}

} // namespace
} // namespace etcdlab
