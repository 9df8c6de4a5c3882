// SPDX-License-Identifier: GPL-2.0-only
// The metrics of sweeps: those that no run can have, and those that some runs lack.
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/sweep/possible-figures.h"
#include "helper/scenario/document.h"
#include "test/system/program-fixture.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

class SweepFigures : public ProgramFixture
{
  protected:
    /// The files of results, byte by byte.
    std::string Bytes() const
    {
        return Contents(m_directory / "results/plan.db") +
               Contents(m_directory / "results/plan.db-wal");
    }
};

/// @param metrics of a plan with two distances, three runs each
std::string
PlanWith(const std::string& metrics)
{
    return R"({"scenario": "lan", "settings": {"transport": "message", "workload.count": 30},
               "axes": [{"grid": {"default_link.rtt": ["1ms", "2ms"]}}], "replications": 3,
               "metrics": {)" +
           metrics + "}}";
}

TEST_F(SweepFigures, AMisspeltMetricStopsAFinishedSweepBeforeItTouchesAnything)
{
    const std::string mean = R"("m": "/latency_ms/put/all/mean")";
    Write("plan.json", PlanWith(mean));
    ASSERT_EQ(Run("sweep plan.json").code, 0);
    const auto before = Bytes();
    const std::pair<const char*, const char*> mistakes[] = {
        {"/latency_ms/putt/all/mean", R"(unknown key "putt": did you mean "put"?)"},
        {"members.csv/member=e1/wal_byte/max",
         R"(unknown column "wal_byte": did you mean "wal_bytes"?)"},
        {"/members/e4/wal_bytes", R"(unknown key "e4": did you mean "e1"?)"}};
    for (const auto& [path, nearest] : mistakes)
    {
        Write("plan.json", PlanWith(mean + ",\n\"x\": \"" + path + "\""));
        const auto outcome = Run("sweep plan.json");
        EXPECT_EQ(outcome.code, 2) << path;
        EXPECT_TRUE(outcome.err.starts_with("plan.json:4: /metrics/x: no run has ")) << outcome.err;
        EXPECT_NE(outcome.err.find(nearest), std::string::npos) << outcome.err;
        EXPECT_EQ(Bytes(), before) << path;
    }
    Write("plan.json", PlanWith(mean + R"(, "x": "/latency_ms/put/all/p95")"));
    const auto outcome = Run("sweep plan.json");
    EXPECT_EQ(outcome.code, 0) << outcome.err;
}

TEST_F(SweepFigures, ReadsThatTheFirstPointDoesNotMakeAreEmptyCellsEverywhere)
{
    Write("plan.json", R"({"scenario": "reference-lan",
        "settings": {"transport": "message", "workload.count": 50, "workload.warmup": 30},
        "axes": [{"grid": {"workload.linearizable_range": [0, 1], "workload.concurrency": [1, 2]}}],
        "metrics": {"reads": "/latency_ms/linearizable_range/all/p90",
                    "puts": "/latency_ms/put/all/mean"},
        "replications": 4, "until": {"metric": "reads", "within": "90%", "at_least": 2}})");
    const auto swept = Run("sweep plan.json");
    ASSERT_EQ(swept.code, 0) << swept.err;
    const auto again = Run("sweep plan.json");
    EXPECT_NE(again.out.find(" 8 of them already in the file"), std::string::npos) << again.out;
    const auto csv = Run("export csv results/plan.db").out;
    EXPECT_EQ(csv.find("nan"), std::string::npos) << csv;
    // Columns by name: puts, reads, reads_requests.
    EXPECT_NE(csv.find("\n0,0,1,0,1,,,2."), std::string::npos) << "no reads: " << csv;
    EXPECT_EQ(csv.find("failed"), std::string::npos) << csv;

    ASSERT_EQ(Run("plot results/plan.db --y reads --x workload_concurrency").code, 0);
    const auto drawn = Contents(m_directory / "results/plan.csv");
    EXPECT_EQ(std::count(drawn.begin(), drawn.end(), '\n'), 3) << "two points have reads\n"
                                                               << drawn;
    const auto report = Run("report results/plan.db");
    EXPECT_EQ(report.code, 0) << report.err;
    EXPECT_EQ(Contents(m_directory / "report.html").find(":NaN"), std::string::npos);
}

TEST_F(SweepFigures, AFigureNotesAnOutageThatLasts)
{
    // Two members lose their quorum with one of them.
    const auto swept =
        Run("sweep lan --set transport=message --set client.timeout=500ms --rate 5/s "
            "--duration 4s --fault crash:leader@1s --vary topology.members=2,3 -n 2 --details");
    ASSERT_EQ(swept.code, 0) << swept.err;
    ASSERT_EQ(Run("plot results/lan.db --y outage_ms").code, 0);
    EXPECT_EQ(
        Shell("pdftotext results/lan.pdf - | grep -q 'outage_ms before a repair in 2 of 4 runs'"),
        0);
    EXPECT_NE(swept.out.find("lasting (2 of 2)"), std::string::npos) << swept.out;
}

TEST_F(SweepFigures, AFigureUsesNoForeignScriptAndOverwritesNoForeignData)
{
    Write("plan.json", PlanWith(R"("a": "/latency_ms/put/all/mean", "b": "/throughput_per_s")"));
    ASSERT_EQ(Run("sweep plan.json").code, 0);
    Write("runs.csv", "mine");
    EXPECT_EQ(Run("plot results/plan.db -o runs").code, 0);
    EXPECT_TRUE(Contents(m_directory / "runs-figure.csv").starts_with("panel,line,x,"));
    EXPECT_EQ(Shell("grep -q runs-figure.csv runs.gp && test -s runs.pdf"), 0);
    EXPECT_EQ(Contents(m_directory / "runs.csv"), "mine");
    ASSERT_EQ(Run("plot results/plan.db -o g").code, 0);
    ASSERT_EQ(Shell("sed -i \"s/ylabel '.*'/ylabel 'edited'/\" g.gp"), 0);
    const auto drawsEdit = [&](const std::string& metric) {
        EXPECT_EQ(Run("plot results/plan.db -o g --y " + metric).code, 0);
        return Shell("pdftotext g.pdf - | grep -q edited") == 0;
    };
    EXPECT_TRUE(drawsEdit("a"));
    EXPECT_FALSE(drawsEdit("b"));
    EXPECT_EQ(Shell("grep -q edited g.old.gp"), 0);
    // An export replaces the data that the edited script reads.
    ASSERT_EQ(Shell("cp g.old.gp g.gp && cp runs.csv g.csv"), 0);
    EXPECT_FALSE(drawsEdit("a"));
}

TEST_F(SweepFigures, AVariedReplayHasLatenciesAndTakesASeed)
{
    Write("log.csv",
          "t_s,rpc,operation,resource,origin,request_bytes,response_bytes,response_count\n"
          "0,Txn,Txn-create,pods,x,700,100,1\n");
    Write("r.yaml", "default_link: {rtt: 1ms}\nworkload: {type: replay, log: log.csv}");
    const auto swept = Run("sweep r.yaml --vary topology.members=3,5 --set seed=77");
    EXPECT_NE(swept.out.find("Mean write latency"), std::string::npos) << swept.err;
    EXPECT_EQ(swept.out.find("+-"), std::string::npos);
    EXPECT_NE(Run("export csv results/r.db").out.find("\n0,0,77,"), std::string::npos);
    EXPECT_NE(Run("sweep r.yaml -n 6").err.find("add --vary"), std::string::npos);
}

TEST_F(SweepFigures, SensitivityLeavesOutWhatSomePointsLack)
{
    Write("plan.json", R"({"scenario": "lan",
        "settings": {"transport": "message", "workload.count": 20},
        "axes": [{"saltelli": {"workload.linearizable_range": [0, 1],
                               "default_link.rtt": {"from": "1ms", "to": "9ms"}}, "samples": 15}],
        "metrics": {"reads": "/latency_ms/linearizable_range/all/p95"}})");
    const auto outcome = Run("sensitivity plan.json");
    EXPECT_EQ(outcome.code, 0) << outcome.err;
    EXPECT_EQ(outcome.out.find("reads_requests"), std::string::npos) << outcome.out;
    EXPECT_EQ(outcome.out.find("nan"), std::string::npos) << outcome.out;
    EXPECT_NE(outcome.out.find(" without a value\n"), std::string::npos) << outcome.out;
}

/// The paths of all figures in a summary.
void
AddPaths(const nlohmann::json& json, const std::string& path, std::vector<std::string>& paths)
{
    if (json.is_primitive())
    {
        paths.push_back(path);
        return;
    }
    for (const auto& [key, value] : json.items())
    {
        AddPaths(value, Below(path, key), paths);
    }
}

/// What a run has is no mistake: each figure of runs that have much is possible.
TEST(PossibleFigures, HaveEverythingThatRunsHave)
{
    for (const char* name : {"leader-crash", "three-regions", "idle-cluster"})
    {
        study::Sweep sweep;
        sweep.scenario = Contents(ETCDLAB_SOURCE_DIR "/scenarios/" + std::string(name) + ".json");
        sweep.plan.scenario = ETCDLAB_SOURCE_DIR "/scenarios/" + std::string(name) + ".json";
        sweep.plan.points.resize(1);
        sweep.plan.points[0].settings = {"metrics=[\"cpu\",\"disk\"]", "transport=message"};
        const auto result = RunScenario(sweep.ScenarioOf({0, 0}), {.samples = true});
        std::vector<std::string> paths;
        AddPaths(SummaryJson(MakeSummary(result)), "", paths);
        EXPECT_GT(paths.size(), 50U);
        study::PossibleMetrics possible(sweep);
        for (const auto& path : paths)
        {
            EXPECT_EQ(possible.Objection(FigurePath(path)), "") << name << ": " << path;
        }
    }
}

} // namespace

} // namespace etcdlab
