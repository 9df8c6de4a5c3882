// SPDX-License-Identifier: GPL-2.0-only
// `etcdlab review`, regions and objectives, on layouts whose results follow from their quorums and RTTs.
#include "analysis/study/review/failure-run.h"
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace etcdlab
{
namespace
{

class Reviews : public ProgramFixture
{
  protected:
    Reviews()
    {
        std::filesystem::copy(CASES + "review", m_directory);
    }

    nlohmann::json Reviewed(const std::string& arguments, int code = 0) const
    {
        const auto outcome = Run("review --json --pairs none " + arguments);
        EXPECT_EQ(outcome.code, code) << outcome.err;
        auto review = nlohmann::json::parse(outcome.out);
        for (const auto& [rows, items] : {std::pair{"scores", "values"}, {"failures", "cells"}})
        {
            for (const auto& row : review[rows])
            {
                review[row["name"].get<std::string>()] = row[items];
            }
        }
        return review;
    }
};

TEST_F(Reviews, TellZonesFromRegions)
{
    const auto review = Reviewed("zones.yaml five.yaml --objective 'survive single'");
    EXPECT_EQ(review["answer"], "Only one variant meets the objective: B (five).");
    EXPECT_EQ(review["why"].get<std::string>().find("A loses its quorum if region ams is lost."),
              0U);
    EXPECT_EQ(review["single_failures_survived"][0]["value"], 6);
    EXPECT_EQ(review["double_failures_survived"][0]["note"], "15 of 33 pairs");
    EXPECT_EQ(review["double_failures_survived"][1]["note"], "37 of 50 pairs");
    EXPECT_EQ(review["link-cut"][1]["brief"], "2 of 4 cut off");
    // With the leader in mad, a write takes 31 ms to it, 30 ms to its quorum, and two fsyncs.
    EXPECT_NEAR(review["write_mean_ms"][1]["value"].get<double>(), 63, 2);
    EXPECT_EQ(review["outage_ms"][0]["if_survived"], true);
    EXPECT_EQ(review["outage_ms"][0]["best"], review["outage_ms"][1]["best"]);
    // One healthy run, a lost region, and six kinds that hit either the leader or another member.
    // The worst failover is then repeated until it has 20 runs. Ten cuts are repaired.
    EXPECT_EQ(review["layouts"][0]["runs"], 14 + 19 + 10);
}

TEST_F(Reviews, DoNotRewardALayoutForTheFailuresThatItDoesNotSurvive)
{
    Write("two.yaml", "{topology: {members: 2}, default_link: {rtt: 1ms}}");
    Write("three.yaml", "{topology: {members: 3}, default_link: {rtt: 1ms}}");
    const auto review = Reviewed("two.yaml three.yaml");
    EXPECT_TRUE(review["answer"].get<std::string>().starts_with("With B")) << review["answer"];
    EXPECT_EQ(review["outage_ms"][0]["best"], false);
}

TEST_F(Reviews, NameAnOverloadInTheSummary)
{
    // The WAL alone needs 10/s x 10 KiB = 0.8 Mbit/s, and the backend as much.
    Write("slow.yaml",
          "{default_link: {rtt: 1ms}, member: {disk: {bandwidth: 1Mbps}}, "
          "workload: {value_size: 10KiB, rate: 10/s}}");
    const std::string why = Reviewed("slow.yaml")["why"];
    EXPECT_TRUE(why.starts_with("A is overloaded even without a failure.")) << why;
}

TEST_F(Reviews, DoNotCountAFailureAsSurvivedIfTheRestCannotServeTheLoad)
{
    // Without b, a gets the load of both, and every write crosses the link to c. It carries 4 Mbit/s / 16 KiB = 30 writes a second.
    Write("thin.yaml",
          "{topology: {type: stacked, members: [a, b, c], api_servers: [a, b]}, "
          "default_link: {rtt: 2ms}, links: {a-c: {rate: 4Mbps}}, workload: {value_size: 16KiB}}");
    EXPECT_EQ(Reviewed("thin.yaml --set workload.rate=13/s")["member-crash"][0]["lost"], 0);
    const auto review = Reviewed("thin.yaml --set workload.rate=18/s");
    EXPECT_EQ(review["member-crash"][0]["lost"], 1);
    EXPECT_EQ(review["member-crash"][0]["text"], "Load not served");
    // Without a failure, writes wait for that link only if a forwards them to c.
    const std::string why = review["why"];
    EXPECT_TRUE(why.starts_with("A is overloaded even without a failure while c leads.")) << why;
}

TEST_F(Reviews, NoticeALoadThatIsNotServedWhileOutagesRecur)
{
    // Without b, the quorum needs c, whose disk cannot take 35/s x 4 KiB = 1.15 Mbit/s.
    Write("disk.yaml",
          "{topology: {type: stacked, members: [a, b, c], api_servers: [a]}, "
          "default_link: {rtt: 2ms}, member_overrides: {c: {disk: {bandwidth: 1Mbps}}}, "
          "workload: {rate: 35/s, value_size: 4KiB}}");
    const auto review = Reviewed("disk.yaml");
    EXPECT_EQ(review["member-crash"][0]["lost"], 2) << "a has the API server";
}

TEST(FailureEffect, IsNoLeaderOnlyIfTheLastOutageIsNotOneOfMany)
{
    study::FailureRun run;
    run.summary.facts.outcomes.emplace();
    run.summary.facts.timelines.emplace().commit = {
        {.time = {std::chrono::seconds(90), std::chrono::seconds(100)}, .downAtEnd = true}};
    run.summary.facts.settling = {{std::chrono::seconds(50), std::chrono::seconds(100)}, true};
    EXPECT_EQ(study::EffectOf(run).outcome, study::FailureEffect::UNSTABLE);
    run.summary.facts.settling->keepsChanging = false;
    EXPECT_EQ(study::EffectOf(run).outcome, study::FailureEffect::NO_LEADER);
}

study::FailureEffect::Outcome
OutcomeOf(const Scenario& scenario)
{
    const auto simulate = [](const Scenario& each) { return RunScenario(each); };
    return study::EffectOf(study::RunUntilSettled(scenario, std::chrono::seconds(2), simulate))
        .outcome;
}

/// With a fault of a member at 5 s, while a leads.
study::FailureEffect::Outcome
OutcomeOnThinLinks(const std::string& type,
                   const std::string& member,
                   std::vector<std::string> settings)
{
    settings.emplace_back("leader=a");
    settings.push_back(R"(faults=[{"at":"5s","type":")" + type + R"(","target":")" + member +
                       R"("}])");
    return OutcomeOf(ReadScenarioFile(CASES + "thin-links.json", settings));
}

TEST(FailureEffect, IsASlightOverloadEvenIfItBeginsLate)
{
    // The rest gets the whole load only when the clients have given up the member.
    for (const char* type : {"pause", "power-off"})
    {
        EXPECT_EQ(OutcomeOnThinLinks(type, "a", {}), study::FailureEffect::OVERLOADED) << type;
        EXPECT_EQ(OutcomeOnThinLinks(type, "a", {"workload.rate=13/s"}),
                  study::FailureEffect::OUTAGE)
            << type;
    }
}

TEST(FailureEffect, IsAnOverloadIfOnlyReadsAreNotServed)
{
    // A link carries 1 MB/s / (50 kB and 3.7 % of headers) = 19.3 reads a second. Two remain.
    const auto outcomeAt = [](const std::string& rate) {
        return OutcomeOf(
            ReadScenarioText("{default_link: {rtt: 1ms, rate: 8Mbps}, transport: message, leader: "
                             "e1, default_interfaces: false, "
                             "workload: {put: 0, linearizable_range: 1, value_size: 50kB}, "
                             "faults: [{at: 5s, type: crash, target: e3}]}",
                             "reads.yaml",
                             {"workload.rate=" + rate}));
    };
    EXPECT_LT(outcomeAt("33/s"), study::FailureEffect::UNSTABLE);
    EXPECT_EQ(outcomeAt("45/s"), study::FailureEffect::OVERLOADED);
}

TEST(FailureEffect, IsAnOverloadOnlyIfTheQuorumNeedsTheSlowMember)
{
    const std::vector<std::string> toLeader = {"client.balancer=leader-aware",
                                               "workload.rate=20/s"};
    EXPECT_EQ(OutcomeOnThinLinks("crash", "b", toLeader), study::FailureEffect::OVERLOADED);
    EXPECT_EQ(OutcomeOnThinLinks("crash", "c", toLeader), study::FailureEffect::NONE);
}

TEST(FailureEffect, IsAnOverloadEvenIfTheBacklogOutlastsTheRun)
{
    // 240/s x 8 KiB = 15.7 Mbit/s must cross a link of 10. The last writes are faster, because the load has ended.
    const auto scenario = ReadScenarioText(
        "{topology: {type: stacked, members: [a, b, c], api_servers: [a, b]}, leader: c, "
        "transport: message, "
        "default_link: {rtt: 30ms, rate: 10Mbps}, workload: {rate: 120/s, value_size: 8KiB}, "
        "faults: [{at: 1s, type: link-down, link: a-b}]}",
        "witness.yaml");
    EXPECT_EQ(OutcomeOf(scenario), study::FailureEffect::OVERLOADED);
}

TEST_F(Reviews, WaitUntilABacklogHasLevelledOff)
{
    // At 91 % of the disks' limit, latency stays at one level for 25 s and then rises. A quota of 50 MB
    // would be reached after 11 s.
    const auto review =
        Reviewed(CASES + "busy-disks.json --rate 69/s --set member.quota_backend_bytes=50MB");
    EXPECT_EQ(review["single_failures_survived"][0]["value"], 7);
    const auto longRun =
        RunCase("busy-disks.json", {"workload.rate=23/s", "workload.duration=200s"});
    const double mean = longRun.phases.at("healthy").at("writes").latency.mean;
    EXPECT_NEAR(review["write_mean_ms"][0]["value"].get<double>(), mean, 0.1 * mean);
    const std::string assumed = review["assumed"];
    EXPECT_NE(assumed.find("never reaches its quota"), std::string::npos) << assumed;
}

TEST_F(Reviews, IgnoreTheQuotaOfASingleMember)
{
    // 30 writes of 100 kB a second would reach it within 1 s.
    Write("quota.yaml",
          "{topology: {type: stacked}, default_link: {rtt: 1ms}, workload: {value_size: 100kB}, "
          "member: {quota_backend_bytes: 0B}, member_overrides: {e2: {quota_backend_bytes: 2MB}}}");
    const auto review = Reviewed("quota.yaml");
    EXPECT_EQ(review["member-crash"][0]["lost"], 0);
    const std::string assumed = review["assumed"];
    EXPECT_NE(assumed.find("never reaches its quota"), std::string::npos) << assumed;
}

TEST(FailureRun, LastsUntilTheRecoveryHardlyAffectsLatency)
{
    // Large values queue up during the new leader's slow start. Later, a write takes one RTT of 125 ms at the leader,
    // and two at the follower. Disks and CPUs add about 10 ms.
    const auto scenario = ReadScenarioText(
        "{topology: {type: stacked, members: [a, b, c]}, leader: a, transport: message, "
        "default_link: {rtt: 125ms}, workload: {rate: 15/s, value_size: 200KiB}, "
        "faults: [{at: 1s, type: power-off, target: a}]}",
        "far.yaml");
    const auto run = study::RunUntilSettled(scenario, std::chrono::seconds(2), RunUnwatched);
    EXPECT_NEAR(run.summary.phases.at("degraded").at("writes").latency.mean, 197.5, 197.5 * 0.05);
}

TEST(FailureRun, FindsTheSameOutagesSoonerIfItMeasuresNoLatency)
{
    for (const char* fault : {"{at: 1s, for: 60s, type: link-down, link: a-b}",
                              "{at: 1s, for: 60s, type: partition, groups: [[a], [b, c]]}"})
    {
        const auto scenario = ReadScenarioText(
            std::string("{topology: {type: stacked, members: [a, b, c]}, leader: a, "
                        "default_link: {rtt: 20ms}, faults: [") +
                fault + "]}",
            "cut.yaml");
        const auto whole = study::RunUntilSettled(scenario, std::chrono::seconds(2), RunUnwatched);
        const auto brief = study::RunUntilSettled(scenario, {}, RunUnwatched);
        EXPECT_LT(brief.length, whole.length * 2 / 3) << fault;
        for (const char* metric : {"recovery_ms", "no_commit_ms", "cut_off_ms", "bad_s"})
        {
            const auto& path = study::MetricNamed(metric).path;
            EXPECT_EQ(study::EffectOf(brief).readings.at(path).value,
                      study::EffectOf(whole).readings.at(path).value)
                << fault << metric;
        }
    }
}

TEST_F(Reviews, DoNotSayThatAMemberLeadsIfAPolicyMayHaveReplacedIt)
{
    Write("prefer.yaml",
          "{topology: {type: stacked}, default_link: {rtt: 1ms}, leader_policy: {type: prefer, "
          "preferred: [e1]}}");
    const auto review = Reviewed("prefer.yaml --rate 3/s");
    const std::string run = review["member-crash"][0]["run"];
    const std::string title = review["runs"][run]["title"];
    EXPECT_TRUE(title.ends_with(" as the first leader")) << title;
}

TEST_F(Reviews, WaitForBurstsAfterAFailure)
{
    Write(
        "bursts.yaml",
        "{topology: {type: stacked}, default_link: {rtt: 2ms}, workload: {rate: 2/s, burst: 100}}");
    const auto review = Reviewed("bursts.yaml");
    EXPECT_EQ(review["single_failures_survived"][0]["value"], 7);
    EXPECT_TRUE(review.contains("degraded_write_mean_ms")) << "a burst comes every 50 s";
}

TEST_F(Reviews, StateWhatTheDegradedLatencyLeavesOut)
{
    // Round robin keeps using a member that has lost its link to the leader. A stacked API server has only one member.
    Write("external.yaml", "{topology: {members: 3}, default_link: {rtt: 1ms}}");
    const std::string assumed = Reviewed("external.yaml zones.yaml")["assumed"];
    EXPECT_NE(assumed.find("in A, degraded latency leaves out"), std::string::npos) << assumed;
    EXPECT_NE(assumed.find("no member lags"), std::string::npos) << assumed;
}

TEST_F(Reviews, SayWhenTheDegradedLatencyLeavesOutApiServers)
{
    // A cut link leaves a member without a leader, and round robin keeps using it.
    Write("three.yaml", "{topology: {type: stacked, members: 3}, default_link: {rtt: 1ms}}");
    for (const std::string endpoints : {"local", "all"})
    {
        const auto assumed = Reviewed("three.yaml --set client.endpoints=" + endpoints)["assumed"];
        EXPECT_EQ(assumed.dump().find("partly cut off") != std::string::npos, endpoints == "all");
    }
}

TEST_F(Reviews, TellMembersApartByTheirSettings)
{
    const auto review =
        Reviewed("zones.yaml --set member_overrides.c1.disk.sync_times='p50 20ms, p99 21ms'");
    // Without one of the fast members, every write waits for the slow disk.
    EXPECT_GT(review["degraded_write_mean_ms"][0]["value"], 20);
}

TEST_F(Reviews, DoNotLetALostQuorumOrAMissingValuePassABound)
{
    Reviewed("zones.yaml --objective 'outage_ms <= 5s'", 5);
    Reviewed("zones.yaml --objective 'outage_ms <= 5s' --objective 'survive site-loss'");
    Reviewed("zones.yaml --objective 'outage_ms <= 0.5 s' --objective 'survive site-loss'", 5);
    Reviewed("zones.yaml --objective 'no_quorum_ms <= 1min' --objective 'survive site-loss'", 5);
    Reviewed("zones.yaml --objective 'downtime_min <= 1h'", 5);
    Write("one.yaml",
          "{topology: {type: stacked, sites: {dc: [e1, e2, e3]}}, default_link: {rtt: 1ms}}");
    Reviewed("one.yaml --objective 'survive two-sites'", 5);
}

TEST_F(Reviews, NameTheLossOfTheOnlyApiServer)
{
    const auto review = Reviewed("lan --objective 'outage_ms<=1min'", 5);
    EXPECT_EQ(review["node-loss"][0]["brief"], "NO API SERVER");
    EXPECT_EQ(review["single_failures_survived"][0]["value"], 3);
    // gRPC pings after 30 s, and waits for 10 s.
    EXPECT_EQ(review["member-hang"][0]["text"], "40 s partial outage");
}

TEST_F(Reviews, WaitForTheLeasesOfKubernetes)
{
    // The lease lasts 15 s, and is renewed and polled every 2 s, with jitter.
    const auto review = Reviewed("zones.yaml --set kubernetes={}");
    EXPECT_NEAR(review["disrupted_s"][0]["value"].get<double>(), 19, 4);
}

TEST_F(Reviews, WaitForTheLongerLeaseOfTheScheduler)
{
    const auto review = Reviewed("zones.yaml --set kubernetes.leader_election.preset=openshift");
    const std::string run = review["member-crash"][0]["run"];
    EXPECT_GT(review["runs"][run]["timeline"]["until"], 137'000);
}

TEST_F(Reviews, WaitForAProxyThatSeldomLooksForTheLeader)
{
    const auto review = Reviewed(
        "zones.yaml --set proxy.listen_port=2400 --set proxy.discovery_interval=10m --rate 1/s");
    EXPECT_EQ(review["member-hang"][0]["lost"], 0);
}

TEST_F(Reviews, MeasureEnoughWritesAmongManyReads)
{
    // 50 writes take 167 s if one in a hundred of 30 requests per second is a write.
    const auto review = Reviewed("zones.yaml --set workload.linearizable_range=99 --set "
                                 "workload.arrivals=even --set workload.staggered=false");
    const std::string run = review["member-crash"][0]["run"];
    EXPECT_GT(review["runs"][run]["timeline"]["until"], 167'000);
}

TEST_F(Reviews, ForgetARegionWhoseLastNodeIsRemoved)
{
    Write("two.yaml",
          "{extends: three.yaml, topology: {regions: {north: [ams, bru], south: [mad]}}}");
    ASSERT_EQ(Run("change two.yaml remove node=mad1 --out one.yaml").code, 0);
    EXPECT_EQ(Reviewed("one.yaml")["region-loss"][0]["total"], 1);
}

TEST_F(Reviews, LetNoTrafficPassASiteThatIsCutOff)
{
    Write("hub.yaml", "{topology: {type: stacked}, links: {e1-e2: {rtt: 5ms}, e1-e3: {rtt: 5ms}}}");
    const auto cell = Reviewed("hub.yaml")["site-cut"][0];
    EXPECT_EQ(cell["text"], "Quorum lost");
    EXPECT_EQ(cell["lost"], 1);
}

TEST_F(Reviews, AreTheSameOnAnyNumberOfCoresAndReportNoLocalPath)
{
    const auto review = "review --json -n 2 " + (m_directory / "zones.yaml").string();
    EXPECT_EQ(Run(review + " -j 1").out, Run(review + " -j 3").out);
    ASSERT_EQ(Run("report results/review").code, 0);
    const auto report = Contents(m_directory / "report.html");
    EXPECT_NE(report.find("etcdlab run zones.yaml --set leader="), std::string::npos);
    EXPECT_EQ(report.find(m_directory.string()), std::string::npos);
    Write("results/review/review.json", "{}");
    EXPECT_EQ(Run("report results/review").code, 1);
}

TEST_F(Reviews, TakeThePlacementsOfAdvise)
{
    ASSERT_EQ(Run("advise three-regions --layouts best").code, 0);
    EXPECT_EQ(Reviewed("best/choice-1.yaml")["site-loss"][0]["lost"], 0);
}

TEST_F(Reviews, ShareTheirObjectivesWithRunAndCompare)
{
    const std::string lost = " --duration 4s --fault site-loss:ams@2s";
    EXPECT_EQ(Run("run zones.yaml" + lost).code, 0);
    EXPECT_EQ(Run("run zones.yaml --objective 'outage_ms<=1h' -o kept" + lost).code, 5);
    EXPECT_TRUE(std::filesystem::exists(m_directory / "kept/summary.json"));
    EXPECT_EQ(Run("compare zones.yaml three.yaml --objective 'survive site-loss'" + lost).code, 0);
    EXPECT_EQ(Run("compare results/zones results/three --objective 'survive two-nodes'").code, 5);
    const auto healthy = Run("run zones.yaml --duration 1s --json --objective 'outage_ms<=5s' "
                             "--objective 'write_mean_ms<1ms'");
    EXPECT_EQ(nlohmann::json::parse(healthy.out)["objectives"][0]["met"],
              nlohmann::json({{"outage_ms", nullptr}, {"write_mean_ms", false}}));
}

TEST_F(Reviews, DoNotChooseBetweenFailureRates)
{
    Write("rare.yaml",
          "extends: zones.yaml\nfailure_rates: {node-loss: {per_year: 1, repair: 1h}}");
    Write("often.yaml", "extends: rare.yaml\nfailure_rates: {node-loss: {per_year: 3}}");
    const std::string assumed = Reviewed("rare.yaml often.yaml")["assumed"];
    EXPECT_NE(assumed.find("in B, other failure rates than in A"), std::string::npos) << assumed;
    const auto outcome = Run("review rare.yaml often.yaml zones.yaml");
    EXPECT_EQ(outcome.code, 2);
    EXPECT_TRUE(outcome.err.starts_with("zones.yaml: expected a failure rate")) << outcome.err;
}

TEST_F(Reviews, HoldAnObjectiveAgainstTheSlowestLeader)
{
    // A write from e1 takes one RTT to its quorum if e1 leads, and two of 40 ms if e3 does.
    Write("far.yaml",
          "{topology: {type: stacked, api_servers: [e1]}, default_link: {rtt: 40ms}, "
          "links: {e1-e2: {rtt: 1ms}}, transport: message, objectives: [write_mean_ms <= 60ms]}");
    EXPECT_EQ(Run("run far.yaml").code, 5);
    EXPECT_EQ(Run("run far.yaml --set leader=e1").code, 0);
}

TEST_F(Reviews, RefuseWrongInputWithItsLine)
{
    for (const auto& [line, cause] :
         {std::pair{"objectives: [outage <= 5s]", "outage_ms"},
          {"objectives: [outage_ms >= 5s]", "expected <="},
          {"objectives: ['outage_ms <= 1,5s']", "1.5s"},
          {"objectives: [survive site-los]", "did you mean"},
          {"objectives: {outage_ms: 5s}", "expected a list"},
          {"failure_rates: {node-loss: {per_year: 2}}", "no repair"},
          {"failure_rates: {node: {per_year: 2, repair: 1h}}", "node-loss"},
          {"topology: {regions: {eu: [a]}}", "already in region ams"},
          {"topology: {regions: {eu: [d]}}", "unknown site"},
          {"topology: {regions: {a1: []}}", "no site, node or router"}})
    {
        Write("bad.yaml", std::string("extends: zones.yaml\n") + line);
        const auto outcome = Run("review bad.yaml");
        EXPECT_EQ(outcome.code, 2) << line;
        EXPECT_TRUE(outcome.err.starts_with("bad.yaml:2")) << outcome.err;
        EXPECT_NE(outcome.err.find(cause), std::string::npos) << outcome.err;
    }
    EXPECT_EQ(Run("review zones.yaml --failure-rate node-loss=2,12").code, 2);
}

} // namespace
} // namespace etcdlab
