// SPDX-License-Identifier: GPL-2.0-only
// What a new user meets first: help, init, the shorthand options, --vary and completion.
#include "test/system/program-fixture.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <regex>
#include <sstream>
#include <string>

namespace etcdlab
{
namespace
{

class CommandLine : public ProgramFixture
{
  protected:
    /// The effective scenario that `check` reads with these arguments.
    nlohmann::json Effective(const std::string& arguments) const
    {
        const auto checked = Run("check --effective " + arguments);
        EXPECT_EQ(checked.code, 0) << checked.err;
        return nlohmann::json::parse(checked.out);
    }

    void ExpectRefusal(const std::string& arguments, const std::string& part) const
    {
        const auto refused = Run(arguments);
        EXPECT_EQ(refused.code, 2) << arguments;
        EXPECT_NE(refused.err.find(part), std::string::npos) << refused.err;
    }
};

TEST_F(CommandLine, HelpFitsOneScreenAndHasSeveralSpellings)
{
    const auto help = Run("--help").out;
    EXPECT_LE(std::ranges::count(help, '\n'), 23);
    EXPECT_TRUE(help.contains("\n  review "));
    const auto all = Run("--help-all").out;
    for (const std::string group :
         {"Start", "Simulate", "Understand", "Experiment", "Validate", "Teach"})
    {
        EXPECT_NE(all.find("\n" + group + ":\n"), std::string::npos) << group;
    }
    EXPECT_EQ(Run("").out, help);
    EXPECT_EQ(Run("help").out, help);
    EXPECT_EQ(Run("help lab check").out, Run("lab check --help").out);
    EXPECT_EQ(Run("version").out, Run("--version").out);
}

TEST_F(CommandLine, EachHelpBeginsWithExamplesAndFits)
{
    std::istringstream text(Run("--help-all").out);
    std::vector<std::string> lines;
    for (std::string line; std::getline(text, line);)
    {
        EXPECT_LE(line.size(), 100U) << line;
        for (const char* internal : {"UINT", "FLOAT", "ENUM", "REQUIRED", "Excludes", "Needs:"})
        {
            EXPECT_EQ(line.find(internal), std::string::npos) << line;
        }
        lines.push_back(line);
    }
    int commands = 0;
    for (std::size_t i = 0; i + 3 < lines.size(); ++i)
    {
        if (lines[i].starts_with("====="))
        {
            ++commands;
            EXPECT_EQ(lines[i + 3], "Examples:") << lines[i - 1];
        }
    }
    EXPECT_GE(commands, 30);
}

TEST_F(CommandLine, AMisspellingGetsASuggestion)
{
    ExpectRefusal("capacty lan", "did you mean \"capacity\"?");
    ExpectRefusal("help swep", "did you mean \"sweep\"?");
    ExpectRefusal("lab strat 1", "did you mean \"start\"?");
    ExpectRefusal("run lan --durtion 5s", "did you mean --duration?");
    ExpectRefusal("export", "csv, status, plan, scenario");
}

TEST_F(CommandLine, InitWritesAStarterAndKeepsAnExistingFile)
{
    ASSERT_EQ(Run("init").code, 0);
    EXPECT_EQ(Effective("cluster.yaml")["links"]["fra-nyc"]["delay"], "42.5ms");
    Write("cluster.yaml", "mine");
    ExpectRefusal("init", "--force");
    EXPECT_EQ(Contents(m_directory / "cluster.yaml"), "mine");
    EXPECT_EQ(Run("init --force").code, 0);
}

TEST_F(CommandLine, InitTakesRttsOrATable)
{
    ASSERT_EQ(Run("init --rtt us-east,no=150ms --rtt no-eu=20ms --rtt us-east,eu=140ms").code, 0);
    const auto typed = Effective("cluster.yaml");
    EXPECT_EQ(typed["topology"]["members"], nlohmann::json({"us-east", "no", "eu"}));
    EXPECT_EQ(typed["member"]["election_timeout"], "1.5s") << "ten RTTs";
    Write("rtt.csv", ",us-east,no,eu,far\nus-east,,150,140,300\nno,,,20,300\neu,,,,300\n");
    ASSERT_EQ(Run("init rtt.csv --site us-east --site no --site eu --force").code, 0);
    EXPECT_EQ(Effective("cluster.yaml"), typed);

    ExpectRefusal("init -o a.yaml --rtt a-b=1ms --rtt b-c=1ms", "between a and c is missing");
    ExpectRefusal("init -o a.yaml --rtt us-east-eu=1ms", "us-east,eu-west=75ms");
    ExpectRefusal("init -o a.yaml rtt.csv --site us-est", "did you mean \"us-east\"?");
}

TEST_F(CommandLine, InitCopiesAnExample)
{
    for (const std::string file : {"lan.yaml", "lan.json"})
    {
        ASSERT_EQ(Run("init lan -o " + file).code, 0);
        auto copy = Effective(file);
        copy.erase("defaults");
        auto original = Effective("lan");
        original.erase("defaults");
        EXPECT_EQ(copy, original);
    }
}

TEST_F(CommandLine, TheRateIsTheTotal)
{
    EXPECT_EQ(Effective("three-regions --rate 600/s --duration 1m30s"),
              Effective("three-regions --set workload.rate=200/s --set workload.duration=90s"));
    EXPECT_EQ(Effective("lan --rate 500")["workload"]["rate"], "500/s");
    EXPECT_EQ(Effective("leader-crash --concurrency 4")["workload"]["rate"], "0/s");
}

TEST_F(CommandLine, FaultsAreAddedAsInAFile)
{
    EXPECT_EQ(Effective("lan --fault crash:leader@10s+20s --fault partition:e1,e2@5s+1s "
                        "--fault link-change:e1-e2@1s+1s,loss=1%,rate=1Mbps"),
              Effective(R"(lan --set 'faults=[
                  {"type": "crash", "target": "leader", "at": "10s", "for": "20s"},
                  {"type": "partition", "groups": [["e1", "e2"]], "at": "5s", "for": "1s"},
                  {"type": "link-change", "link": "e1-e2", "at": "1s", "for": "1s", "loss": "1%", "rate": "1Mbps"}]')"));
    EXPECT_EQ(Effective("leader-crash --fault pause:e3@1s+1s")["faults"].size(), 2U);
    EXPECT_EQ(Effective("lan --fault crash:e1@10s --duration 11s")["workload"]["duration"], "11s");
}

TEST_F(CommandLine, WhatCannotApplyIsRefusedWithItsCause)
{
    ExpectRefusal("run helm-baseline --rate 5/s", "Kubernetes");
    ExpectRefusal("run lan --rate 0", "above 0");
    ExpectRefusal("run lan --rate 5/s --set workload.rate=7/s", "only one");
    ExpectRefusal("run lan --fault crash:leader", "crash:leader@10s+20s");
    ExpectRefusal("run lan --fault crsh:leader@1s", "did you mean \"crash\"?");
    ExpectRefusal("run lan --fault crash:e1@1s --fault crash:e9@2s", "--fault crash:e9@2s: ");
    ExpectRefusal("compare three-regions --vary topology.members=3,5", "where e4 is");
    ASSERT_EQ(Run("init").code, 0);
    ExpectRefusal("compare cluster.yaml --vary topology.members=3,5", "etcdlab init");
    ExpectRefusal("compare lan --vary default_link.rtt=1s,1000ms", "the same scenario");
    ExpectRefusal("compare helm-baseline --vary workload.value_size=1kB,2kB", "Kubernetes");
    ExpectRefusal("sweep lan --vary seed=1,2", "--replications");
}

TEST_F(CommandLine, VaryNeedsNoSecondFile)
{
    // Through the leader, a put takes one RTT to it and one to its quorum.
    Write("a.yaml",
          "default_link: {rtt: 1ms}\nleader: e1\nclient: {balancer: pinned}\n"
          "member: {disk: ideal, cpu: ideal}\ntransport: message\n");
    const std::string options =
        " a.yaml --vary default_link.rtt=10ms,30ms --rate 20/s --duration 2s";
    const auto compared = Run("compare" + options).out;
    EXPECT_TRUE(compared.starts_with("With default_link.rtt=10ms, writes are faster")) << compared;
    const auto summary =
        nlohmann::json::parse(Contents(m_directory / "results/a-rtt=30ms/summary.json"));
    EXPECT_NEAR(summary["latency_ms"]["put"]["all"]["mean"].get<double>(), 60, 0.1);

    ASSERT_EQ(Run("sweep" + options + " -n 2").code, 0);
    const auto csv = Run("export csv results/a.db").out;
    EXPECT_NE(csv.find("\n0,1,2,10,20.0"), std::string::npos) << csv;
    EXPECT_NE(csv.find("\n1,1,2,30,60.0"), std::string::npos) << csv;
    EXPECT_EQ(Run("verify results/a.db").code, 0);
}

TEST_F(CommandLine, ATotalRateHoldsWhileTheApiServersVary)
{
    ASSERT_EQ(Run("sweep lan --vary topology.api_servers=1,4 --rate 200/s --duration 1s --set "
                  "transport=message")
                  .code,
              0);
    const auto csv = Run("export csv results/lan.db").out;
    EXPECT_NE(csv.find("\n0,0,1,1,200,"), std::string::npos) << csv;
    EXPECT_NE(csv.find("\n1,0,1,4,50,"), std::string::npos) << csv;
}

/// The starter: three regions, in each of which an API server uses only its own member.
class Starter : public CommandLine
{
  protected:
    void SetUp() override
    {
        ASSERT_EQ(Run("init").code, 0);
    }

    std::string Output(const std::string& command, const std::string& options) const
    {
        return Run(command + " cluster.yaml --rate 30/s " + options).out;
    }

    static void ExpectPart(const std::string& text, const std::string& part)
    {
        EXPECT_NE(text.find(part), std::string::npos) << part << " is not in:\n" << text;
    }
};

TEST_F(Starter, AFollowersCrashAtTheEndIsNoOutageOfTheCluster)
{
    for (const std::string at : {"4.5s", "4.85s"})
    {
        const auto text = Output("run", "--set leader=lon --duration 5s --fault crash:nyc@" + at);
        ExpectPart(text, "nyc crashed, and the API server nyc was cut off");
        EXPECT_EQ(text.find("could not commit"), std::string::npos) << text;
    }
}

TEST_F(Starter, TheClustersOutageDoesNotGrowIfTheLoadEndsSoonAfterAFault)
{
    // The API server lon waits for its own member for 3 s or forever, but the others do not.
    for (const std::string fault : {"crash:lon@4.5s", "crash:lon@4.5s+3s", "partition:lon@4.5s+3s"})
    {
        for (const char* duration : {"5s", "6.5s", "10s"})
        {
            Output("run", "--set leader=lon --fault " + fault + " --duration " + duration);
            const auto outcomes = nlohmann::json::parse(
                Contents(m_directory / "results/cluster/summary.json"))["outcomes"];
            const double afterElection =
                outcomes["unavailable"]["writes"]["total_ms"].get<double>() -
                outcomes["failover_ms"].get<double>();
            // 100 ms until the next request, and at most one RTT to nyc for it.
            EXPECT_GE(afterElection, -1) << fault << " " << duration;
            EXPECT_LE(afterElection, 100 + 85) << fault << " " << duration;
        }
    }
}

TEST_F(Starter, TheLossOfTheQuorumIsTheHeadline)
{
    const auto text = Output("run", "--set leader=lon --fault crash:fra@2s --fault crash:lon@12s");
    ExpectPart(text, "fra and lon crashed, and the cluster had no quorum from 12 s on");
}

TEST_F(Starter, ANodeLosesPowerLikeASite)
{
    ExpectPart(Output("run",
                      "--set leader=lon --set workload.arrivals=even --duration 10s --fault "
                      "site-loss:nyc@5s"),
               "nyc lost power, and ");
    // fra and lon send 100 requests each, and nyc half of that.
    const auto summary =
        nlohmann::json::parse(Contents(m_directory / "results/cluster/summary.json"));
    EXPECT_NEAR(summary["requests"]["ok"].get<double>(), 250, 1);
}

TEST_F(Starter, AnElectionTimeoutIsComparedByItsOutage)
{
    const std::string options =
        "--set leader=lon --vary member.election_timeout=1s,5s --fault crash:leader@3s+10s";
    for (const auto* command : {"compare", "sweep"})
    {
        ExpectPart(Output(command, options),
                   "With member.election_timeout=1s, the cluster is more available");
    }
}

TEST_F(Starter, ASweepLeadsWithAnApiServersOutageIfThatDiffers)
{
    const auto text = Output(
        "sweep", "--set leader=lon --vary client.endpoints=local,all --fault crash:leader@3s+10s");
    ExpectPart(text,
               "Trade-off: with client.endpoints=all, the average API server is cut off for 1.");
}

TEST_F(Starter, TheRateOptionServesSettingsThatNeedARate)
{
    ExpectPart(Output("run", "--duration 2s --set workload.burst=5"), "of 30/s offered");
    ExpectPart(Output("compare", "--duration 2s --vary workload.arrivals=even,poisson"), "poisson");
}

TEST_F(Starter, AComparisonAddsUpTheOutagesOfAnApiServer)
{
    // fra's own member is down twice for 4 s.
    const auto text = Output("compare",
                             "--set leader=lon --vary client.endpoints=all,local --fault "
                             "crash:fra@1s+4s --fault crash:fra@11s+4s");
    std::smatch total;
    ASSERT_TRUE(std::regex_search(
        text, total, std::regex(R"(API server is cut off for ([\d.]+) s instead)")))
        << text;
    EXPECT_GT(std::stod(total[1]), 8.0 / 3);
}

TEST_F(Starter, AComparisonOfKubernetesClustersLeadsWithALostQuorum)
{
    const auto text =
        Run("compare cluster.yaml --set transport=message --set kubernetes.nodes=1 --duration 20s "
            "--vary leader=lon,fra --fault crash:fra@2s --fault crash:nyc@2s")
            .out;
    EXPECT_TRUE(
        text.starts_with("In both, the time without a quorum is the whole time from 2 s on."))
        << text;
}

TEST_F(Starter, LoadsOfDifferentLengthsMakeNoDifference)
{
    ExpectPart(Output("compare",
                      "--set transport=message --fault crash:lon@1s --vary workload.count=50,200"),
               "There is no clear difference");
}

TEST_F(Starter, AssumptionsAboutMissingInputAreStated)
{
    ExpectPart(Output("run", "--duration 1s --set links.fra-nyc=null"),
               "routing through other nodes for fra-nyc");
    ExpectPart(Run("check cluster.yaml --set member.disk.sync_times='p99 20ms'").err,
               "every fsync is assumed to take at least 10ms");
}

TEST_F(CommandLine, CompletionKnowsCommandsOptionsAndSettings)
{
    EXPECT_EQ(Run("__complete ex").out, "explain\nexplore\nexport\n");
    EXPECT_EQ(Run("__complete help lab s").out, "start\n");
    EXPECT_EQ(Run("__complete run lan --du").out, "--duration\n");
    EXPECT_EQ(Run("__complete run --rate 5/s three-r").out, ":files\nthree-regions\n");
    EXPECT_EQ(Run("__complete run lan --set member.election_t").out, "member.election_timeout=\n");
    EXPECT_EQ(Run("__complete compare lan --vary member.disk=h").out, "member.disk=hdd\n");
    EXPECT_EQ(Run("__complete run lan --fault cr").out, "crash:\n");
}

TEST_F(CommandLine, TextIsWrappedButHasNoColourInAFile)
{
    ASSERT_EQ(
        Shell("COLUMNS=50 '" ETCDLAB_PROGRAM "' run leader-crash --set transport=message >wrapped"),
        0);
    const auto text = Contents(m_directory / "wrapped");
    EXPECT_LE(text.find('\n'), 50U) << text;
    EXPECT_EQ(text.find('\033'), std::string::npos);
}

} // namespace
} // namespace etcdlab
