// SPDX-License-Identifier: GPL-2.0-only
// What a sweep has finished stays, whatever happens to the runs that come after it.
#include "analysis/report/sweep/sweep-table.h"
#include "analysis/study/sweep/merge.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "model/base/errors.h"
#include "test/analysis/printed.h"
#include "test/analysis/study/sweep/sweep-fixture.h"

#include <csignal>
#include <sys/resource.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;

/// Ten points with a metric "value", of which a later plan also asks "newer".
Sweep
WithNewer(const std::string& members = "")
{
    auto sweep = MakeSweep(members);
    sweep.plan.metrics.push_back({"newer", FigurePath("/newer")});
    return sweep;
}

/// Quick, with a second metric of 7 if the plan asks for one.
RunRow
QuickWithNewer(const Sweep& sweep, RunKey run)
{
    auto row = Quick(sweep, run);
    row.metrics.resize(sweep.plan.metrics.size(), 7);
    return row;
}

/// Quick, but even points do not have the second metric.
RunRow
QuickWithGaps(const Sweep& sweep, RunKey run)
{
    auto row = QuickWithNewer(sweep, run);
    if (run.point % 2 == 0 && row.metrics.size() > 1)
    {
        row.metrics[1] = nullptr;
        row.empty[1] = {RunStatus::OK, "summary.json has no /newer"};
    }
    return row;
}

RunRow
Never(const Sweep&, RunKey)
{
    ::abort();
}

class FinishedSweepTest : public SweepTest
{
  protected:
    /// The answer to a question about a file, as "10|10".
    std::string Ask(const std::string& file, const std::string& sql) const
    {
        const auto database = OpenSweep(m_directory.Path() / file);
        auto query = database.Prepare(sql);
        std::string text;
        while (query.Step())
        {
            for (int i = 0; i < query.getColumnCount(); ++i)
            {
                text += (text.empty() ? "" : "|") + query.Value(i).dump();
            }
        }
        return text;
    }

    /// How many runs there are, how many are ok, and how many have the first metric.
    std::string Good(const std::string& file) const
    {
        return Ask(file, "SELECT count(*), sum(status = 'ok'), count(value) FROM runs");
    }

    fs::path Path(const std::string& file) const
    {
        return m_directory.Path() / file;
    }
};

TEST_F(FinishedSweepTest, RunsThatFailWhenRepeatedForANewerMetricLoseNothing)
{
    Run(MakeSweep(""), "a.db", {.simulate = Quick});
    const std::string rows = "SELECT value, wall_s FROM runs WHERE point BETWEEN 2 AND 5";
    const auto before = Ask("a.db", rows);
    const auto sweep = WithNewer(R"("limits": {"time": "1s"})");
    const auto troubled = [](const Sweep& s, RunKey run) {
        auto row = QuickWithNewer(s, run);
        switch (run.point)
        {
        case 2:
            ::abort();
        case 3:
            ::pause();
            break;
        case 4:
        case 5:
            row.status = run.point == 4 ? RunStatus::FAILED : RunStatus::VIOLATED;
            row.message = "went wrong";
            row.metrics = {nullptr, nullptr};
            break;
        default:
            break;
        }
        return row;
    };
    const auto counts = Run(sweep, "a.db", {.jobs = 2, .simulate = troubled});
    EXPECT_EQ(counts.ended, 10U);
    EXPECT_EQ(counts.failed, 4U);
    EXPECT_EQ(counts.violated, 1U);
    EXPECT_EQ(Good("a.db"), "10|10|10");
    EXPECT_EQ(Ask("a.db", "SELECT point FROM runs WHERE newer IS NULL"), "2|3|4|5");
    EXPECT_EQ(Ask("a.db", rows), before);
    {
        const SweepStore store(Path("a.db"), sweep.plan, sweep.scenario);
        const auto text = Printed(report::SweepTable(sweep.plan, store.Rows()));
        EXPECT_NE(text.find("1 timeout: repeated for newer: took longer than 1 s\n  first at "
                            "point 3 (workload.count=4)"),
                  std::string::npos)
            << text;
    }
    EXPECT_EQ(ReadReportedSweep(Path("a.db")).failures.size(), 4U);
    // Like any failure it is repeated if asked for.
    EXPECT_EQ(Run(sweep, "a.db", {.simulate = Never}).failed, 4U);
    EXPECT_EQ(Run(sweep, "a.db", {.simulate = QuickWithNewer, .retryFailed = true}).earlier, 6U);
    Run(sweep, "fresh.db", {.simulate = QuickWithNewer});
    EXPECT_EQ(Rows("a.db"), Rows("fresh.db"));
    EXPECT_EQ(Ask("a.db", "SELECT * FROM empty_cells"), "");
}

TEST_F(FinishedSweepTest, WhatARunDoesNotHaveIsAnEmptyCellAndIsNotAskedForAgain)
{
    Run(MakeSweep(""), "a.db", {.simulate = Quick});
    const auto sweep = WithNewer();
    const auto counts = Run(sweep, "a.db", {.simulate = QuickWithGaps});
    EXPECT_EQ(counts.failed, 0U);
    EXPECT_EQ(Good("a.db"), "10|10|10");
    EXPECT_EQ(Run(sweep, "a.db", {.simulate = Never, .retryFailed = true}).earlier, 10U);
    EXPECT_NE(SweepCsv(OpenSweep(Path("a.db"))).find("\n0,0,1,1,0.1,,ok,,"), std::string::npos)
        << SweepCsv(OpenSweep(Path("a.db")));
    const auto reported = ReadReportedSweep(Path("a.db"));
    EXPECT_EQ(reported.points[0].metrics[1], std::vector<double>{});
    EXPECT_EQ(reported.points[1].metrics[1], std::vector<double>{7});
    EXPECT_EQ(reported.failures.size(), 0U);
}

TEST_F(FinishedSweepTest, AMeanSaysOfHowManyRunsItIs)
{
    const auto sweep = WithNewer(R"("replications": 3)");
    std::vector<RunRow> rows;
    for (std::uint64_t replication = 0; replication < 3; ++replication)
    {
        rows.push_back(QuickWithNewer(sweep, {0, replication}));
        rows.back().key = {0, replication};
    }
    rows[1].metrics[1] = nullptr;
    auto text = Printed(report::SweepTable(sweep.plan, rows));
    EXPECT_NE(text.find("7 +- 0 (2 of 3)\n"), std::string::npos) << text;
    for (auto& row : rows)
    {
        row.metrics[1] = nullptr;
        row.empty[1] = {RunStatus::OK, "summary.json has no /newer"};
    }
    text = Printed(report::SweepTable(sweep.plan, rows));
    EXPECT_NE(text.find("\nNo run has newer: summary.json has no /newer\n"), std::string::npos)
        << text;
}

/// Run a sweep in a process of its own. @param prepare called there first
template <class Prepare>
pid_t
InOwnProcess(const Sweep& sweep, const fs::path& file, Prepare prepare)
{
    const auto process = ::fork();
    if (process == 0)
    {
        ::setpgid(0, 0);
        prepare();
        try
        {
            SweepStore store(file, sweep.plan, sweep.scenario);
            RunSweep(sweep,
                     {.jobs = 2,
                      .simulate =
                          [](const Sweep& s, RunKey run) {
                              std::this_thread::sleep_for(std::chrono::milliseconds(1));
                              auto row = QuickWithNewer(s, run);
                              row.message = std::string(400, ' '); // takes room
                              return row;
                          }},
                     store);
            ::_exit(0);
        }
        catch (const DatabaseError&)
        {
            ::_exit(9);
        }
    }
    ::setpgid(process, process);
    return process;
}

TEST_F(FinishedSweepTest, KilledWhileItRepeatsRunsItLosesNothing)
{
    Run(MakeSweep(R"("replications": 20)"), "a.db", {.simulate = Quick});
    const auto sweep = WithNewer(R"("replications": 20)");
    int kills = 0;
    for (int moment = 0; moment < 10; ++moment)
    {
        const auto process = InOwnProcess(sweep, Path("a.db"), [] {});
        std::this_thread::sleep_for(std::chrono::milliseconds(5 + 4 * moment));
        ::kill(-process, SIGKILL);
        int status = 0;
        ::waitpid(process, &status, 0);
        kills += WIFSIGNALED(status) ? 1 : 0;
        EXPECT_EQ(Good("a.db"), "200|200|200");
    }
    EXPECT_GT(kills, 0);
    EXPECT_EQ(Run(sweep, "a.db", {.jobs = 2, .simulate = QuickWithNewer}).ended, 200U);
    EXPECT_EQ(Ask("a.db", "SELECT count(newer) FROM runs"), "200");
}

TEST_F(FinishedSweepTest, ADiskThatGetsFullLosesNothing)
{
    Run(MakeSweep(R"("replications": 20)"), "a.db", {.simulate = Quick});
    const auto sweep = WithNewer(R"("replications": 20)");
    const auto process = InOwnProcess(sweep, Path("a.db"), [] {
        // No file may become larger: SQLite's log has room for some rows.
        const rlimit limit{300'000, 300'000};
        ::setrlimit(RLIMIT_FSIZE, &limit);
        ::signal(SIGXFSZ, SIG_IGN);
    });
    int status = 0;
    ::waitpid(process, &status, 0);
    EXPECT_TRUE(WIFEXITED(status) && WEXITSTATUS(status) == 9) << "it says so, and stops";
    EXPECT_EQ(Good("a.db"), "200|200|200");
    EXPECT_EQ(Run(sweep, "a.db", {.jobs = 2, .simulate = QuickWithNewer}).ended, 200U);
    EXPECT_EQ(Ask("a.db", "SELECT count(newer) FROM runs"), "200");
}

TEST_F(FinishedSweepTest, ANameThatNowMeansAnotherFigureIsFilledAnew)
{
    auto sweep = WithNewer();
    Run(sweep, "a.db", {.simulate = QuickWithGaps});
    sweep.plan.metrics[1].path = FigurePath("/newest");
    EXPECT_EQ(Run(sweep, "a.db", {.simulate = QuickWithNewer}).earlier, 0U);
    EXPECT_EQ(Good("a.db"), "10|10|10");
    EXPECT_EQ(Ask("a.db", "SELECT count(newer), sum(newer) FROM runs"), "10|70");
}

TEST_F(FinishedSweepTest, MergingKeepsTheBetterRowAndCompletesIt)
{
    const auto sweep = WithNewer();
    const auto fails = [](const Sweep& s, RunKey run) {
        auto row = QuickWithNewer(s, run);
        if (run.point == 4)
        {
            row.status = RunStatus::FAILED;
            row.message = "replay.csv: no such file";
            row.metrics = {nullptr, nullptr};
        }
        return row;
    };
    Run(sweep, "good.db", {.simulate = QuickWithGaps});
    Run(sweep, "whole.db", {.simulate = QuickWithNewer});
    Run(sweep, "bad.db", {.simulate = fails});
    // These runs had the first metric before the second was asked for, and then crashed.
    Run(MakeSweep(""), "half.db", {.simulate = Quick});
    Run(sweep, "half.db", {.simulate = Never});
    EXPECT_EQ(MergeSweeps(Path("one.db"), {Path("bad.db"), Path("whole.db")}).added, 10U);
    EXPECT_EQ(MergeSweeps(Path("other.db"), {Path("whole.db"), Path("bad.db")}).added, 10U);
    EXPECT_EQ(Rows("one.db"), Rows("whole.db"));
    EXPECT_EQ(Rows("other.db"), Rows("whole.db"));
    EXPECT_EQ(MergeSweeps(Path("half.db"), {Path("good.db")}).updated, 5U);
    EXPECT_EQ(Rows("half.db"), Rows("good.db"));
    EXPECT_EQ(Ask("half.db", "SELECT * FROM empty_cells"),
              Ask("good.db", "SELECT * FROM empty_cells"))
        << "the crashes are forgotten";
    EXPECT_EQ(MergeSweeps(Path("half.db"), {Path("good.db")}).updated, 0U);
}

/// A copy of a file that an earlier version wrote.
void
CopyEarlier(const std::string& name, const fs::path& to)
{
    fs::copy_file(ETCDLAB_SOURCE_DIR "/test/analysis/study/sweep/earlier/" + name, to);
    fs::permissions(to, fs::perms::owner_write, fs::perm_options::add);
}

TEST_F(FinishedSweepTest, FilesOfTheFirstVersionAreReadAndMerged)
{
    CopyEarlier("0.1.0-part-1.db", Path("1.db"));
    CopyEarlier("0.1.0-part-2.db", Path("2.db"));
    const auto before = Contents(Path("1.db"));
    EXPECT_EQ(ReadReportedSweep(Path("1.db")).points.size(), 1U);
    EXPECT_EQ(ReadReportedSweep(Path("1.db")).planned, 2U);
    EXPECT_EQ(ReadReportedSweep(Path("2.db")).points[0].texts.at(0), "5ms");
    EXPECT_EQ(MergeSweeps(Path("all.db"), {Path("1.db"), Path("2.db")}).added, 2U);
    EXPECT_EQ(Ask("all.db", "SELECT links_e1_e2_rtt_ms, put_ms, status FROM runs"),
              "1|6.035781|\"ok\"|5|7.702328|\"ok\"");
    EXPECT_EQ(MergeSweeps(Path("1.db"), {Path("2.db")}).added, 1U);
    EXPECT_EQ(Rows("1.db"), Rows("all.db"));
    EXPECT_NE(Contents(Path("1.db")), before);
}

TEST_F(FinishedSweepTest, ARunThatAnEarlierVersionFailedForAMetricIsMadeAgain)
{
    CopyEarlier("0.4.0.db", Path("a.db"));
    EXPECT_EQ(ReadReportedSweep(Path("a.db")).points[0].failed, 2U) << "as it was recorded";
    // Its points, with the file's origin: whatever version this is, the file is of it.
    auto sweep = MakeSweep("", R"([{"grid": {"workload.linearizable_range": [0, 1]}}])");
    sweep.plan.replications = 2;
    sweep.plan.metrics = {{"puts", FigurePath("/latency_ms/put/all/mean")},
                          {"reads", FigurePath("/latency_ms/linearizable_range/all/mean")}};
    {
        const Database database(Path("a.db"), Database::Mode::WRITE);
        NotePlan(database, sweep.plan, sweep.scenario);
        NoteThisBuild(database);
    }
    const auto counts = Run(sweep, "a.db", {.simulate = [](const Sweep& s, RunKey run) {
                                auto row = s.OutlineOf(run);
                                row.status = run.point == 0 ? RunStatus::OK : RunStatus::FAILED;
                                row.metrics[0] = 4;
                                row.empty[1] = {RunStatus::OK, "no reads"};
                                return row;
                            }});
    EXPECT_EQ(counts.earlier, 2U);
    EXPECT_EQ(counts.failed, 0U);
    EXPECT_EQ(Ask("a.db", "SELECT puts, reads FROM runs"),
              "4|null|4|null|4.33369|2.304592|4.278532|2.885152");
}

TEST_F(FinishedSweepTest, MergingKeepsWhyRunsFailed)
{
    CopyEarlier("0.4.0.db", Path("a.db"));
    const auto* const failures = "SELECT status, message FROM runs WHERE status <> 'ok'";
    const auto before = Ask("a.db", failures);
    EXPECT_NE(before, "");
    MergeSweeps(Path("all.db"), {Path("a.db")});
    EXPECT_EQ(Ask("all.db", failures), before);
}

TEST_F(FinishedSweepTest, ItsFileNeedsNoOtherOne)
{
    Run(MakeSweep(""), "a.db", {.simulate = Quick});
    // By SQLite's file format, byte 18: 1 for a rollback journal, 2 for a write-ahead log, which
    // readers must be allowed to write.
    EXPECT_EQ(Contents(Path("a.db")).at(18), '\1');
    EXPECT_FALSE(fs::exists(Path("a.db-wal")));
}

TEST_F(FinishedSweepTest, AFileWithoutRunsBelongsToNoPlanYet)
{
    const auto wrong = MakeSweep("", R"([{"grid": {"leader": ["e1", "e9"]}}])");
    EXPECT_THROW(Run(wrong, "a.db", {.simulate = Quick}), InputError);
    const auto right = MakeSweep("", R"([{"grid": {"leader": ["e1", "e2"]}}])");
    EXPECT_EQ(Run(right, "a.db", {.simulate = Quick}).ended, 2U);
    Run(right, "fresh.db", {.simulate = Quick});
    EXPECT_EQ(Rows("a.db"), Rows("fresh.db"));
}

} // namespace

} // namespace etcdlab::study
