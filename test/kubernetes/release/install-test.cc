// SPDX-License-Identifier: GPL-2.0-only
// Installs of kube-prometheus-stack as scenarios run them, against the run that was measured on real programs
// (kube-apiserver, controller manager, scheduler 1.20.2, etcd 3.4.23, helm's client; two releases at once, 210 ms).
#include "analysis/results/numbers/text.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"
#include "helper/world.h"
#include "test/system/files.h"
#include "test/thrown.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

namespace etcdlab
{

namespace
{

Scenario
Read(const std::string& name, const std::vector<std::string>& settings = {})
{
    return ReadScenarioFile(ETCDLAB_SOURCE_DIR "/scenarios/" + name + ".json", settings);
}

double
PhaseSeconds(const kube::ReleaseResult& release, const std::string& name)
{
    for (const auto& phase : release.phases)
    {
        if (phase.name == name)
        {
            return ToSeconds(phase.end - phase.start);
        }
    }
    ADD_FAILURE() << "no phase " << name;
    return 0;
}

/// The measured run, simulated once.
const RunResult&
SimulatedRun()
{
    static const RunResult run = RunScenario(Read("helm-one-member"));
    return run;
}

const Summary&
Simulated()
{
    static const Summary summary = MakeSummary(SimulatedRun());
    return summary;
}

/// Of all components. Hollow kubelets, which ran in the measurement, post no events: those of the simulated ones are left out.
OriginTraffic
AllTraffic()
{
    OriginTraffic all;
    for (const auto& [origin, traffic] : Simulated().kubernetes->origins)
    {
        all.reads += traffic.reads;
        all.writes += traffic.writes;
        all.requestBytes += traffic.requestBytes;
        all.responseBytes += traffic.responseBytes;
    }
    for (const auto& request : SimulatedRun().kubernetes->etcd)
    {
        const bool hollow = request.origin == "kubelet" && request.resource == "events";
        all.reads -= hollow && request.rpc == "Range" ? 1 : 0;
        all.writes -= hollow && request.rpc == "Txn" ? 1 : 0;
    }
    return all;
}

TEST(Install, TakesAsLongAsOnRealPrograms)
{
    const auto& releases = Simulated().kubernetes->releases;
    ASSERT_EQ(releases.size(), 2U);
    // The release that created the definitions, which here is the first one, took 79.2 s, the other 76.5 s.
    const double measured[] = {79.2, 76.5};
    for (std::size_t i = 0; i < 2; ++i)
    {
        EXPECT_EQ(releases[i].error, "");
        EXPECT_NEAR(
            ToSeconds(releases[i].end - releases[i].start), measured[i], 0.05 * measured[i]);
    }
}

TEST(Install, PhasesTakeAsLongAsOnRealPrograms)
{
    struct Row
    {
        const char* phase;
        double measured[2]; //!< s, of the release that created the definitions, and of the other
    };

    // helm's own log, from a phase's first request to the next one's. Those that are off are in
    // scenarios/reference/kube-apiserver-1.20-helm.json.
    const Row rows[] = {{"render", {2.447, 2.243}},
                        {"existing-check", {23.288, 23.350}},
                        {"release-create", {1.9, 2.5}},
                        {"hook-pre-install-clusterroles", {0.850, 0.875}},
                        {"hook-pre-install-clusterrolebindings", {0.897, 0.844}},
                        {"hook-pre-install-roles", {0.882, 0.888}},
                        {"hook-pre-install-rolebindings", {0.877, 0.831}},
                        {"hook-pre-install-jobs", {0.950, 1.005}},
                        {"hook-pre-install-wait", {5.859, 6.088}},
                        {"hook-pre-install-cleanup", {3.931, 3.937}},
                        {"create", {11.8, 9.4}},
                        {"hook-post-install-serviceaccounts", {1.3, 0.9}},
                        {"hook-post-install-clusterroles", {0.998, 1.117}},
                        {"hook-post-install-clusterrolebindings", {1.002, 0.908}},
                        {"hook-post-install-roles", {0.926, 0.909}},
                        {"hook-post-install-rolebindings", {0.857, 0.920}},
                        {"hook-post-install-jobs", {0.947, 0.890}},
                        {"hook-post-install-wait", {5.959, 6.007}},
                        {"hook-post-install-cleanup", {3.920, 3.909}},
                        {"release-final", {0.291, 0.264}}};
    for (const auto& row : rows)
    {
        for (std::size_t i = 0; i < 2; ++i)
        {
            const auto& release = Simulated().kubernetes->releases[i];
            const double allowed = std::max(0.15 * row.measured[i], 0.5);
            EXPECT_NEAR(PhaseSeconds(release, row.phase), row.measured[i], allowed)
                << row.phase << " of " << release.release;
        }
    }
}

TEST(Install, AsksEtcdAsOftenAsOnRealPrograms)
{
    const auto all = AllTraffic();
    // The log of the measured etcd: 952 Range, 877 Txn, 35.2 MB of requests and 25.6 MB of answers until the installs were over.
    EXPECT_NEAR(static_cast<double>(all.reads), 952, 95.2);
    EXPECT_NEAR(static_cast<double>(all.writes), 877, 87.7);
    EXPECT_NEAR(static_cast<double>(all.requestBytes), 35.2e6, 3.52e6);
    EXPECT_NEAR(static_cast<double>(all.responseBytes), 25.6e6, 2.56e6);
    // From the sequence of helm's requests: 120 objects looked up, 16 of the definitions, 12 addresses, 12 deletions of
    // two reads, for each of two releases; and a list each.
    EXPECT_NEAR(static_cast<double>(Simulated().kubernetes->origins.at("client").reads), 320, 10);
    EXPECT_NEAR(static_cast<double>(Simulated().kubernetes->origins.at("client").writes), 320, 10);
    EXPECT_EQ(Simulated().kubernetes->origins.at("CR cacher init list").reads, 16U);
    EXPECT_EQ(Simulated().kubernetes->origins.at("CRD status controllers").writes, 16U);
}

/// By resource, how many objects there are in the end; without what differs from run to run: pods by their hash, events, leases.
std::map<std::string, std::size_t>
ObjectsOf(const World& world)
{
    RangeRequest all;
    all.key = "/registry/";
    all.rangeEnd = "/registry0";
    std::map<std::string, std::size_t> objects;
    for (const auto& kv : world.GetMembers().front()->GetStore().Range(all).kvs)
    {
        const auto begin = all.key.size();
        const auto resource = kv.key.substr(begin, kv.key.find('/', begin) - begin);
        objects[resource] += resource == "events" || resource == "leases" ? 0 : 1;
    }
    return objects;
}

TEST(Install, ACrashOfTheLeaderInItsMiddleLosesNoObject)
{
    const std::vector<std::string> quick = {"transport=message"};
    const auto crashed = Read("helm-crash", quick);
    auto undisturbed = crashed;
    undisturbed.faults.clear();
    std::map<std::string, std::size_t> expected;
    {
        World world(undisturbed);
        world.Run({});
        expected = ObjectsOf(world);
    }
    World world(crashed);
    world.Run({});
    EXPECT_EQ(ObjectsOf(world), expected);
    EXPECT_GE(expected.at("configmaps"), 2 * 20U) << "each release has more than twenty";
    const auto& faults = world.GetFaultLog();
    ASSERT_EQ(faults.size(), 1U);
    for (const auto& release : world.GetKubernetes()->Releases())
    {
        EXPECT_EQ(release.error, "") << release.release;
        EXPECT_LT(release.start, faults[0].start);
        EXPECT_GT(release.end, *faults[0].end);
    }
}

TEST(Install, ACrashOfTheLeaderIsReportedAsAnOutage)
{
    const auto crashed = Read("helm-crash", {"transport=message"});
    const auto summary = MakeSummary(RunScenario(crashed));
    ASSERT_TRUE(summary.facts.outcomes);
    const auto& outcomes = *summary.facts.outcomes;
    EXPECT_EQ(outcomes.verdict, "ok");
    ASSERT_EQ(outcomes.elections.size(), 2U); // e2, as the scenario says, and whoever followed
    EXPECT_EQ(outcomes.elections[0].leader, "e2");
    // A member campaigns after one to two election timeouts, and asks the other one, 160 ms away and back; if both
    // have voted for themselves, that again in the next term. Half a round trip later the other one follows.
    const auto rounds =
        static_cast<std::int64_t>(outcomes.elections[1].term - outcomes.elections[0].term);
    const auto timeout = crashed.member.electionTimeout;
    EXPECT_GE(outcomes.leaderless, timeout * rounds);
    EXPECT_LE(outcomes.leaderless, (2 * timeout + std::chrono::milliseconds(160 + 80)) * rounds);
    // The proxy asks once a second who leads, and its clients wait for TCP and gRPC to connect.
    // Writes are not interrupted: who wants to write reads first, and that is what waits.
    const auto longest = outcomes.all.Longest();
    EXPECT_GE(longest, outcomes.leaderless);
    EXPECT_LE(longest, outcomes.leaderless + std::chrono::seconds(10));
    const auto json = SummaryJson(summary)["outcomes"];
    EXPECT_EQ(json["writes_lost"], 0);
    EXPECT_EQ(ParseSummary(SummaryText(summary), "summary.json"), summary);
}

double
WallSeconds(const std::string& scenario, const std::vector<std::string>& settings)
{
    const auto summary = MakeSummary(RunScenario(Read(scenario, settings)));
    return ToSeconds(summary.kubernetes->wall.value());
}

// What `etcdlab fit scenarios/plans/fit-experiment-thesis.json` and fit-experiment.json find.
TEST(Install, TheFittedPairsGiveTheThesisTimes)
{
    struct Fitted
    {
        std::string accounting;
        std::string delays;
        std::string proxy;
    };

    for (const Fitted& pair :
         {Fitted{"-thesis", "delay_factor=0.987587416", "proxy.cpu_per_chunk=247712ns"},
          Fitted{"", "delay_factor=0.739700537", "proxy.cpu_per_chunk=542137ns"}})
    {
        const double baseline = WallSeconds("helm-baseline" + pair.accounting, {pair.delays});
        const double optimised =
            WallSeconds("helm-optimised" + pair.accounting, {pair.delays, pair.proxy});
        EXPECT_NEAR(baseline, 122.413, 0.03 * 122.413) << pair.accounting;
        EXPECT_NEAR(optimised, 99.339, 0.03 * 99.339) << pair.accounting;
        EXPECT_NEAR(100 * (baseline / optimised - 1), 23, 2) << pair.accounting;
    }
}

TEST(Install, TodaysVersionsTakeWhatThePageSays)
{
    const auto page = Contents(ETCDLAB_SOURCE_DIR "/docs/explanation/thesis.md");
    const auto row = [](const std::vector<std::string>& versions) {
        return FixedNumber(WallSeconds("helm-baseline-thesis", versions), 0) + " s | " +
               FixedNumber(WallSeconds("helm-optimised-thesis", versions), 0) + " s |";
    };
    EXPECT_NE(page.find("Kubernetes 1.19 and etcd 3.4 | " + row({})), std::string::npos);
    EXPECT_NE(page.find("Kubernetes 1.36 and etcd 3.6 | " +
                        row({"kubernetes.version=1.36", "member.version=3.6"})),
              std::string::npos);
}

TEST(Install, ConnectsForEachCustomResource)
{
    // Measured: 75 at idle, 83 with the chart's eight definitions; 67 watches and 75. The proxy has one more, on which it asks
    // who leads.
    EXPECT_EQ(Simulated().kubernetes->connections.front().second, 83U + 1);
    EXPECT_EQ(Simulated().kubernetes->watches, 75U);
}

TEST(Install, AProfileStandsInTheEffectiveScenario)
{
    const auto scenario = Read("helm-one-member");
    const auto again = ReadScenarioText(EffectiveScenario(scenario), "helm-one-member", {});
    EXPECT_EQ(again, scenario);
    ASSERT_TRUE(again.kubernetes->profile);
    EXPECT_EQ(again.kubernetes->profile->phases.size(),
              scenario.kubernetes->profile->phases.size());
    EXPECT_TRUE(again.kubernetes->parameters.empty());
}

TEST(Install, ParametersOfAProfileAreChecked)
{
    const auto message = [](const std::vector<std::string>& settings) -> std::string {
        return WhatIsThrown<InputError>([&] { Read("helm-one-member", settings); }, "");
    };
    EXPECT_NE(message({"kubernetes.parameters.load_tme=1s"}).find("did you mean \"load_time\"?"),
              std::string::npos);
    EXPECT_EQ(message({"kubernetes.profile=no-such.json"}),
              "--set kubernetes.profile=no-such.json: /kubernetes/profile: expected a profile "
              "file, found none at "
              "\"no-such.json\"");
}

TEST(Install, SameWorkSameLogWhateverTheWay)
{
    // The thesis' graphs: both configurations send the same to etcd and write the same log, the slower one over a longer
    // time. Requests of the background go on meanwhile, and conflicts differ a little.
    const auto baseline = MakeSummary(RunScenario(Read("helm-baseline-thesis")));
    const auto optimised = MakeSummary(RunScenario(Read("helm-optimised-thesis")));
    const auto sum = [](const Summary& summary, std::uint64_t MemberResult::*what) {
        double all = 0;
        for (const auto& member : summary.facts.members)
        {
            all += static_cast<double>(member.*what);
        }
        return all;
    };
    for (const auto what : {&MemberResult::walBytes, &MemberResult::clientReceivedBytes})
    {
        EXPECT_NEAR(sum(baseline, what) / sum(optimised, what), 1, 0.02);
    }
    ASSERT_TRUE(baseline.kubernetes->wall);
    ASSERT_TRUE(optimised.kubernetes->wall);
    EXPECT_GT(*baseline.kubernetes->wall, *optimised.kubernetes->wall * 5 / 4);
    const auto told = "takes " + FixedNumber(ToSeconds(*baseline.kubernetes->wall), 0) +
                      " s where 122.4 s were measured, and " +
                      FixedNumber(ToSeconds(*optimised.kubernetes->wall), 0) + " s\n";
    EXPECT_NE(Contents(ETCDLAB_SOURCE_DIR "/docs/explanation/thesis.md").find(told),
              std::string::npos)
        << told;
}

} // namespace

} // namespace etcdlab
