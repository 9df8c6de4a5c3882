// SPDX-License-Identifier: GPL-2.0-only
// Plans that grow: a file keeps its runs, and ends as if the whole plan had been run at once.
#include "analysis/study/sweep/merge.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "test/analysis/study/sweep/sweep-fixture.h"
#include "test/thrown.h"

namespace etcdlab::study
{
namespace
{

/// A result that follows from the scenario alone, not from its point's number.
RunRow
OfScenario(const Sweep& sweep, RunKey run)
{
    const auto scenario = sweep.ScenarioOf(run);
    RunRow row;
    row.status = RunStatus::OK;
    row.metrics = {scenario.workload.count * 1000 + scenario.workload.keys + scenario.seed};
    row.kept["note"] = row.metrics[0].dump();
    return row;
}

class Growth : public SweepTest
{
  protected:
    /// @return how many runs the file had of this plan, and how many it has
    std::string Grow(const std::string& axes,
                     const std::string& file = "a.db",
                     bool setAside = false) const
    {
        const auto sweep = MakeSweep(R"("replications": 2)", axes);
        SweepStore store(m_directory.Path() / file,
                         sweep.plan,
                         sweep.scenario,
                         {.regrow = {.setAside = setAside}});
        const auto counts = RunSweep(sweep, {.simulate = OfScenario}, store);
        return std::to_string(counts.earlier) + " of " + std::to_string(counts.ended);
    }

    std::string Figures(const std::string& file) const
    {
        const auto database = OpenSweep(m_directory.Path() / file);
        auto query =
            database.Prepare("SELECT group_concat(point || ' ' || seed || ' ' || workload_count || "
                             "' ' || value || ' ' || content) FROM (SELECT * FROM runs JOIN kept "
                             "USING (point, replication) ORDER BY point, replication)");
        query.Step();
        return query.Value(0);
    }

    const std::string m_first = R"([{"grid": {"workload.count": [2, 4]}}])";
    const std::string m_last =
        R"([{"variants": {"$keys": {"few": {"workload.keys": 5}, "usual": {}}}}, {"grid": {"workload.count": [4, 3, 2]}}])";
};

TEST_F(Growth, ValuesAxesAndVariantsRunOnlyWhatIsMissing)
{
    EXPECT_EQ(Grow(m_first), "0 of 4");
    EXPECT_EQ(Grow(R"([{"grid": {"workload.count": {"from": 2, "to": 4, "count": 3}}}])"),
              "4 of 6");
    EXPECT_EQ(Grow(m_last), "6 of 12");
    Grow(m_last, "fresh.db");
    EXPECT_EQ(Figures("a.db"), Figures("fresh.db"));
}

TEST_F(Growth, RunsThatThePlanLosesAreRefusedOrWait)
{
    Grow(m_first);
    const auto before = Figures("a.db");
    const std::string other = R"([{"grid": {"workload.count": [4, 5]}}])";
    EXPECT_EQ(
        ComplaintAbout(MakeSweep("", other), "a.db"),
        "a.db: it contains a run that is not in this plan, workload.count=2 with seed 1: expected "
        "a plan that includes all earlier points, a different --out, or --set-aside");
    EXPECT_EQ(Figures("a.db"), before);
    EXPECT_EQ(Grow(other, "a.db", true), "2 of 4");
    EXPECT_EQ(Grow(m_first, "a.db", true), "4 of 4");
    EXPECT_EQ(Figures("a.db"), before);
}

TEST_F(Growth, ANewDescriptionKeepsTheRuns)
{
    Grow(m_first);
    auto sweep = MakeSweep(R"("replications": 2)", m_first);
    sweep.scenario.insert(1, R"("description": "reworded", )");
    SweepStore store(m_directory.Path() / "a.db", sweep.plan, sweep.scenario, {});
    EXPECT_EQ(RunSweep(sweep, {.simulate = OfScenario}, store).earlier, 4U);
}

TEST_F(Growth, PartsOfDifferentAgesMerge)
{
    Grow(m_first, "old.db");
    const auto last = MakeSweep(R"("replications": 2)", m_last);
    Run(last, "new.db", {.shard = {0, 2}, .simulate = OfScenario});
    const auto& here = m_directory.Path();
    EXPECT_EQ(MergeSweeps(here / "all.db", {here / "old.db", here / "new.db"}).added, 10U);
    EXPECT_EQ(MergeSweeps(here / "old.db", {here / "new.db"}).added, 6U);
    EXPECT_EQ(Figures("old.db"), Figures("all.db"));
    EXPECT_EQ(Grow(m_last, "all.db"), "10 of 12");
}

TEST_F(Growth, MergingDifferentSweepsNamesBothFiles)
{
    Grow(m_first, "small.db");
    Grow(R"([{"grid": {"workload.count": [5, 6, 7]}}])", "large.db");
    const auto small = (m_directory.Path() / "small.db").string();
    const auto large = (m_directory.Path() / "large.db").string();
    const auto error = WhatIsThrown<InputError>([&] { MergeSweeps(small, {large}); });
    EXPECT_TRUE(error.starts_with(large + ": expected the same sweep as " + small)) << error;
}

TEST(PlanColumns, StandInThePlansOrderWithOneUnitEach)
{
    const auto plan = ReadSweepPlan(
        R"({"scenario": "a.json", "settings": {"workload.count": "$n + $N"}, "metrics": {"z": "/z", "Z": "/y", "a": "/a"},
            "axes": [{"zip": {"member.cpu": ["ideal", "1ms", "2ms"], "default_link.rtt": ["500us", "1ms", "2s"],
                              "default_link.loss": [0, "1%", "2%"], "$n": [1, 2, 3], "$N": [4, 5, 6]}}]})",
        "p.json");
    EXPECT_EQ(
        Listed(RunsColumns(plan, MetricNames(plan)))
            .find(
                R"("point", "replication", "seed", "member_cpu", "default_link_rtt_ms", "default_link_loss", "n_2", "N", "z", "Z_2", "a")"),
        0U);
    EXPECT_EQ(plan.DescribePoint(0),
              "member.cpu=ideal, default_link.rtt=0.5ms, default_link.loss=0%, $n=1, $N=4");
    EXPECT_EQ(CellOf(plan.points[1].values[0].value_or(PlanValue())), "1ms") << "a column of texts";
}

} // namespace
} // namespace etcdlab::study
