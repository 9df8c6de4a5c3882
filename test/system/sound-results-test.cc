// SPDX-License-Identifier: GPL-2.0-only
// Ordinary questions whose results are easy to get wrong. Most tests have a second input of the same class.
#include "analysis/closed-form/scenario-form.h"
#include "analysis/results/warnings/warnings.h"
#include "test/system/cases.h"
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>

namespace etcdlab
{
namespace
{

TEST(SteadyState, LeavesOutSlowStart)
{
    // Through nyc: 72 ms to the leader, 14 ms to its quorum, and a few fsyncs of 0.8 to 2.5 ms.
    for (const double rate : {500, 1500})
    {
        const auto run =
            RunCase("three-cities.json", {"workload.rate=" + FormatNumber(rate, "/s")});
        EXPECT_NEAR(Puts(run).p99, 100, 10) << rate;
        EXPECT_EQ(run.facts.offeredPerSecond, 3 * rate);
        EXPECT_NEAR(run.throughputPerSecond, 3 * rate, 1e-3);
        EXPECT_TRUE(run.facts.warnings.empty()) << run.facts.warnings.front().message;
    }
}

TEST(SteadyState, KeepsAGivenLengthAndWarns)
{
    const auto run = RunCase("three-cities.json",
                             {"workload.rate=500/s", "workload.count=300", "workload.warmup=30"});
    EXPECT_EQ(run.ok + run.warmup, 3 * 330U);
    EXPECT_TRUE(Warns(run, "too-short"));
}

TEST(SteadyState, NeedsALostRetransmission)
{
    // 1000 puts meet five losses on each link, which fast retransmit hides. The rarer timeouts of 200 ms decide the p99.
    for (const auto* rtt : {"default_link.rtt=1ms", "default_link.rtt=4ms"})
    {
        EXPECT_TRUE(Warns(
            RunCase("reference-lan",
                    {rtt, "default_link.loss=0.5%", "workload.rate=1500/s", "workload.count=1000"}),
            "rare-events"));
    }
}

TEST(SteadyState, HoldsOnALossyLan)
{
    // 0.1 % loss leaves a window of about 39 segments, or 28 MB/s at an RTT of 2 ms. That is ten times
    // the load, so the mean stays near that without loss, also in a long run.
    const auto mean = [](const std::string& loss) {
        return Puts(RunCase("lan",
                            {"default_link.rtt=2ms",
                             "default_link.loss=" + loss,
                             "member.disk=hdd",
                             "workload.concurrency=200",
                             "workload.duration=15s"}))
            .mean;
    };
    EXPECT_NEAR(mean("0.1%") / mean("0%"), 1, 0.08);
}

TEST(SteadyState, IsFoundAgainFromTheSavedScenario)
{
    const auto scenario = ReadScenarioFile("lan", {"transport=message", "workload.count=auto"});
    const auto saved = ReadScenarioText(EffectiveScenario(scenario), "saved");
    EXPECT_EQ(saved, scenario);
    EXPECT_TRUE(saved.AutomaticLengths().count);
    auto changed = scenario;
    changed.workload.count = 50;
    EXPECT_EQ(RunChecked(changed).summary.ok, 50U) << "what a program sets is fixed";
}

TEST(SteadyState, LastsForADuration)
{
    EXPECT_EQ(RunCase("lan", {"workload.rate=200/s", "workload.duration=2.5s"}).ok, 500U);
    // Rounds of 710, 210 and 430 ms: ten fit, and the next request begins in time.
    EXPECT_EQ(RunCase("baseline", {"workload.duration=13.6s"}).ok, 31U);
}

TEST(SteadyState, ThroughputHasNoRampUpOrDrain)
{
    const auto closed =
        RunCase("reference-benchmark",
                {"workload.concurrency=1000", "workload.count=3000", "workload.warmup=3000"});
    const double little = 1000 / (Puts(closed).mean / 1000); // Little's law
    EXPECT_NEAR(closed.throughputPerSecond, little, little * 0.03);
    const auto open =
        RunCase("lan", {"default_link.rtt=100ms", "workload.rate=100/s", "until.within=1%"});
    EXPECT_NEAR(open.throughputPerSecond, 100, 1e-3);
}

TEST(Until, IsNotMetInATransient)
{
    // Two RTTs of 30 ms, and the fsyncs.
    for (const auto* clients : {"workload.concurrency=256", "workload.concurrency=128"})
    {
        EXPECT_NEAR(Puts(RunCase("until-quantile.json", {"until.metric=p50", clients})).p50, 65, 2);
    }
}

TEST(Until, IsNotMetWhileLatencyDrifts)
{
    for (const auto* rate : {"workload.rate=107/s", "workload.rate=107.5/s"})
    {
        const auto run = RunCase("until-saturated.json", {"until.within=1%", rate});
        EXPECT_FALSE(run.facts.until->met) << rate;
        EXPECT_TRUE(Warns(run, "until-not-met"));
    }
}

TEST(Until, WaitsForTheTailThatTheScenarioDescribes)
{
    for (const auto* seed : {"seed=1", "seed=7"})
    {
        EXPECT_NEAR(Puts(RunCase("until-disk-tail.json", {"until.within=1%", seed})).mean, 60, 2);
    }
}

TEST(LinkFaults, KeepTheReturnDelay)
{
    EXPECT_NEAR(Puts(RunCase("return-delay.json")).min, 100, 0.1);
    EXPECT_NEAR(
        Puts(RunCase("return-delay.json",
                     {R"(faults=[{"at":"1s","type":"link-down","link":"e1-api","for":"1us"}])"}))
            .min,
        100,
        0.1);
}

class SoundProgram : public ProgramFixture
{
  protected:
    static void ExpectIn(const std::string& text, const std::string& part)
    {
        EXPECT_NE(text.find(part), std::string::npos) << part << " is not in:\n" << text;
    }
};

TEST_F(SoundProgram, ASweepHasItsWarningsInAColumn)
{
    ExpectIn(Run("sweep " + CASES + "until-unmet-plan.json -o a.db").out, "[until-not-met]");
    const auto csv = Run("export csv a.db").out;
    ExpectIn(csv, ",scenario,warnings\n");
    ExpectIn(csv, "until-not-met");
}

TEST_F(SoundProgram, APlanMayHaveAMetricCalledWarnings)
{
    const auto sweep = [this](const std::string& members) {
        Write(
            "plan.json",
            R"({"scenario": "lan", "settings": {"transport": "message", "workload.count": 20}, "metrics": {"warnings": "write_mean_ms"}, "axes": [{"grid": {"topology.members": )" +
                members + "}}]}");
        return Run("sweep plan.json -o a.db").out;
    };
    ExpectIn(sweep("[3]"), "Warning for 1 of 1 run");
    ExpectIn(sweep("[5, 3]"), "Warning for 2 of 2 runs");
    const auto csv = Run("export csv a.db").out;
    ExpectIn(csv, ",warnings,status,");
    ExpectIn(csv, ",scenario,warnings_2\n");
}

TEST_F(SoundProgram, ASweepSaysThatAMeanIsOfTheSurvivors)
{
    const auto text = Run("sweep " + CASES + "failed-install-plan.json -o a.db").out;
    EXPECT_TRUE(text.starts_with("1 of 3 runs has no install_s")) << text;
    ExpectIn(text, "[release-failed]");
}

TEST_F(SoundProgram, ChangeAsksAboutACommaAndNamesAnAssumedUnit)
{
    for (const auto* change :
         {"crash member=e1 at=1,500", "set path=default_link.rtt value=2,000ms"})
    {
        const auto asked = Run(std::string("change lan ") + change);
        EXPECT_EQ(asked.code, 2);
        ExpectIn(asked.err, "comma");
    }
    ExpectIn(Run("change lan crash member=e1 at=10").err, "read as 10ms");
    EXPECT_EQ(Run("change lan crash member=e1 at=1,5s").err, "");
}

TEST_F(SoundProgram, TimersDoNotTakeAnUnknownTailForAHarmlessOne)
{
    for (const auto* more : {"", " --set member_overrides.m1.disk=ssd"})
    {
        const auto advice = Run("advise " + CASES + "only-p99-known.json --timers" + more).out;
        ExpectIn(advice, "unknown");
        ExpectIn(advice, "[assumed-disk-tail]");
        EXPECT_EQ(advice.find("<0.001"), std::string::npos) << advice;
    }
}

TEST_F(SoundProgram, TimersDoNotTakeAShorterTimeoutForASaferOne)
{
    Write("wan.yaml",
          "transport: message\ndefault_link: {rtt: 30ms, loss: 0.1%}\nworkload: {rate: "
          "10/s}\nmember: {disk: {sync_times: 'p50 1ms, p99 6ms, p99.9 20ms, p99.999 300ms'}}\n");
    const auto advice = Run("advise wan.yaml --timers").out;
    ExpectIn(advice, "--election-timeout 1000 is best");
    ExpectIn(advice, "0 or more  unknown");
}

TEST(Formulas, CountADiskThatIsGivenByPercentiles)
{
    // From 10 to 20 ms and from 20 to 40 ms, half of the fsyncs each. The upper half has the mean
    // 20 / ln 2 = 28.9 ms. The lower one is 10 ms / (1 - share), with the mean 20 ln 2 = 13.9 ms.
    const auto meanWith = [](const std::string& disk) {
        const auto scenario =
            ReadScenarioFile("lan", {"topology.members=1", "member.disk=" + disk});
        return MakeScenarioForm(scenario, {.leader = "e1"}).MeanMilliseconds("put");
    };
    EXPECT_NEAR(meanWith(R"({"sync_times": "p50 20ms"})") - meanWith("ideal"), 21.36, 0.05);
}

TEST_F(SoundProgram, ImportKeepsTheRarestFsyncs)
{
    ASSERT_EQ(Shell("for i in 1 2 3; do sed s/a1/a$i/ '" + CASES + "long-tail.txt' >m$i.txt; done"),
              0);
    ExpectIn(Run("import m?.txt --seconds 604800 -o t.json").out, "the 9 fsyncs of m1 above");
    const auto advice =
        nlohmann::json::parse(Run("advise t.json --timers --json --set workload.rate=30/s").out);
    const auto choice = std::ranges::find_if(
        advice["choices"], [](const auto& each) { return each["election_timeout_ms"] == 4000; });
    ASSERT_NE(choice, advice["choices"].end());
    // 28 fsyncs of the leader in a week exceed 4.096 s, which is 120 in a month.
    EXPECT_NEAR((*choice)["false_elections_per_month"]["mean"].get<double>(), 120, 40);
}

TEST_F(SoundProgram, AClosedLoopSaysWhatItsMeanIsOf)
{
    // One request in flight from each, of 2 and 20 ms: 10 of 11 requests are of the first.
    const std::string run = "run baseline --set transport=message --set links=null --set "
                            "default_link.rtt=2ms --set topology.members=1 --set "
                            "topology.api_servers=2 --set leader=e1 --set links.api2-e1.rtt=20ms";
    ExpectIn(Run(run).out, "While all were active, mean latency was 3.");
    EXPECT_TRUE(
        Run(run + " --set workload.duration=1s").out.starts_with("Mean write latency was 3."));
}

TEST_F(SoundProgram, ImportNeverTurnsALowRateIntoFullSpeed)
{
    const auto rate = [&](const std::string& more) {
        EXPECT_EQ(Run("import " + CASES + "young-member.txt -o o.json --force" + more).code, 0);
        return ReadScenarioFile((m_directory / "o.json").string()).workload.rate;
    };
    // 2288 requests, and 132.6 s from the start to the last garbage collection.
    EXPECT_NEAR(rate(""), 17.3, 0.1);
    EXPECT_NEAR(rate(" --seconds 22880000"), 1e-4, 1e-6);
}

TEST_F(SoundProgram, AnIncompleteCaptureIsAnError)
{
    EXPECT_EQ(Shell("trap '' XFSZ; ulimit -f 8; '" ETCDLAB_PROGRAM
                    "' run lan --set workload.count=50 --pcap packets 2>errors"),
              1);
    ExpectIn(Contents(m_directory / "errors"), "File too large [packets/");
}

TEST_F(SoundProgram, CapacityIsThatOfTheSlowestLink)
{
    const auto json = nlohmann::json::parse(
        Run("capacity " + CASES + "until-saturated.json --json -o c.html").out);
    EXPECT_NEAR(json["capacity_per_s"].get<double>(), 105, 5);
    EXPECT_EQ(json["bottleneck"]["at"], "api to e1");
    ExpectIn(Contents(m_directory / "c.html"), "Latency against throughput");

    const auto none = nlohmann::json::parse(
        Run("capacity " + CASES + "until-saturated.json --json --p99 50ms").out);
    EXPECT_TRUE(none["capacity_per_s"].is_null()) << "two RTTs are 200 ms";
    EXPECT_EQ(Run("capacity leader-crash").code, 2);
}

TEST_F(SoundProgram, CapacityDoesNotDependOnTheQuota)
{
    // 1 Mbit/s carries about 107 puts of 1 KiB a second. Each run of the search writes over 500 kB.
    const auto json = nlohmann::json::parse(
        Run("capacity " + CASES +
            "until-saturated.json --json --set member.quota_backend_bytes=500kB "
            "--set member_overrides.e2.quota_backend_bytes=400kB")
            .out);
    EXPECT_NEAR(json["capacity_per_s"].get<double>(), 105, 5);
}

TEST_F(SoundProgram, CapacityBlamesFsyncsThatRunBackToBack)
{
    // An fsync takes about 10 ms, so at some hundred writes per second the disk never rests.
    const auto json = nlohmann::json::parse(
        Run("capacity lan --json --set member.disk=hdd --set leader=e1 --p99 95ms").out);
    EXPECT_EQ(json.at("bottleneck").at("resource"), "disk");
    EXPECT_GT(json.at("bottleneck").at("utilization"), 0.9);
}

TEST_F(SoundProgram, CapacityBlamesNoResourceForATimeoutBelowTheLatency)
{
    // A write takes an RTT at any rate.
    const auto json = nlohmann::json::parse(
        Run("capacity lan --json --set transport=message --set topology.members=1 "
            "--set default_link.rtt=150ms --set client.timeout=100ms")
            .out);
    EXPECT_TRUE(json.at("capacity_per_s").is_null());
    EXPECT_TRUE(json.at("bottleneck").is_null());
    EXPECT_PRED_FORMAT2(testing::IsSubstring,
                        R"(requests fail with "context deadline exceeded")",
                        json.at("answer").get<std::string>());
}

TEST_F(SoundProgram, ACapacityHoldsInALongerRun)
{
    const std::string slow = " lan --set transport=message --set member.cpu.cores=1 --set "
                             "member.cpu.request=2ms --set member.cpu.message=1ms";
    const auto json = nlohmann::json::parse(Run("capacity --json" + slow).out);
    const auto at = [&](double share) {
        const auto rate = std::to_string(share * json["capacity_per_s"].get<double>());
        return Run("run" + slow + " --set workload.count=20000 --set workload.rate=" + rate + "/s")
            .out;
    };
    ExpectIn(at(1), "(20,000 successful requests)");
    EXPECT_TRUE(at(1.15).starts_with("Overloaded"));
}

} // namespace
} // namespace etcdlab
