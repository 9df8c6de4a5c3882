// SPDX-License-Identifier: GPL-2.0-only
// etcdlab advise as people use it.
#include "analysis/app/server/advice-answer.h"
#include "analysis/results/availability.h"
#include "test/system/program-fixture.h"
#include "test/system/runs.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <sstream>
#include <string>

namespace
{

/// Only the RTTs then take time.
const std::string IDEAL_MACHINES = " --set member.disk=ideal --set member.cpu=ideal";

using Program = etcdlab::ProgramFixture;
using nlohmann::json;

bool
Has(const std::string& text, const std::string& part)
{
    return text.find(part) != std::string::npos;
}

// "paris x2, rome" has two of three members in paris.
std::size_t
MembersAt(const std::string& placement, const std::string& site)
{
    std::istringstream parts(placement);
    for (std::string part; std::getline(parts >> std::ws, part, ',');)
    {
        const auto times = part.rfind(" x");
        if (part.substr(0, times) == site)
        {
            return times == std::string::npos ? 1 : std::stoul(part.substr(times + 2));
        }
    }
    return 0;
}

/// Tables as people have them. Of N members N/2 + 1 must be left when a site is lost.
class PublishedTable : public Program, public testing::WithParamInterface<std::string>
{
};

TEST_P(PublishedTable, IsJudgedByQuorumArithmeticForEachLossOfASite)
{
    for (const std::size_t members : {3, 5})
    {
        const auto run = Run(
            "advise " + std::string(ETCDLAB_SOURCE_DIR) + "/test/system/tables/" + GetParam() +
            ".csv --json -k 3 -n 1 --set workload.count=10 --members " + std::to_string(members));
        ASSERT_EQ(run.code, 0) << run.err;
        const auto result = json::parse(run.out);
        EXPECT_TRUE(Has(result["answer"], "writes continue when any one site is lost"))
            << result["answer"];
        ASSERT_FALSE(result["choices"].empty());
        for (const auto& choice : result["choices"])
        {
            for (const auto& [site, loss] : choice["losses"].items())
            {
                const auto left = members - MembersAt(choice["name"], site);
                EXPECT_EQ(loss["writes_go_on"], left >= members / 2 + 1) << choice["name"] << site;
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Tables,
                         PublishedTable,
                         testing::Values("quoted-both-directions",
                                         "spreadsheet",
                                         "ten-regions",
                                         "three-zones",
                                         "two-sites-and-an-arbiter"),
                         [](const auto& table) {
                             auto name = table.param;
                             std::erase(name, '-');
                             return name;
                         });

// Of 51 regions, three have 51 · 50 · 49 / 6 placements. The best by the formula of analysis/study/topology/choose-sites.h, calculated
// for each of them, takes 9.72 ms, and the second 9.78 ms.
TEST_F(Program, AdviseChoosesAmongAllRegionsOfACloud)
{
    const auto run =
        Run("advise " ETCDLAB_SOURCE_DIR "/test/system/tables/fifty-one-regions.csv -k 1 -n 1 "
            "--set workload.count=30" +
            IDEAL_MACHINES);
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_EQ(run.out.find("The best variant is r18, r40, r48: mean write latency is 9.7 ms"), 0U)
        << run.out;
    EXPECT_TRUE(Has(run.out, "Simulated: 1 of 20825 variants")) << run.out;
}

// 22 regions have a line, and 5 a column: at most one of the others is in a placement. With 9, 8 and 11 ms between the three, a
// put takes (8 + 17 + 16) / 3 ms while Switzerland North leads, (9 + 18 + 20) / 3 and (8 + 16 + 19) / 3 with the others: 14.56 ms.
TEST_F(Program, AdviseSaysWhichRegionsCannotBeCompared)
{
    const auto run =
        Run("advise " ETCDLAB_SOURCE_DIR
            "/test/system/tables/azure-western-europe.md -k 1 -n 1 --set workload.count=30" +
            IDEAL_MACHINES);
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_EQ(run.out.find("The best variant is Switzerland North, Switzerland West, Italy North: "
                           "mean write latency is 14.6 ms"),
              0U)
        << run.out;
    EXPECT_TRUE(Has(
        run.err, "these sites are ignored, because they have no RTT above 0 ms: Jio India West\n"))
        << run.err;
    EXPECT_TRUE(Has(run.err,
                    "a placement uses at most one of these sites, which have no RTTs between them: "
                    "Australia Central, "))
        << run.err;
}

// Frankfurt is 7.1 ms from Amsterdam and 12.4 from London, and these are 6.3 apart. Without Frankfurt, a put takes 6.3 ms through
// the leader and twice that through the other.
TEST_F(Program, AdviseAnswersByFormulaAndSimulatesTheBestThree)
{
    const auto run = Run("advise regions --details --set workload.count=30" + IDEAL_MACHINES);
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_EQ(
        run.out.find("The best variant is frankfurt, amsterdam, london: mean write latency is "
                     "12.3 ms, and writes continue when any one site is lost.\n"),
        0U)
        << run.out;
    EXPECT_TRUE(Has(run.out, " 9.4")) << run.out;
    EXPECT_TRUE(Has(run.out, "Simulated: 3 of 10 variants")) << run.out;
    EXPECT_FALSE(Has(run.out, "leader paused")) << run.out;
    EXPECT_TRUE(Has(run.out, "These results are for etcd 3.6. kubeadm 1.37 installs etcd 3.7.0"))
        << run.out;
    const auto all =
        Run("advise regions --all -n 1 --set workload.rate=1/s --set workload.count=30").out;
    EXPECT_TRUE(Has(all, "Simulated: 10 of 10 variants") && Has(all, "leader paused")) << all;
}

TEST_F(Program, AdviseHasTheOutageOfKubernetesThatRunsHave)
{
    Write("rtt.csv", "a,b,10\na,c,10\nb,c,10\n");
    for (const std::string topology : {"stacked", "external"})
    {
        const auto advice =
            Run("advise rtt.csv --json -k 1 --set workload.count=10 --topology " + topology);
        ASSERT_EQ(advice.code, 0) << advice.err;
        const auto choice = json::parse(advice.out)["choices"][0];
        auto scenario = choice["scenario"];
        scenario.erase("workload");

        scenario["leader"] = "e1";
        scenario["kubernetes"] = {{"nodes", 0}};
        scenario["faults"] = {{{"at", "5s"}, {"type", "site-loss"}, {"target", "a"}}};
        constexpr int SEEDS = 3;
        double mean = 0;
        for (int seed = 1; seed <= SEEDS; ++seed)
        {
            scenario["seed"] = seed;
            const auto run =
                etcdlab::RunChecked(etcdlab::ReadScenarioText(scenario.dump(), topology));
            const auto cluster = run.result.kubernetes.value_or(etcdlab::KubernetesResult{});
            const auto disruptions = etcdlab::MakeAvailability(cluster).disruptions;
            mean += etcdlab::ToSeconds(etcdlab::TotalLength(disruptions)) / SEEDS;
        }
        EXPECT_NEAR(choice["losses"]["a"]["kubernetes_outage_s"], mean, 0.1 * mean) << topology;
    }
}

TEST_F(Program, AdviseBeginsWithTheSimulationWhereChanceDecides)
{
    const std::string advise = "advise SCENARIOS/plans/three-regions.csv --set member.disk=hdd "
                               "--set workload.count=30";
    const std::string answer = json::parse(Run(advise + " --json").out)["answer"];
    const auto run = Run(advise);
    EXPECT_EQ(run.out.find(answer + "\n"), 0U) << run.out;
    EXPECT_FALSE(Has(run.out, "The simulation co")) << run.out;
}

TEST_F(Program, AdviseSaysThatNothingSurvivesWithTwoSites)
{
    Write("two.csv", ",north,south\nnorth,0.4,8\nsouth,8,0.4\n");
    const auto run = Run("advise two.csv --set workload.count=30");
    ASSERT_EQ(run.code, 0) << run.err;
    const bool south = Has(run.out, "writes stop if south is lost"); // they are equal
    EXPECT_TRUE(south || Has(run.out, "writes stop if north is lost")) << run.out;
    EXPECT_TRUE(Has(run.out, "is lost, because it has 2 of 3 members")) << run.out;
    EXPECT_TRUE(Has(run.out, "A third site fixes that")) << run.out;
}

// Masters 2 ms apart, each using its own member. While dc1 leads, its API server waits 2 ms for dc2, and that of dc2 1 + 2 + 1 ms: 3 on
// average. While the witness leads, 20 + 40 + 20 and 21 + 40 + 21 ms. With external etcd each API server also goes through the witness.
TEST_F(Program, AdviseTellsWitnessesFromMasters)
{
    Write("witness.csv", ",dc1,dc2,witness\ndc1,,2,40\ndc2,2,,42\nwitness,40,42,\n");
    const std::string advise = "advise --details witness.csv --api-server dc1 --api-server dc2 -n "
                               "1 --set workload.count=30" +
                               IDEAL_MACHINES;
    const auto run = Run(advise);
    ASSERT_EQ(run.code, 0) << run.err;
    EXPECT_EQ(
        run.out.find("The best variant is dc1, dc2, witness: mean write latency is 3.0 ms with "
                     "the leader at dc1 or dc2 (2 of 3 elections) or 81.0 ms with the leader "
                     "at witness (1 of 3), and writes continue"),
        0U)
        << run.out;
    EXPECT_TRUE(Has(run.out, "move-leader saves up to 78.0 ms")) << run.out;
    EXPECT_TRUE(Has(run.out, "42.01 with leader dc2, 84.02 with witness")) << run.out;
    const auto external = Run(advise + " --topology external --json");
    ASSERT_EQ(external.code, 0) << external.err;
    EXPECT_GT(json::parse(external.out)["choices"][0]["mean_ms"], 40);
}

TEST_F(Program, AdviseForTheThesisLinksNamesWhoShouldLead)
{
    const auto run = Run("advise SCENARIOS/plans/where-to-lead.json --keep 3 --replications 2 "
                         "--set workload.count=30");
    ASSERT_EQ(run.code, 0) << run.err;
    // The API server is 50 ms from e2, and e2's quorum 160 ms away: the README's 210 ms.
    EXPECT_EQ(run.out.find(
                  "The best variant is leader=e2, $route=leader proxy: mean write latency is 210."),
              0U)
        << run.out;
    EXPECT_TRUE(Has(run.out, "Simulated: 3 of 6 variants")) << run.out;
    const auto again = Run("advise SCENARIOS/plans/where-to-lead.json --keep 3 --replications 2 "
                           "--set workload.count=30 -j 1");
    EXPECT_EQ(again.out, run.out);
}

// From b to a leader in b half a millisecond, from there to the nearest follower, a, 10 ms.
TEST_F(Program, AdviseEndsWithTheWaysOfClientsForItsBestChoice)
{
    Write("rtt.csv", ",a,b,c\na,,10,40\nb,,,50\n");
    const auto run = Run("advise rtt.csv --api-server b --json --set workload.count=30 "
                         "--set leader=e2 --price-per-gb 0.02" +
                         IDEAL_MACHINES);
    ASSERT_EQ(run.code, 0) << run.err;
    const auto clients = json::parse(run.out)["clients"];
    EXPECT_EQ(clients[0]["clients"], "round-robin");
    EXPECT_NEAR(clients[0]["latency_ms"]["put"], 10 + (20 + 0.5 + 100) / 3, 0.1);
    EXPECT_EQ(clients[1]["clients"], "leader proxy");
    EXPECT_NEAR(clients[1]["latency_ms"]["put"], 10.5, 0.1);
    const auto& traffic = clients[0]["traffic"];
    EXPECT_NEAR(traffic["price"], 0.02e-9 * traffic["bytes_between_sites"].get<double>(), 1e-6);
}

TEST_F(Program, AdviceIsAScenarioToGoOnWith)
{
    Write("rtt.csv",
          "\"\",\"us east\",\"eu\",\"asia\"\n\"us "
          "east\",NA,68,160\n\"eu\",68,NA,170\n\"asia\",160,170,NA\n");
    ASSERT_EQ(Run("advise rtt.csv -n 1 --set workload.count=30 --out best.json").code, 0);
    const auto run = Run("run best.json");
    EXPECT_EQ(run.code, 0) << run.err;
}

TEST_F(Program, AdviceIsSavedAfterItsReaderHasGone)
{
    for (const std::string reader : {"true", "head -1 >first"})
    {
        Shell("rm -f best.json; '" + m_program.string() + "' advise regions --out best.json | " +
              reader);
        EXPECT_EQ(Run("check best.json").code, 0) << reader;
    }
}

TEST_F(Program, AdviceOnAPlanHasScenariosToo)
{
    const auto advice =
        json::parse(Run("advise where-to-lead -k 1 -n 1 --json --set transport=message").out);
    Write("best.json", advice["choices"][0]["scenario"].dump());
    EXPECT_EQ(Run("check best.json").code, 0);
}

TEST_F(Program, AdviceNamesWhatIsWrongWithItsInput)
{
    Write("rtt.csv", ",a,b,c\na,,10,40\nb,,,50\n");
    const auto wrong = Run("advise rtt.csv --api-server d");
    EXPECT_EQ(wrong.code, 2);
    EXPECT_EQ(wrong.err, "--api-server: unknown name \"d\": did you mean \"a\"? Known: a, b, c\n");
    const auto external = Run("advise rtt.csv --set topology.type=external");
    EXPECT_EQ(external.code, 2);
    EXPECT_TRUE(Has(external.err,
                    "expected at least one API server, found none; with a table of RTTs, use "
                    "--members and --api-server instead\n"))
        << external.err;
    EXPECT_EQ(Run("advise none.csv").code, 2);
    EXPECT_EQ(Run("advise rtt.csv --proxy-restart soon").code, 2);
    EXPECT_EQ(Run("advise SCENARIOS/plans/leader-or-proxy.json").code,
              2); // a sweep's plan has metrics
}

TEST_F(Program, AdviseFindsTimers)
{
    const auto run =
        Run("advise lan --timers --json --set default_link.loss=0.2% --false-elections 5");
    ASSERT_EQ(run.code, 0) << run.err;
    const auto result = json::parse(run.out);
    const auto& best = result["best"];
    EXPECT_LE(best["false_elections_per_month"]["at_most"], 5);
    EXPECT_TRUE(Has(result["answer"], "--heartbeat-interval ")) << result["answer"];
    for (const auto& choice : result["choices"])
    {
        EXPECT_TRUE(choice["false_elections_per_month"]["at_most"] > 5 ||
                    choice["election_timeout_ms"] < 1000 || // the slowest fsyncs are unknown
                    choice["heartbeat_interval_ms"] < 100 ||
                    choice["leaderless_s"]["mean"] >= best["leaderless_s"]["mean"])
            << choice;
    }
}

/// A hard-disk RAID as fio saw it: one sync in ten thousand takes 0.8 s or more. Simulated hours with etcd's
/// default timers have 3 to 12 false elections.
TEST_F(Program, AdviseOnTimersCountsSlowDisks)
{
    Write("raid.json", R"({"default_link": {"rtt": "0.2ms"}, "member": {"disk": {
        "sync_times": "p50 9ms, p95 13ms, p99 62ms, p99.9 209ms, p99.95 472ms, p99.99 818ms"}}})");
    const auto run = Run("advise raid.json --timers --json");
    ASSERT_EQ(run.code, 0) << run.err;
    const auto result = json::parse(run.out);
    EXPECT_GT(result["best"]["election_timeout_ms"], 1000);
    EXPECT_LE(result["best"]["false_elections_per_month"]["at_most"], 1);
    for (const auto& choice : result["choices"])
    {
        if (choice["heartbeat_interval_ms"] == 100 && choice["election_timeout_ms"] == 1000)
        {
            EXPECT_GE(choice["false_elections_per_month"]["in_first_hour"], 3);
            EXPECT_LE(choice["false_elections_per_month"]["in_first_hour"], 12);
        }
    }
}

TEST_F(Program, AdviseOnTimersNeedsThreeMembers)
{
    const auto run = Run("advise lan --timers --set 'topology.members=[\"e1\"]' --set leader=e1");
    EXPECT_EQ(run.code, 2);
    EXPECT_TRUE(Has(run.err, "expected at least 3")) << run.err;
}

TEST_F(Program, AdviseSaysWhatThePageIsTold)
{
    const std::string table = ",a,b\na,,2\n";
    Write("rtt.csv", table);
    auto printed = json::parse(Run("advise rtt.csv --json --with b --price-per-gb 0.02").out);
    printed.erase("clients");
    etcdlab::app::PageWatch watch({}, std::chrono::hours(1));
    json asked = {{"table", table}, {"with", "b"}, {"price_per_gb", 0.02}, {"simulate", true}};
    for (const auto& choice : printed["choices"])
    {
        asked["also"].push_back(choice["name"]); // --json simulates all of them in full.
    }
    EXPECT_EQ(json(etcdlab::app::AdviseAnswer(asked, watch)), printed);
}

} // namespace
