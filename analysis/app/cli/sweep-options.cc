// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/cli/sweep-options.h"

#include "analysis/app/cli/commands.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/text.h"
#include "analysis/report/sweep/sweep-table.h"
#include "analysis/results/numbers/headline.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/sweep/database-file.h"
#include "analysis/study/sweep/same-model.h"
#include "analysis/study/sweep/schedule.h"
#include "analysis/study/sweep/sibling-runs.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "analysis/study/sweep/sweep.h"
#include "analysis/study/sweep/timed-sample.h"
#include "helper/scenario/read-scenario.h"

#include <cstdlib>
#include <iostream>

namespace etcdlab::app
{

study::Shard
ShardOf(const SweepCommandOptions& options)
{
    return options.shard.empty() ? study::Shard{}
                                 : study::ParseShard(options.shard, [](const char* name) {
                                       return std::getenv(name);
                                   });
}

std::filesystem::path
FileOf(const SweepCommandOptions& options, study::Shard shard)
{
    if (!options.out.empty())
    {
        return options.out;
    }
    auto name = std::filesystem::path(options.plan).stem().string();
    if (shard.count > 1)
    {
        name += fmt::format(".{}-of-{}", shard.number + 1, shard.count);
    }
    return std::filesystem::path("results") / (name + ".db");
}

namespace
{

/// The number of runs that are left, as far as the schedule knows.
std::uint64_t
Left(const study::SweepSchedule& schedule)
{
    return schedule.Known() - schedule.Ended();
}

/// Time a run with packets once more without them.
void
TimeOtherTransport(study::Sweep sweep, const study::RunRow& timed, report::SweepEstimate& estimate)
{
    const auto run = timed.key;
    if (sweep.ScenarioOf(run).FirstTransport() == "message")
    {
        return;
    }
    const std::string other = "message";
    sweep.plan.points[run.point].settings.push_back("transport=" + other);
    sweep.lastRead.reset();
    constexpr std::uint64_t LONGEST = 20; // seconds; nobody has asked for this run
    sweep.plan.timeLimit = std::min(sweep.plan.timeLimit, LONGEST);
    if (const auto row = study::RunOnce(sweep, run, study::SimulationOfRuns(study::Ns3Simulator()));
        row.status == study::RunStatus::OK)
    {
        estimate.otherTransport = other;
        estimate.otherSecondsEach = estimate.secondsEach * row.wall / timed.wall;
    }
}

/// Before runs are added to another build's file, some of its runs are repeated.
void
CheckModel(const std::filesystem::path& file,
           const study::Sweep& sweep,
           const study::SweepOptions& how,
           const study::RegrowOptions& regrow)
{
    if (const study::Database database(file, study::Database::Mode::READ);
        !study::HasRuns(database, file) || study::BuildOf(database) == study::ThisBuild())
    {
        return;
    }
    const auto rows =
        study::SweepStore(file, sweep.plan, sweep.scenario, {.regrow = regrow, .onCopy = true})
            .Rows();
    if (study::HasRunsLeft(sweep.plan, rows, how.shard, how.retryFailed))
    {
        const auto repeated = study::ConfirmModel(file, sweep, rows, how);
        std::cerr << "etcdlab: " << file.string() << " was written by etcdlab "
                  << study::BuildOf(study::OpenSweep(file)) << ". " << repeated
                  << " of its runs were repeated, with the same results.\n";
    }
}

/// Copy missing runs from the files of other shards, and from the file in which they are merged.
void
ReuseRuns(const SweepCommandOptions& options,
          const study::SweepPlan& plan,
          study::SweepStore& store)
{
    const auto shard = ShardOf(options);
    if (shard.count == 1 && !options.out.empty())
    {
        return;
    }
    auto files = study::SiblingFiles(FileOf(options, {0, 2}));
    files.push_back(FileOf(options, {}));
    std::erase_if(files, [&](const auto& file) {
        return file.filename() == FileOf(options, shard).filename() ||
               !std::filesystem::exists(file);
    });
    if (files.empty() || !study::HasRunsLeft(plan, store.Rows(), shard, false))
    {
        return;
    }
    if (const auto reused = store.Adopt(files, shard); reused > 0)
    {
        std::cerr << "etcdlab: reused " << SpokenCount(reused, "run")
                  << " from other files of this sweep.\n";
    }
}

} // namespace

void
AddSweepOptions(CLI::App& command, SweepCommandOptions& options)
{
    options.jobs = study::DefaultJobs();
    AddOutputOption(command,
                    "-o,--out",
                    options.out,
                    "The SQLite file for the results [results/NAME.db]",
                    "FILE");
    AddJobsOption(command, options.jobs);
    command
        .add_option("--shard",
                    options.shard,
                    "Run only this part of the points, such as 3/16. auto and auto/16 take the "
                    "number from Slurm, Kubernetes, MPI or GNU parallel")
        ->type_name("PART")
        ->check([](const std::string& text) -> std::string {
            try
            {
                study::ParseShard(text, [](const char* name) { return std::getenv(name); });
                return "";
            }
            catch (const std::invalid_argument& error)
            {
                return error.what();
            }
        });
    command.add_flag("--retry-failed", options.retryFailed, "Repeat the runs that failed");
    command.add_flag("--set-aside",
                     options.setAside,
                     "Continue although the scenario changed or points were removed. The old runs "
                     "stay in the file");
    command.add_flag("--dry-run", options.dryRun, "Time a few runs, and estimate the whole sweep");
}

FinishedSweep
ExecuteSweep(const SweepCommandOptions& options, study::Sweep sweep)
{
    FinishedSweep finished{std::move(sweep), {}, FileOf(options, ShardOf(options)).string(), {}};
    study::SweepOptions how;
    how.simulate = study::SimulationOfRuns(study::Ns3Simulator());
    how.jobs = options.jobs;
    how.shard = ShardOf(options);
    how.retryFailed = options.retryFailed;
    how.title = std::filesystem::path(options.plan).stem().string();
    if (!study::IsOnlyReadable(finished.file)) // A finished sweep needs no writing.
    {
        CheckOutputs({{finished.file, output::SWEEP_DATABASE}});
    }
    if (!std::filesystem::exists(finished.file))
    {
        finished.sweep.CheckPoints(how.shard); // a refused plan leaves no file
        how.checked = true;
    }
    PrepareRuns();
    const study::RegrowOptions regrow{.setAside = options.setAside};
    if (std::filesystem::is_regular_file(finished.file))
    {
        CheckModel(finished.file, finished.sweep, how, regrow);
    }
    study::SweepStore store(finished.file,
                            finished.sweep.plan,
                            finished.sweep.scenario,
                            {.regrow = regrow, .anyBuild = true});
    ReuseRuns(options, finished.sweep.plan, store);
    finished.counts = study::RunSweep(finished.sweep, how, store);
    finished.rows = store.Rows();
    return finished;
}

void
PrintDryRun(const SweepCommandOptions& options, const study::Sweep& sweep)
{
    auto latest = sweep.plan; // without the stopping rule: the most runs
    latest.until.reset();
    study::SweepSchedule least(sweep.plan, ShardOf(options));
    study::SweepSchedule most(latest, ShardOf(options));
    const auto file = FileOf(options, ShardOf(options));
    if (std::filesystem::exists(file))
    {
        const study::StoreOptions look{.regrow = {.setAside = options.setAside}, .onCopy = true};
        for (const auto& row : study::SweepStore(file, sweep.plan, sweep.scenario, look).Rows())
        {
            if (study::IsComplete(row, options.retryFailed))
            {
                study::RecordRow(sweep.plan, row, least);
                most.Record(row.key, {});
            }
        }
    }
    sweep.CheckPoints();
    report::SweepEstimate estimate;
    for (std::size_t point = 0; point < sweep.plan.points.size(); ++point)
    {
        estimate.points += ShardOf(options).Has(point) ? 1 : 0;
    }
    PrepareRuns();
    const auto [secondsEach, row] =
        study::TimeSample(sweep, study::SimulationOfRuns(study::Ns3Simulator()));
    estimate.fewest = Left(least);
    estimate.most = std::max(Left(most), estimate.fewest);
    estimate.secondsEach = secondsEach;
    estimate.jobs = options.jobs;
    estimate.bytesEach =
        120 + row.command.size() + 12 * (sweep.plan.parameters.size() + sweep.plan.metrics.size());
    for (const auto& [name, content] : row.kept)
    {
        estimate.bytesEach += content.size();
    }
    TimeOtherTransport(sweep, row, estimate);
    Print({.parts = {report::EstimatePart(estimate)}});
}

void
ComplainOfFailures(const FinishedSweep& finished)
{
    const auto& counts = finished.counts;
    const auto all = fmt::format(" of {} runs ", counts.ended);
    if (counts.violated > 0)
    {
        throw Violation(fmt::format("{}{}violated an invariant", counts.violated, all));
    }
    if (counts.failed > 0)
    {
        throw RunError(fmt::format("{}{}failed: --retry-failed repeats them", counts.failed, all));
    }
}

} // namespace etcdlab::app
