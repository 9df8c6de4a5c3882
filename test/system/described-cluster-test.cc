// SPDX-License-Identifier: GPL-2.0-only
// The scenario is the cluster that an input describes. test/properties/readers.py varies such inputs.
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace etcdlab
{
namespace
{

using namespace std::chrono_literals;

class DescribedCluster : public ProgramFixture
{
  protected:
    DescribedCluster()
    {
        std::filesystem::copy(CASES + "described", m_directory);
    }

    void ExpectToSay(const std::string& command, const std::string& words, int code = 0) const
    {
        const auto outcome = Run(command);
        EXPECT_EQ(outcome.code, code) << command << "\n" << outcome.err;
        EXPECT_NE((outcome.out + outcome.err).find(words), std::string::npos)
            << outcome.out << outcome.err;
    }

    Scenario Made(const std::string& command) const
    {
        std::filesystem::remove(m_directory / "made.json");
        ExpectToSay(command + " --out made.json", "");
        return ReadScenarioFile(m_directory / "made.json");
    }

    nlohmann::json Availability(const std::string& arguments) const
    {
        return nlohmann::json::parse(
            Run("run --json " + arguments).out)["kubernetes"]["availability"];
    }

    LinkTrace TraceOf(const std::string& text, const std::string& columns = "null") const
    {
        return ReadScenarioFile("lan",
                                {"links.e1-e2.trace=" + Write("t.csv", text).string(),
                                 "links.e1-e2.trace_columns=" + columns})
            .links.at({"e1", "e2"})
            .trace;
    }
};

TEST_F(DescribedCluster, HasItsDistribution)
{
    for (const auto& [file, heartbeat] :
         {std::pair{"k3s-config.yaml", 500ms}, {"k3s-heartbeat-only.yaml", 200ms}})
    {
        const auto k3s = Made(std::string("import ") + file);
        EXPECT_EQ(k3s.member.heartbeatInterval, heartbeat);
        EXPECT_EQ(k3s.member.electionTimeout, 5s);
        EXPECT_EQ(k3s.ClientNodes(), k3s.topology.members);
    }
    // An election begins after 5 to 10 s.
    EXPECT_NEAR(
        Availability("made.json --fault power-off:leader@10s")["api"]["unavailable"]["longest_s"]
            .get<double>(),
        7.5,
        3);
    const auto kubeadm = Made("import kubeadm-v1beta4.yaml");
    EXPECT_EQ(kubeadm.member.version, "3.7.0");
    EXPECT_EQ(kubeadm.Endpoints(), "local");
    const auto external = Made("import kubeadm-external.yaml");
    EXPECT_EQ(external.topology.members.size(), 5U);
    EXPECT_EQ(external.Endpoints(), "all");

    Write("capi.yaml",
          "kubeadmConfigSpec: {clusterConfiguration: {etcd: {local: {extraArgs: {election-timeout: "
          "'2500'}}}}}\n");
    EXPECT_EQ(Made("import capi.yaml").distribution, "kubeadm");

    Write("rke2.yaml",
          "cni: cilium\nkube-controller-manager-arg: [node-monitor-grace-period=20s, "
          "kube-api-qps=99]\n");
    const auto rke2 = Made("import rke2.yaml");
    EXPECT_EQ(rke2.distribution, "rke2");
    EXPECT_EQ(rke2.kubernetes.value_or(kube::KubernetesConfig()).nodeController.gracePeriod, 20s);
    ExpectToSay("import --force rke2.yaml", "not used: kube-api-qps");

    ExpectToSay("check regions.yaml --set kubernetes.version=1.35", "simulated as 1.34");
    EXPECT_EQ(
        ReadScenarioFile(m_directory / "regions.yaml", {"kubernetes.version=1.32"}).member.version,
        "3.5.24");
}

TEST_F(DescribedCluster, FailsAsItsKubernetesDoes)
{
    // A standby polls at least every 2.2 * 26 s.
    for (const std::string setting : {"kubernetes.leader_election.preset", "distribution"})
    {
        EXPECT_LT(Availability("regions.yaml --fault reboot:cp1@10s+60s --duration 4m --set " +
                               setting + "=openshift")["scheduler_idle_s"],
                  58);
    }
    const std::string noQuorum =
        "regions.yaml --fault crash:cp1@1s --fault crash:cp2@1s --duration 2m --set distribution=";
    EXPECT_FALSE(Availability(noQuorum + "kubeadm")["liveness_restarts"].empty());
    EXPECT_TRUE(Availability(noQuorum + "openshift")["liveness_restarts"].empty());

    const std::string address = "regions.yaml --fault power-off:cp1@1s+20s --duration 90s --set "
                                "kubernetes.load_balancer.type=virtual-ip";
    EXPECT_EQ(Availability(address)["marked_down"].size(), 2U);
    EXPECT_EQ(Availability(address + " --set kubernetes.load_balancer.preempt=false")["marked_down"]
                  .size(),
              1U);
}

/// It is not known when the real failure fell in the controller's round of 5 s.
TEST_F(DescribedCluster, LosesItsNodesAsMeasuredAtSomePhaseOfTheController)
{
    double leastError = 100;
    for (int at = 10; at < 15; ++at)
    {
        const auto lost =
            Availability("lan-dense-nodes.yaml --duration 130s --fault partition:edge@" +
                         std::to_string(at) + "s")["not_ready"];
        const auto error = [&](int node, int real) {
            return std::abs(lost.at(node)["start_s"].get<double>() - at - real);
        };
        leastError = std::min(leastError, std::max({error(0, 41), error(8, 55), error(9, 100)}));
    }
    EXPECT_LT(leastError, 2);
}

TEST_F(DescribedCluster, HasTheReasonThatItsLogStates)
{
    ExpectToSay("import leader-removed.log", "was removed from the cluster");
    ExpectToSay("import --force isolated-leader.log", "was cut off");
    ExpectToSay("import --force rejoin-without-prevote.log", "Enable PreVote");
    EXPECT_TRUE(Run("import --force one-long-fsync.log")
                    .out.starts_with("One fsync took 7.5 s, which on the leader is enough"));
    const auto plain = Run("import --force - <plain.log").out;
    for (const std::string file : {"log-export.csv", "log-jq.txt"})
    {
        EXPECT_TRUE(
            Run("import --force - <" + file).out.starts_with(plain.substr(0, plain.find("  Read"))))
            << file;
    }
    Write("status",
          "http://a:2379, a1, 3.5.9, 20 kB, true, false, 12000, 9, 9, \nhttp://b:2379, b2, 3.5.9, "
          "20 kB, true, false, 7, 9, 9, \n");
    ExpectToSay("import --force status", "2 members call themselves the leader");
    ExpectToSay("import --force status", "The Raft term is 12,000");

    Write(
        "rolling.log",
        Contents(m_directory / "plain.log") +
            R"log({"ts":"2026-01-02T00:00:00Z","msg":"a2 switched to configuration voters=(161 162 163 164)"}
{"ts":"2026-01-03T00:00:00Z","msg":"a2 switched to configuration voters=(162 163 164) learners=(165)"})log");
    EXPECT_EQ(Made("import rolling.log").topology.members,
              (std::vector<std::string>{"a2", "a3", "a4"}));
}

TEST_F(DescribedCluster, HasTheRttsOfItsTableOrPing)
{
    const auto link = [this](const std::string& file) {
        return Made("init " + file).links.begin()->second;
    };
    EXPECT_EQ(2 * link("rtt-microseconds.csv").delay, 450us);
    EXPECT_EQ(Made("init sites-with-brackets.csv").topology.members.front(), "US_East_Virginia");
    Write("one-way.csv", "One-way latency, usec\n,a,b,c\na,,150,200\nb,,,90\n");
    EXPECT_EQ(link("one-way.csv").delay, 150us);
    Write("wide.csv", "RTT（μs）,a,b,c\na,,300,200\nb,,,190\n");
    EXPECT_EQ(link("wide.csv").delay, 150us);
    Write("us.csv", "RTT (US),a,b,c\na,,30,20\nb,,,19\n");
    ExpectToSay("init us.csv", "is read as a country");
    Write("far.csv", "from,to,distance_km\na,b,300\n");
    ExpectToSay("init far.csv", "expected RTTs", 2);
    for (const std::string file :
         {"mtr.txt", "ping-no-summary.txt", "ping-windows-lan.txt", "ping-lossy.txt"})
    {
        EXPECT_EQ(link(file), Made("import --ping fra-ams=" + file).links.begin()->second) << file;
    }
    EXPECT_NEAR(link("ping-lossy.txt").loss.value, 1 - std::sqrt(0.95), 1e-4); // in each direction
}

TEST_F(DescribedCluster, HasTheLinksOfItsGraph)
{
    const auto edge = ReadScenarioFile(m_directory / "edge-keys.yaml").links.at({"A", "B"});
    EXPECT_EQ(edge.rate.bitsPerSecond, 1'000'000U);
    EXPECT_EQ(edge.loss.value, 0.02);
    Write(
        "edge-keys.gml",
        R"(graph [ node [ id 0 label "A" ] node [ id 1 label "B" ] node [ id 2 label "Z&#252;rich" Internal 0 ]
edge [ source 0 target 1 latency "10 milliseconds" LinkLabel "155 Mbps" ]
edge [ source 0 target 2 latency "1 μs" ] edge [ source 2 target 1 latency "1 μs" ] ])");
    const auto zoo = ReadScenarioFile(m_directory / "edge-keys.yaml");
    EXPECT_EQ(zoo.AllRoutes().Delay("A", "B"), 10ms);
    EXPECT_EQ(zoo.topology.routers.back(), "Zürich");
    ExpectToSay("check edge-keys.yaml", "linklabel is not used");
}

TEST_F(DescribedCluster, FollowsItsTrace)
{
    ExpectToSay("check trace.yaml", "not used: latitude");
    ExpectToSay("check lan --set links.e1-e2.trace=trace-no-unit.csv", "read as milliseconds");
    ExpectToSay("advise trace-timers.yaml --timers", "no link with a trace", 2);
    EXPECT_EQ(TraceOf(Contents(m_directory / "trace-MBps.csv"))[0].change.rate,
              DataRate{80'000'000});
    const auto plain = TraceOf("time_s,rtt_ms,loss_percent\n0,40,\n1.5,,\n2,,100\n3,50,0\n");
    EXPECT_EQ(TraceOf("when,ping\n2024-02-29T23:59:59Z,40\n2024-03-01T01:00:00.5+01:00,NaN\n2024-"
                      "03-01 00:00:01,timeout\n2024.03.01_00.00.02,50\n",
                      "time=when, rtt=ping ms"),
              plain);
    EXPECT_EQ(TraceOf("1700000000000,0.04\n1700000001500,\n1700000002000,-1\n1700000003000,0.05\n",
                      "time=1, rtt=2 s"),
              plain);
}

TEST_F(DescribedCluster, IsNotGuessedFromATypingMistake)
{
    ExpectToSay("check empty-rtt.yaml", "empty-rtt.yaml:4: /links/e1-e2/rtt has no value");
    ExpectToSay("sweep thousands-plan.yaml --out t.db", "1,5 is read as two values");
    ExpectToSay("plot t.db --x-label \U000E0F00", "U+E0F00"); // which is unassigned
    ExpectToSay("check lan --set workload.range=1",
                R"("linearizable_range" or "serializable_range" or)",
                2);
    ASSERT_EQ(
        Shell("(echo '{\"x\": ['; yes 1, | head -n 3000000; echo '1]}') | tee big.yaml >big.json"),
        0);
    ExpectToSay("check big.json", "at most 1000000 values", 2);
    ExpectToSay("check big.yaml", "at most 1000000 values", 2);
}

} // namespace
} // namespace etcdlab
