// SPDX-License-Identifier: GPL-2.0-only
// What `compare`, `sweep`, `plot` and `report` conclude from scenarios whose right verdict follows from their RTTs.
#include "analysis/results/numbers/text.h"
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <sstream>

namespace etcdlab
{
namespace
{

class Verdicts : public ProgramFixture
{
  protected:
    Verdicts()
    {
        std::filesystem::copy(CASES + "compare", m_directory);
        std::filesystem::copy(CASES + "faults", m_directory);
    }

    std::string Output(const std::string& arguments) const
    {
        const auto outcome = Run(arguments);
        EXPECT_EQ(outcome.code, 0) << outcome.err;
        return outcome.out + outcome.err;
    }

    nlohmann::json Compared(const std::string& arguments) const
    {
        return nlohmann::json::parse(Run("compare --json " + arguments).out);
    }

    static testing::AssertionResult Says(const std::string& text, const std::string& part)
    {
        return testing::AssertionResult(text.find(part) != std::string::npos) << text;
    }
};

TEST_F(Verdicts, ChargeAFaultWithTheLastingHarmThatItAdds)
{
    // A third of the writes go through e3, and miss the deadline. Slower links then make all of them miss it.
    Write("late.yaml",
          "{default_link: {rtt: 1ms}, links: {api-e3: {rtt: 300ms}}, leader: e1, deadline: 200ms, "
          "transport: message, workload: {rate: 30/s, arrivals: even, duration: 20s}}");
    Write("later.yaml",
          "{extends: late.yaml, faults: [{at: 5s, type: link-change, link: api-e1, delay: 250ms}, "
          "{at: 5s, type: link-change, link: api-e2, delay: 250ms}]}");
    EXPECT_TRUE(Says(Output("compare later.yaml --vary seed=1,2"), "67 % of the time from 5 s on"));

    EXPECT_FALSE(
        Says(Output("compare late.yaml --vary seed=1,2 --fault crash:e2@5s+1s"), "% from"));
}

TEST_F(Verdicts, AreTheSameWhetherOrNotTheOnlyLeaderIsStated)
{
    // The only member wins every election.
    const std::string one = "topology: {members: 1}, default_link: {rtt: 1ms}, transport: message";
    Write("named.yaml", "{" + one + ", leader: e1}");
    Write("open.yaml", "{" + one + "}");
    EXPECT_TRUE(Says(Output("compare named.yaml open.yaml"), "There is no clear difference"));
}

TEST_F(Verdicts, DependOnTheSuccessorOfAConfiguredLeader)
{
    // Each of e2 and e3 wins half of the elections.
    const auto text =
        Output("compare thin-to-e3.yaml thin-to-e3-proxy.yaml --fault crash:e1@10s -n 12");
    EXPECT_TRUE(Says(text.substr(0, text.find("\n\n")), "bad seconds"));
}

TEST_F(Verdicts, DoNotTakeAMissingPhaseForAMissingLeader)
{
    // Only the shorter keepalive recovers during the load, and so has a degraded latency.
    Write("one.yaml", "{default_link: {rtt: 1ms}, leader: e1, transport: message}");
    EXPECT_FALSE(Says(
        Output(
            "compare one.yaml --fault pause:e1@5s --by bad_s --vary client.keepalive_time=10s,30s"),
        "none with"));
}

TEST_F(Verdicts, CountALeaderOnAThinLinkAsLasting)
{
    const auto text = Output("run thin-to-e3-proxy.yaml --fault move-leader:e3@10s");
    EXPECT_TRUE(Says(text.substr(0, text.find("\n\n")), "% of the load is bad from"));
}

TEST_F(Verdicts, DoNotAttributeTheBacklogOfAPauseToAnEarlierFault)
{
    // The writes need 82 % of a link, so each second of the pause takes 0.82 / 0.18 = 4.5 s to drain.
    Write("busy.yaml",
          "{default_link: {rtt: 2ms, rate: 10Mbps, queue: 10240p}, leader: e2, transport: message, "
          "default_interfaces: false, "
          "workload: {rate: 50/s, arrivals: even, duration: 25s, value_size: 20KiB}}");
    for (const std::string earlier : {"move-leader:e1@2s",
                                      "move-leader:e1@17s",
                                      "move-leader:e1@22s",
                                      "crash:e1@2s",
                                      "restart-api-server:api@2s"})
    {
        const auto text = Output("run busy.yaml --fault " + earlier +
                                 " --fault pause:e2@15s+5s --fault pause:e3@15s+5s");
        EXPECT_TRUE(Says(text, " bad seconds"));
        EXPECT_FALSE(Says(text, "of the load is bad"));
    }
}

TEST_F(Verdicts, DoNotTakeAnEarlierFaultForAnAdvantage)
{
    // From 5 s on, every write takes at least 300 ms. A short pause before that cannot be an advantage.
    Write("sound.yaml",
          "{default_link: {rtt: 1ms}, leader: e1, deadline: 200ms, transport: message, "
          "workload: {rate: 30/s, duration: 30s}}");
    const std::string slow = "{at: 5s, type: slow-disk, target: e2, latency: 300ms}, "
                             "{at: 5s, type: slow-disk, target: e3, latency: 300ms}";
    Write("slow.yaml", "{extends: sound.yaml, faults: [" + slow + "]}");
    Write("paused.yaml",
          "{extends: sound.yaml, faults: [{at: 2s, type: pause, target: e2, for: 100ms}, " + slow +
              "]}");
    const auto outcome = [this](const std::string& arguments) {
        return Compared(arguments)["verdicts"][0]["metrics"]["bad_s"]["outcome"].get<std::string>();
    };
    for (const std::string seeds : {"", " -n 2"})
    {
        EXPECT_NE(outcome("slow.yaml paused.yaml" + seeds), "better");
        EXPECT_EQ(outcome("sound.yaml paused.yaml" + seeds), "worse");
    }
    EXPECT_TRUE(
        Says(Output("compare sound.yaml paused.yaml --by bad_s"), "the whole time from 5 s on"));
}

TEST_F(Verdicts, CountAnApiServerThatShutsDownAsDown)
{
    Write("k.yaml",
          "{topology: {type: stacked}, default_link: {rtt: 1ms}, leader: e1, transport: message, "
          "kubernetes: {duration: 30s}}");
    const auto metrics = Compared(
        "k.yaml --vary fault=reboot:e1@2s+10s,power-off:e1@2s+10s")["verdicts"][0]["metrics"];
    EXPECT_EQ(metrics["api_servers_lost"]["outcome"], "same");
    EXPECT_GT(metrics["cut_off_ms"]["difference"].get<double>(), 0);
}

TEST_F(Verdicts, GiveEachFaultTheLeasesOfItsOwnNode)
{
    Write("k.yaml",
          "{topology: {type: stacked}, default_link: {rtt: 1ms}, leader: e1, transport: message, "
          "kubernetes: {duration: 30s}}");
    const auto metrics =
        Compared("k.yaml --vary fault=power-off:e2@2s,power-off:e3@2s")["verdicts"][0]["metrics"];
    // Both wait for the leases, which are renewed and polled every 2 s.
    EXPECT_NEAR(metrics["disrupted_s"]["difference"].get<double>(), 0, 4);
}

TEST_F(Verdicts, DoNotTakeAnotherMixOfRequestsForAGain)
{
    Write("far.yaml",
          "{topology: {type: stacked}, default_link: {rtt: 80ms}, links: {e1-e2: {rtt: 2ms}}, "
          "leader: e1, transport: message}");
    EXPECT_EQ(Compared("far.yaml --vary kubernetes.nodes=2,20")["verdicts"][0]["verdict"],
              "no difference");
}

TEST_F(Verdicts, DoNotExtrapolateBadRequestsThatHaveStopped)
{
    Write("k.yaml",
          "{topology: {type: stacked}, default_link: {rtt: 1ms}, transport: message, kubernetes: "
          "{nodes: 6}}");
    EXPECT_FALSE(Says(Output("run k.yaml --fault power-off:e1@10s"), "of the load is bad"));
    // The API server stays cut off, but the load balancer stops using it.
    EXPECT_FALSE(Says(Output("run k.yaml --fault crash:e1@10s"), "of the load is bad"));
}

// Reads take the mean of 2, 30 and 60 ms with round robin, and 60 ms at the leader. Writes take the mean of
// 122, 150 and 120 ms, or 120 ms.
TEST_F(Verdicts, WeighReadsLikeWrites)
{
    const auto verdict = Compared("read-heavy.yaml read-heavy-proxy.yaml")["verdicts"][0];
    EXPECT_EQ(verdict["verdict"], "trade-off");
    EXPECT_NEAR(verdict["metrics"]["read_mean_ms"]["difference"].get<double>(), 29.3, 1);
    EXPECT_NEAR(verdict["metrics"]["write_mean_ms"]["difference"].get<double>(), -10.7, 2);
    EXPECT_EQ(Compared("read-heavy-aware.yaml results/read-heavy-proxy")["verdicts"][0]["verdict"],
              "worse");
    const auto ranked =
        Output("compare results/read-heavy results/read-heavy-proxy --by write_mean_ms");
    EXPECT_TRUE(Says(ranked, "With the proxy, writes are faster"));
    EXPECT_TRUE(Says(ranked, "However, mean read latency is 60"));
    EXPECT_EQ(Run("compare lan baseline --by write_mean").code, 2);
}

TEST_F(Verdicts, AreTheSameInCompareSweepAndPlot)
{
    const std::string arguments = "read-heavy.yaml --vary 'proxy=null,{}' --duration 30s -n 3";
    const auto compared = Output("compare " + arguments);
    EXPECT_TRUE(Says(compared, "\n  Mean read latency "));
    EXPECT_TRUE(
        Says(Output("sweep " + arguments), compared.substr(0, compared.find("Means over"))));
    EXPECT_TRUE(Says(Output("plot results/read-heavy.db --ratio-to proxy=null --y read_p50_ms"),
                     compared.substr(0, compared.find('\n'))));
    EXPECT_TRUE(Says(Contents(m_directory / "results/read-heavy.gp"), "p50 read latency"));
}

// With two seeds, a difference can be clear as one test, and unresolved as one of several.
TEST_F(Verdicts, AreTheSameInCompareAndAtEachPointOfASweep)
{
    Write("even.yaml", "{topology: {members: 3}, default_link: {rtt: 1ms}}");
    const std::string arguments = "even.yaml --vary topology.members=3,5 -n 2 ";
    int worse = 0;
    for (const std::string rtt : {"4ms", "20ms"})
    {
        const auto verdict = Compared(arguments + "--set default_link.rtt=" + rtt)["verdicts"][0];
        worse += verdict["metrics"]["write_mean_ms"]["outcome"] == "worse" ? 1 : 0;
    }
    const auto sweep = Run("sweep --json " + arguments +
                           "--vary default_link.rtt=4ms,20ms --compare topology.members");
    EXPECT_EQ(nlohmann::json::parse(sweep.out)["comparison"]["variants"][0]["worse"], worse);
}

// The proxy saves 10.7 ms for a write and costs 29.3 ms for a read, so it pays up to 0.36 reads per write.
TEST_F(Verdicts, OfASweepNameTheBreakEvenPoint)
{
    const auto json = Output("sweep read-heavy.yaml --json --vary 'proxy=null,{}' --vary "
                             "workload.serializable_range=0,0.05,0.3,0.5,9 --compare proxy "
                             "--by request_mean_ms");
    const auto even = nlohmann::json::parse(json)["comparison"]["variants"][0]["break_even"].at(0);
    EXPECT_NEAR(even["at"]["workload_serializable_range"].get<double>(), 0.36, 0.05);
    EXPECT_EQ(even["better_below"], "variant");
}

// With the leader e2, a write through e1 takes 710 ms.
TEST_F(Verdicts, DoNotPraiseTheLatencyOfSurvivors)
{
    const std::string arguments =
        "baseline --set transport=message --set client.timeout=600ms --vary leader=e1,e2,e3 -n 3";
    const auto json = Compared(arguments);
    EXPECT_EQ(json["unbeaten"].dump(), "[0,2]");
    EXPECT_EQ(json["verdicts"][0]["metrics"]["write_mean_ms"]["outcome"], "not comparable");
    EXPECT_TRUE(Says(Output("sweep " + arguments), "failed requests is 0 % instead of 33.3 %"));
}

TEST_F(Verdicts, SeparateTheElectionFromLatency)
{
    const auto metrics = Compared(
        "leader-crash --set workload.arrivals=even --vary member.election_timeout=1s,1200ms -n 5")
        ["verdicts"][0]["metrics"];
    EXPECT_NEAR(metrics["no_commit_ms"]["ratio"].get<double>(), 1.2, 0.05);
    EXPECT_EQ(metrics["write_mean_ms"]["outcome"], "same");
    EXPECT_EQ(metrics["degraded_write_mean_ms"]["outcome"], "same");
}

TEST_F(Verdicts, ShowRegisteredMetrics)
{
    const std::string arguments = R"( stacked.yaml --set 'metrics=["disk"]')";
    EXPECT_TRUE(Says(Output("run" + arguments), "\n  disk "));
    EXPECT_TRUE(Says(Output("compare -n 3" + arguments), "\n  disk.a1 "));
    EXPECT_TRUE(Says(Output("sweep" + arguments + " --vary leader=a1,b1"), "\n  disk.a1 "));
}

TEST_F(Verdicts, WarnOnlyOfTheMetricThatIsShown)
{
    EXPECT_FALSE(
        Says(Output("sweep stacked-failover.yaml --vary member.election_timeout=1s,2s -n 5"),
             "Warning"));
    EXPECT_FALSE(Says(Output("plot results/stacked-failover.db --cdf failover_ms"), "warning"));
    EXPECT_FALSE(Says(Contents(m_directory / "results/stacked-failover.gp"), "\nset label"));
}

TEST_F(Verdicts, DoNotRestOnWhichMemberWasElected)
{
    const std::string arguments = "no-leader.yaml --vary seed=1,2,3,4,5,6";
    EXPECT_EQ(Compared(arguments)["unbeaten"].size(), 6U);
}

TEST_F(Verdicts, DoNotDependOnTheLengthOfTheRun)
{
    const auto factor = [this](const std::string& duration) -> double {
        return Compared("stacked.yaml far.yaml --rate 60/s --fault site-loss:a@10s --duration " +
                        duration)["verdicts"][0]["metrics"]["degraded_write_mean_ms"]["ratio"];
    };
    // A write takes 1.5 RTTs on average, and 2.4 ms for an fsync and the CPUs.
    EXPECT_NEAR(factor("30s"), 77 / 3.9, 0.5);
    EXPECT_NEAR(factor("120s"), 77 / 3.9, 0.5);
}

TEST_F(Verdicts, ShowWhatKubernetesWentThrough)
{
    const auto text =
        Output("compare kube.yaml kube-far.yaml --fault site-loss:a@10s --duration 100s");
    for (const auto* row :
         {"API outage", "Time without controllers", "Workers that became NotReady", "Pods evicted"})
    {
        EXPECT_TRUE(Says(text, row));
    }
}

TEST_F(Verdicts, OfASweepNameTheVariantsThatDoNotDiffer)
{
    EXPECT_TRUE(Says(Output("sweep baseline --set transport=message --vary "
                            "default_link.rate=1Gbps,2Gbps,3Gbps --vary client.timeout=5s,6s "
                            "--compare client.timeout"),
                     "no clear difference between client.timeout=6s and client.timeout=5s"));
}

TEST_F(Verdicts, OnFourFaultsFitIntoAHundredColumns)
{
    const std::string arguments =
        "stacked.yaml --vary "
        "fault=none,slow-disk:a1@5s,latency=20ms,crash:leader@5s,partition:a1,b1@5s+20s";
    const auto json = Compared(arguments);
    EXPECT_EQ(json["unbeaten"].dump(), "[0]");
    EXPECT_EQ(json["verdicts"][0]["metrics"]["degraded_write_mean_ms"]["outcome"], "worse");
    EXPECT_EQ(json["runs"][0]["offered_per_s"], 3 * 10) << "the load of those with a fault";
    std::istringstream text(Output("sweep -n 2 " + arguments));
    for (std::string line; std::getline(text, line);)
    {
        EXPECT_TRUE(!line.starts_with("  ") || ScreenWidth(line) <= 100) << line;
    }
}

// The API server finds out after 40 s that one of its three endpoints hangs, and the load ends before that.
TEST_F(Verdicts, DoNotTakeTheEndOfTheLoadForAnOutageThatNeverEnds)
{
    const auto text =
        Output("compare external.yaml --duration 20s --vary fault=pause:leader@5s,none");
    EXPECT_FALSE(Says(text, "% from"));
}

// Keepalive pings 30 s after the last response and gives up 10 s later, whether or not requests time out.
TEST_F(Verdicts, FollowAKeepaliveBeyondTheLoad)
{
    Write("hung.yaml",
          "{default_link: {rtt: 1ms}, leader: e1, transport: message, workload: {duration: 20s}, "
          "faults: [{at: 5s, type: pause, target: e2}]}");
    for (const std::string timeout : {"0s", "2s"})
    {
        const auto run =
            Compared("hung.yaml --vary seed=1,2 --set client.timeout=" + timeout)["runs"][0];
        // One of three connections is dead for 40 s.
        EXPECT_NEAR(run["timelines"]["cut_off_ms"].get<double>(), 40'000.0 / 3, 500) << timeout;
    }
}

TEST_F(Verdicts, FollowAKubernetesApiServerThatLeavesAHungLeader)
{
    Write("k.yaml", "{default_link: {rtt: 1ms}, leader: e1, transport: message, kubernetes: {}}");
    const auto cutOff = [this](const std::string& duration) {
        const auto runs =
            Compared("k.yaml --vary seed=1,2 --fault pause:e1@5s --duration " + duration);
        return runs["runs"][0]["timelines"]["cut_off_ms"].get<double>();
    };
    EXPECT_NEAR(cutOff("30s"), cutOff("3m"), 500) << "keepalive alone takes 40 s";
}

TEST_F(Verdicts, DoNotCountTheSilenceOfAnApiServerAsSuccess)
{
    const auto verdict =
        Compared("stacked.yaml --vary fault=crash:a1@5s,power-off:a1@5s")["verdicts"][0];
    EXPECT_EQ(verdict["metrics"]["bad_s"]["outcome"], "same");
    EXPECT_EQ(verdict["metrics"]["api_servers_lost"]["outcome"], "worse");
}

TEST_F(Verdicts, BeginWithAQuorumThatBothSidesLose)
{
    EXPECT_EQ(
        Compared("stacked.yaml far.yaml --fault crash:a1@5s+10s --fault crash:b1@5s+10s")["answer"],
        "In both, the time without a quorum is 10 s.");
}

TEST_F(Verdicts, GiveBothValuesOfASharedFailureIfTheyDiffer)
{
    Write("one.yaml", "{topology: {members: 1}, default_link: {rtt: 1ms}, transport: message}");
    EXPECT_EQ(Compared("one.yaml --vary fault=pause:e1@2s+10s,pause:e1@2s+10.5s")["answer"],
              "The time without a quorum is 10 s with fault=pause:e1@2s+10s, and 10.5 s with "
              "fault=pause:e1@2s+10.5s.");
}

TEST_F(Verdicts, FindThatALongerElectionTimeoutIsWorse)
{
    EXPECT_EQ(
        Compared("stacked-failover.yaml --vary member.election_timeout=500ms,4s --set leader=e1 ")
            ["verdicts"][0]["verdict"],
        "worse");
}

TEST_F(Verdicts, OnFaultsIgnoreTheLatencyBeforeThem)
{
    const auto verdict = Compared(
        "kube-far.yaml --duration 15s --vary fault=site-loss:a@10s,site-loss:c@10s")["verdicts"][0];
    EXPECT_EQ(verdict["metrics"]["write_mean_ms"]["outcome"], "same");
}

TEST_F(Verdicts, SeeWhereTheLeaderWasMoved)
{
    const auto verdict =
        Compared("no-leader.yaml --set leader=a1 --vary fault=move-leader:b1@2s,move-leader:c1@2s")
            ["verdicts"][0];
    // The mean RTT to the leader plus that to its nearest follower: 25 + 25 ms, and 38.3 + 50 ms.
    EXPECT_NEAR(verdict["metrics"]["changed_write_mean_ms"]["difference"].get<double>(), 38.3, 1);
    EXPECT_EQ(verdict["verdict"], "worse");
}

TEST_F(Verdicts, UseAnIntervalOfTheP99ThatTheDataSupport)
{
    const auto run = nlohmann::json::parse(
        Run("run optimised --json --set transport=message --set member.disk=nvme --rate 20/s").out);
    const auto& seen = run["latency_ms"]["put"]["all"];
    const auto& interval = run["intervals"]["latency_ms"]["put"]["p99"];
    EXPECT_GT(interval["low"], 0.98 * seen["min"].get<double>());
    EXPECT_LT(interval["high"], 1.02 * seen["max"].get<double>());
}

TEST_F(Verdicts, OfAPlanTakeMetricsByNameAndBarsInItsOrder)
{
    const std::string plan =
        "scenario: read-heavy.yaml\nsettings: {workload.duration: 10s}\n"
        "axes: [{variants: {$route: {proxy: {proxy: {}}, direct: {}}}}]\nmetrics: ";
    Write("plan.yaml", plan + "[read_mean_ms, write_p99_ms]\n");
    EXPECT_TRUE(Says(Output("sweep plan.yaml"), "  read_mean_ms  write_p99_ms"));
    Output("plot results/plan.db");
    const auto script = Contents(m_directory / "results/plan.gp");
    EXPECT_TRUE(Says(script, "with boxes"));
    EXPECT_TRUE(Says(script, "Mean read latency, healthy (ms)"));
    EXPECT_LT(script.find("proxy"), script.find("direct"));
    Write("plan.yaml", plan + "{r: read_mean}\n");
    EXPECT_TRUE(Says(Run("sweep plan.yaml").err, "read_mean_ms"));
}

TEST_F(Verdicts, AreReportedWithoutLocalPaths)
{
    Output("run stacked.yaml");
    Output("sweep " + (m_directory / "stacked.yaml").string() + " --vary leader=a1,b1");
    for (const auto* result :
         {"results/stacked", "results/stacked/summary.json", "results/stacked.db"})
    {
        Output("report -o page.html " + (m_directory / result).string());
        EXPECT_EQ(Contents(m_directory / "page.html").find(m_directory.string()), std::string::npos)
            << result;
    }
}

TEST_F(Verdicts, OfHelmInstallsUseOneSetOfPhases)
{
    EXPECT_FALSE(
        Says(Output("compare helm-baseline-thesis helm-optimised-thesis --set transport=message"),
             "arning"));
    Output("report results/helm-baseline-thesis results/helm-optimised-thesis -o both.html");
    const auto page = Contents(m_directory / "both.html");
    const auto longest = page.substr(page.find("Its longest phases were "), 120);
    EXPECT_TRUE(Says(longest, "check for existing resources ("));
}

} // namespace
} // namespace etcdlab
