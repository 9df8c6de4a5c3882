// SPDX-License-Identifier: GPL-2.0-only
// Sweeps in shards: missing ones are noticed, and a plan that grows repeats no run.
#include "test/system/program-fixture.h"

#include <nlohmann/json.hpp>

#include <regex>

namespace etcdlab
{

namespace
{

class ShardedSweep : public ProgramFixture
{
  protected:
    void Plan(const std::string& rtts, const std::string& more = "") const
    {
        Write("plan.yaml",
              "scenario: lan\nsettings: {transport: message, workload.count: 20}\n"
              "metrics: {m: /latency_ms/put/all/mean, t: /throughput_per_s}\n"
              "axes: [grid: {default_link.rtt: [" +
                  rtts + "]}]\n" + more);
    }

    /// Run the first shards. @return how many runs they simulated
    int RunShards(int some, int all, const std::string& stem = "") const
    {
        int simulated = 0;
        for (int i = 1; i <= some; ++i)
        {
            const auto out = stem.empty() ? "" : " --out " + stem + std::to_string(i) + ".db";
            const auto run = Run("sweep plan.yaml --shard " + std::to_string(i) + "/" +
                                 std::to_string(all) + out);
            EXPECT_EQ(run.code, 0) << run.err;
            std::smatch counts;
            EXPECT_TRUE(
                std::regex_search(run.out, counts, std::regex("([0-9]+) runs, ([0-9]+) of them")));
            simulated += std::stoi(counts[1]) - std::stoi(counts[2]);
        }
        return simulated;
    }
};

TEST_F(ShardedSweep, EveryReaderReportsMissingShards)
{
    Plan("1ms, 2ms, 3ms, 4ms");
    RunShards(2, 4);
    for (const char* command : {"merge all.db results/plan.*-of-4.db",
                                "plot all.db",
                                "plot all.db --x t --y m --json",
                                "report all.db",
                                "export csv all.db",
                                "export status all.db"})
    {
        const auto run = Run(command);
        EXPECT_EQ(run.code, 0) << run.err;
        EXPECT_NE((run.out + run.err).find("2 of 4 points"), std::string::npos) << command;
    }
    const auto figureSaysSo = [&] {
        return Shell("pdftotext all.pdf - | grep -q '2 of 4 points'") == 0;
    };
    EXPECT_TRUE(figureSaysSo());
    RunShards(4, 4);
    EXPECT_EQ(Run("merge all.db results/plan.*-of-4.db").out, "2 rows added to all.db\n");
    EXPECT_EQ(Run("plot all.db").err.find("unfinished"), std::string::npos);
    EXPECT_FALSE(figureSaysSo());

    Plan("1ms, 2ms, 3ms, 4ms", "replications: 2");
    RunShards(3, 4);
    EXPECT_NE(Run("merge all.db results/plan.*-of-4.db").out.find("7 of 8 runs"),
              std::string::npos);
}

TEST_F(ShardedSweep, AMetricThatOnlySomeShardsHaveIsReported)
{
    Plan("1ms, 2ms");
    RunShards(2, 2);
    ASSERT_EQ(Shell("sed -i 's|metrics: {|&p75: /latency_ms/put/all/p75, |' plan.yaml"), 0);
    RunShards(1, 2);
    EXPECT_NE(Run("merge all.db results/plan.*-of-2.db").out.find("metrics of 1 of 2 runs"),
              std::string::npos);
    RunShards(2, 2);
    EXPECT_EQ(Run("merge all.db results/plan.*-of-2.db").out,
              "0 rows added to all.db, and 1 updated\n");
}

struct ReferredFile
{
    std::string scenario;
    std::string settings;
    std::string text; //!< The edit replaces its 7 with an 8.
};

TEST_F(ShardedSweep, AnEditedInputFileIsAChangedScenario)
{
    const std::string trace = "time_s,rtt_ms\n0,7\n1,9\n";
    const std::vector<ReferredFile> files = {
        {"links: {e1-e2: {trace: in.txt}}", "", trace},
        {"", "links.e1-e2.trace: in.txt", trace},
        {"topology: {graph: in.txt, sites: {a: [api, e1], b: [e2, e3]}}\n"
         "links: {a-A: {rtt: 1ms}, b-B: {rtt: 1ms}}",
         "",
         R"(graph [node [id 0 label "A"] node [id 1 label "B"] edge [source 0 target 1 latency "7 ms"]])"},
        {"workload: {type: replay, log: in.txt}",
         "",
         "t_s,rpc,operation,resource,origin,request_bytes,response_bytes,response_count\n"
         "0,Txn,Txn-create,pods,x,700,100,1\n"}};
    for (const auto& [scenario, settings, text] : files)
    {
        SCOPED_TRACE(scenario + settings);
        ASSERT_EQ(Shell("rm -rf results"), 0);
        Write("s.yaml", "default_link: {rtt: 1ms}\ntransport: message\n" + scenario);
        Write("plan.yaml",
              "scenario: s.yaml\naxes: [grid: {leader: [e1, e2]}]\nmetrics: {m: /requests/ok}\n"
              "settings: {" +
                  settings + "}");
        const auto simulatesNothing = [&](const std::string& options) {
            return Run("sweep plan.yaml " + options).out.find("2 runs, 2 of") != std::string::npos;
        };
        Write("in.txt", text);
        const auto first = Run("sweep plan.yaml");
        ASSERT_EQ(first.code, 0) << first.err;
        ASSERT_EQ(Shell("sed -i s/7/8/ in.txt"), 0);
        EXPECT_NE(Run("sweep plan.yaml").err.find("in.txt has changed"), std::string::npos);
        EXPECT_EQ(Run("verify results/plan.db").code, 1);
        EXPECT_NE(Run("sweep plan.yaml --shard 1/2").out.find("1 runs, 0 of"), std::string::npos);
        EXPECT_NE(Run("merge results/plan.db results/plan.1-of-2.db").err.find("different in.txt"),
                  std::string::npos);
        EXPECT_FALSE(simulatesNothing("--set-aside"));
        Write("in.txt", text);
        EXPECT_TRUE(simulatesNothing("--set-aside")) << "the first runs come back";
    }
    ASSERT_EQ(Shell("mkdir moved && mv s.yaml plan.yaml moved"), 0);
    EXPECT_NE(Run("sweep moved/plan.yaml").out.find("2 runs, 2 of"), std::string::npos);
}

TEST_F(ShardedSweep, AnInheritedFileIsNextToTheScenarioThatNamesIt)
{
    ASSERT_EQ(Shell("mkdir base"), 0);
    Write("base/s.yaml", "default_link: {trace: t.csv}\ntransport: message");
    Write("base/t.csv", "time_s,rtt_ms\n0,7\n1,9\n");
    Write("t.csv", "not a trace");
    Write("s.yaml", "extends: base/s.yaml");
    const auto swept = Run("sweep s.yaml --vary leader=e1,e2");
    EXPECT_EQ(swept.code, 0) << swept.err;
}

TEST_F(ShardedSweep, AStoppingRuleThatIsMetLeavesNothingMissing)
{
    Plan("1ms, 2ms", "replications: 50\nuntil: {metric: m, within: 90%, at_least: 3}");
    EXPECT_EQ(RunShards(1, 1), 6);
    EXPECT_EQ(nlohmann::json::parse(Run("export status results/plan.db").out).at("missing_runs"),
              0);
}

TEST_F(ShardedSweep, RunsOfAutomaticLengthHaveRequestsAboveThePercentile)
{
    // Ten above the p99.9 of the writes, which are half of the requests, need 10,000 of them. Their
    // number varies by 70, the standard deviation of that binomial distribution.
    Write("s.yaml",
          "default_link: {rtt: 2ms}\nleader: e1\nworkload: {put: 1, linearizable_range: 1}");
    const auto plan = [&](const std::string& faults, const std::string& percentile) {
        Write("plan.yaml",
              "scenario: s.yaml\naxes: [list: [faults: " + faults +
                  "]]\nmetrics: {p: /latency_of_run_ms/" + percentile +
                  ", n: /latency_ms/put/all/count}");
    };
    for (const std::string faults : {"[]", "[{at: 1s, type: crash, target: e3}]"})
    {
        plan(faults, "p99.9");
        const auto swept = nlohmann::json::parse(Run("sweep plan.yaml --set-aside --json").out);
        EXPECT_GE(swept["points"][0]["metrics"]["n"]["mean"], 10'000 - 4 * 70) << faults;
        EXPECT_TRUE(swept["warnings"].empty()) << swept["warnings"];
        plan(faults, "p99");
        EXPECT_NE(Run("sweep plan.yaml").err.find("another value of percentile"),
                  std::string::npos);
    }
    EXPECT_NE(Run("export csv results/plan.db").out.find("--set percentile=99.9%"),
              std::string::npos);
}

TEST_F(ShardedSweep, EveryReaderRepeatsTheWarningsOfTheSweep)
{
    const auto expectEverywhere = [&](const std::string& text) {
        for (const char* command :
             {"sweep plan.yaml", "plot results/plan.db --json", "export status results/plan.db"})
        {
            EXPECT_NE(Run(command).out.find(text), std::string::npos) << command << ": " << text;
        }
    };
    Plan("1ms, 2ms", "replications: 3\nuntil: {metric: m, within: 1e-9}");
    ASSERT_EQ(Shell("sed -i 's|metrics: {|&p: /latency_ms/put/all/p99.9, |' plan.yaml"), 0);
    expectEverywhere("stopping-rule-not-met");
    expectEverywhere("few-requests");
    Plan("1ms, 2ms", "replications: 1");
    expectEverywhere("4 of 6 runs: the plan no longer");
    EXPECT_NE(Run("sweep plan.yaml").out.find("6 runs, 6 of them"), std::string::npos);
    EXPECT_NE(Run("verify results/plan.db --runs 1").out.find("only 2 of"), std::string::npos);
}

TEST_F(ShardedSweep, RunsAreReusedWhereverValuesAreInserted)
{
    Plan("1ms, 2ms, 3ms, 4ms", "derived: {workload.put: 1}"); // a constant, as YAML writes it
    EXPECT_EQ(RunShards(4, 4, "part-"), 4);
    Plan("0.5ms, 1ms, 2ms, 3ms, 4ms");
    EXPECT_EQ(RunShards(4, 4, "part-"), 1);
    Plan("4ms, 0.5ms, 1ms, 1.5ms, 2ms, 3ms", "replications: 2");
    EXPECT_EQ(RunShards(5, 5, "part-"), 12 - 5) << "also with another number of shards";
    ASSERT_EQ(Run("merge all.db part-*.db").code, 0);
    EXPECT_NE(Run("verify all.db plan.yaml").out.find("12 of its 12 runs"), std::string::npos);
}

TEST_F(ShardedSweep, TheMergedFileServesOnceTheShardsAreDeleted)
{
    Plan("1ms, 2ms");
    RunShards(2, 2);
    ASSERT_EQ(Run("merge results/plan.db results/plan.*-of-2.db").code, 0);
    ASSERT_EQ(Shell("rm results/plan.*-of-2.db && echo damaged >results/plan.7-of-9.db"), 0);
    Plan("3ms, 1ms, 2ms");
    EXPECT_EQ(RunShards(2, 2), 1);
    EXPECT_EQ(RunShards(1, 1), 0) << "and the shards serve the whole";
    Plan("3ms, 1ms, 2ms", "seed: 9");
    EXPECT_EQ(RunShards(3, 3), 3) << "other seeds are other runs";
}

} // namespace

} // namespace etcdlab
