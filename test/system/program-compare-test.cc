// SPDX-License-Identifier: GPL-2.0-only
// etcdlab compare as people use it.
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <filesystem>
#include <map>
#include <string>

namespace
{

namespace fs = std::filesystem;
using etcdlab::Contents;

using Program = etcdlab::ProgramFixture;

TEST_F(Program, CompareRunsScenariosAndReadsResults)
{
    ASSERT_EQ(Run("run SCENARIOS/baseline.json -o results/kept --set workload.count=30").code, 0);
    const auto run = Run("compare results/kept SCENARIOS/optimised.json --set workload.count=30");
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_NE(run.out.find("210 ms instead of 450 ms"), std::string::npos) << run.out;
    EXPECT_TRUE(fs::exists(m_directory / "results" / "optimised" / "summary.json"));
}

TEST_F(Program, CompareRefusesToOverwriteWhatItCompares)
{
    fs::create_directory(m_directory / "other");
    Write("a.json", R"({"extends": ")" ETCDLAB_SOURCE_DIR R"(/scenarios/baseline.json"})");
    Write("other/a.json", R"({"extends": "../a.json"})");
    for (const char* second : {"other/a.json", "a.json", "./a.json"})
    {
        const auto run = Run(std::string("compare a.json ") + second);
        EXPECT_EQ(run.code, 2);
        EXPECT_EQ(run.err,
                  std::string("both a.json and ") + second +
                      " are called \"a\", so their results would go to the same directory: give "
                      "one of them another `name`, or run it with --out\n");
    }
    EXPECT_EQ(Run("compare a.json SCENARIOS/optimised.json --set name=x").code, 2);
    EXPECT_FALSE(fs::exists(m_directory / "results"));
}

TEST_F(Program, CompareRefusesToOverwriteAResultItReads)
{
    ASSERT_EQ(Run("run SCENARIOS/baseline.json --set workload.count=3").code, 0);
    const auto before = Contents(m_directory / "results/baseline/summary.json");
    for (const char* result : {"results/baseline", "results/baseline/summary.json"})
    {
        const auto run = Run(std::string("compare ") + result + " SCENARIOS/baseline.json");
        EXPECT_EQ(run.code, 2);
        EXPECT_TRUE(run.err.starts_with("results/baseline/summary.json: this file is an input"))
            << run.err;
    }
    EXPECT_EQ(Contents(m_directory / "results/baseline/summary.json"), before);
    EXPECT_EQ(Run("compare results/baseline results/baseline").code, 0); // nothing is written
    EXPECT_EQ(Run("compare results/baseline SCENARIOS/baseline.json -o new").code, 0);
}

TEST_F(Program, CompareTellsDifferencesOverSeveralSeeds)
{
    const std::string few = " --set workload.count=30";
    const auto run = Run(
        "compare SCENARIOS/optimised.json SCENARIOS/optimised-nagle.json --replications 3" + few);
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_NE(run.out.find("Means over 3 seeds"), std::string::npos) << run.out;
    // A request that waits for the acknowledgement of gRPC's own frame: a round trip to the leader.
    EXPECT_NE(run.out.find("210 ms instead of 260 ms"), std::string::npos) << run.out;
    EXPECT_TRUE(fs::exists(m_directory / "results" / "optimised" / "summary.json"));
    ASSERT_EQ(Run("run SCENARIOS/optimised.json --set seed=3 --out third" + few).code, 0);
    EXPECT_EQ(Contents(m_directory / "results/optimised/seed-3/requests.csv"),
              Contents(m_directory / "third/requests.csv"));
    EXPECT_EQ(Run("compare results/optimised SCENARIOS/baseline.json --replications 3").err,
              "results/optimised: --replications needs either only scenarios or only results, but "
              "this is the result of "
              "a run\n");

    EXPECT_EQ(Run("compare SCENARIOS/baseline.json SCENARIOS/optimised.json --replications 0").code,
              2);
}

TEST_F(Program, CompareReadsSavedSeedsAndNoticesOutdatedOnes)
{
    const std::string command = "compare lan --vary member.disk=ssd,hdd --set transport=message "
                                "--set workload.count=50 --json -n ";
    const auto simulated = nlohmann::json::parse(Run(command + "3").out);
    const std::string saved = "compare results/lan-disk=ssd results/lan-disk=hdd --json -n ";
    EXPECT_EQ(nlohmann::json::parse(Run(saved + "3").out)["figures"], simulated["figures"]);
    EXPECT_EQ(simulated["figures"].back()["figure"], "throughput, 1/s");
    EXPECT_EQ(Run(saved + "4").code, 2);

    EXPECT_EQ(Run(command + "2").err.find("earlier comparison"), std::string::npos);
    EXPECT_NE(Run(command + "2 --set default_link.rtt=1ms").err.find("earlier comparison"),
              std::string::npos);
}

TEST_F(Program, CompareSaysThatTwoScenariosAreTheSame)
{
    Write("copy.json", R"({"extends": "leader-crash"})");
    const auto text = Run("compare leader-crash copy.json --set transport=message").out;
    EXPECT_TRUE(text.starts_with("There is no clear difference")) << text;
}

TEST_F(Program, APlanIsNotTakenForAScenario)
{
    Write("plan.json", R"({"scenario": "lan", "metrics": {"ok": "/requests/ok"}, "axes": []})");
    EXPECT_NE(Run("compare lan plan.json").err.find("found a plan"), std::string::npos);
}

TEST_F(Program, CompareKeepsWhatEndedAndSaysThatItIsAPart)
{
    // Ctrl-C long before all is done, once the fourth seed has a result.
    const std::string scenarios = ETCDLAB_SOURCE_DIR "/scenarios/";
    Shell("{ timeout --foreground --signal=INT 600 '" ETCDLAB_PROGRAM "' compare " + scenarios +
          "optimised.json " + scenarios +
          "baseline.json --replications 10000 --set workload.count=3 >cut 2>why & }; "
          "while kill -0 $! && ! test -d results/baseline/seed-4; do sleep 0.1; done; kill -INT "
          "$!; wait");
    const auto cut = Contents(m_directory / "cut");
    EXPECT_NE(cut.find("\nPARTIAL: "), std::string::npos) << cut;
    EXPECT_NE(cut.find("of the 10000 seeds."), std::string::npos) << cut;
    EXPECT_NE(cut.find(" to 10000: interrupted\n"), std::string::npos) << cut;
    EXPECT_NE(cut.find("210 ms instead of 450 ms"), std::string::npos) << cut;
    EXPECT_NE(Contents(m_directory / "why")
                  .find(" of 10000 seeds have a result. The first without one is seed "),
              std::string::npos);
    EXPECT_EQ(Run("run results/optimised/scenario.json --out again").code, 0)
        << "the first seed's result is kept";

    // Nobody hears from each other within a heartbeat's time: no leader, with any seed.
    const auto none = Run(
        "compare SCENARIOS/optimised.json SCENARIOS/lan.json --replications 2 --set "
        "workload.count=3 "
        "--set member.election_timeout=50ms --set member.heartbeat_interval=10ms --set leader=");
    EXPECT_EQ(none.code, 1) << none.out << none.err;
    EXPECT_EQ(none.out, "");
    EXPECT_NE(
        none.err.find("0 of 2 seeds have a result. The first without one is seed 1: optimised: "),
        std::string::npos)
        << none.err;
}

TEST_F(Program, CompareSaysEachWarningOnce)
{
    const std::string few =
        " --set workload.count=3 --set workload.warmup=0 --set 'member.disk.sync_times=p99 5ms'";
    const auto run = Run("compare SCENARIOS/baseline.json SCENARIOS/optimised.json" + few);
    EXPECT_EQ(run.code, 0);
    EXPECT_EQ(run.err, Run("run SCENARIOS/baseline.json" + few).err);
    EXPECT_NE(run.err.find("warning: "), std::string::npos) << run.err;
}

TEST_F(Program, CompareSetsTheWaysOfClientsSideBySide)
{
    const auto run = Run("compare SCENARIOS/baseline.json --clients --json --proxy-restart 3s "
                         "--set transport=message");
    ASSERT_EQ(run.code, 0) << run.err;
    const auto all = nlohmann::json::parse(run.out)["baseline"];
    std::map<std::string, nlohmann::json> ways;
    for (const auto& way : all)
    {
        ways[way["clients"]] = way;
    }
    ASSERT_EQ(all.size(), 6U);
    const auto put = [&](const std::string& way) {
        return ways.at(way)["latency_ms"]["put"].get<double>();
    };
    EXPECT_NEAR(put("round-robin"), 450, 0.1);
    // With e3 leading: through e1 250 + 160, e2 50 + 160, e3 110, and 160 to the nearest follower.
    EXPECT_NEAR(put("round-robin, e3 leads"), (410. + 210 + 110) / 3 + 160, 0.1);
    for (const char* way : {"leader proxy", "leader-aware", "leader-aware-responses", "nearest"})
    {
        EXPECT_NEAR(put(way), 210, 0.1) << way; // e2 leads, and is nearest
        EXPECT_EQ(ways.at(way)["share_at_leader"], 1) << way;
        EXPECT_EQ(ways.at(way)["follower_paused"]["late"], 0) << way;
    }
    // A third of the puts, until the keepalive of 30 + 10 s gives up the connection.
    // Random arrivals add a few that queue up while the quorum needs the far member.
    EXPECT_GT(ways.at("round-robin")["follower_paused"]["late"], 40. / 60 / 3 - 0.01);
    EXPECT_LT(ways.at("round-robin")["follower_paused"]["late"], 0.25);
    // Nobody tells a client of the new leader while the old one hangs: it looks every 30 s, or waits for the keepalive.
    const auto silence = [&](const char* way) {
        return ways.at(way)["leader_paused"]["no_answer_s"].get<double>();
    };
    EXPECT_GT(silence("leader-aware"), 5);
    EXPECT_LT(silence("leader-aware"), 30 + 5);
    EXPECT_NEAR(silence("leader-aware-responses"), 40, 1);
    EXPECT_LT(silence("round-robin"), 5);
    // gRPC tries again at once, then 1, 2.6 and 5.16 s after (each pause 1.6 times the last, +- 20 %). The proxy is back at 3.
    EXPECT_NEAR(ways.at("leader proxy")["proxy_dies"]["no_answer_s"], 5.16, 1.4);

    EXPECT_EQ(Run("compare SCENARIOS/baseline.json").code, 2);
    EXPECT_EQ(Run("compare SCENARIOS/helm-baseline.json --clients").code, 2);
    EXPECT_EQ(Run("compare SCENARIOS/baseline.json --clients --proxy-restart soon").code, 2);
    EXPECT_EQ(Run("compare SCENARIOS/baseline.json --clients --replications 3").code, 2);
    EXPECT_EQ(Run("compare SCENARIOS/baseline.json SCENARIOS/baseline.json --clients").code, 2);
    // Nobody follows a single member.
    const auto one = Run("compare SCENARIOS/lan.json --clients --json --set topology.members=1");
    ASSERT_EQ(one.code, 0) << one.err;
    EXPECT_FALSE(nlohmann::json::parse(one.out)["lan"][0].contains("follower_paused"));
}

TEST_F(Program, CompareReadsEveryScenarioBeforeItRunsTheFirst)
{
    Write("wrong.json", "{\"leader\": \"nobody\"}");
    const auto run = Run("compare SCENARIOS/baseline.json wrong.json");
    EXPECT_EQ(run.code, 2);
    EXPECT_FALSE(fs::exists(m_directory / "results"));
}

} // namespace
