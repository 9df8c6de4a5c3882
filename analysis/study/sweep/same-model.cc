// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/same-model.h"

#include "analysis/output/text.h"
#include "analysis/stored/own-program.h"
#include "analysis/study/sweep/input-files.h"
#include "analysis/study/sweep/missing-runs.h"
#include "analysis/study/sweep/stored-sweep.h"
#include "analysis/study/sweep/sweep-tables.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::study
{

namespace
{

/// Enough to meet each value of a usual plan's slowest parameters, and over in a moment.
constexpr std::size_t RUNS_TO_CONFIRM = 12;

/// How a repeated run differs from a stored one, in what that one tells; empty: not at all.
std::string
DifferenceOf(const SweepPlan& plan, const RunRow& stored, const RunRow& again)
{
    const auto run =
        fmt::format("{} with seed {}", plan.DescribePoint(stored.key.point), stored.seed);
    if (stored.status != again.status)
    {
        return fmt::format("{} had the status {}, but now has {}",
                           run,
                           NameOf(stored.status),
                           NameOf(again.status));
    }
    for (std::size_t i = 0; i < plan.metrics.size(); ++i)
    {
        const auto& now = again.metrics.at(i);
        const auto cell =
            now.is_boolean() ? nlohmann::json(now.get<bool>() ? 1 : 0) : now; // as in SQLite
        const auto why = stored.empty.find(i);
        const bool known = !stored.metrics[i].is_null() ||
                           (why != stored.empty.end() && why->second.status == RunStatus::OK);
        if (known && stored.metrics[i] != cell)
        {
            return fmt::format("{} had {} {}, but now has {}",
                               run,
                               plan.metrics[i].name,
                               EncodeJson(stored.metrics[i]),
                               EncodeJson(cell));
        }
    }
    return "";
}

/// @param most 0: all
std::vector<RunRow>
Spread(std::vector<RunRow> rows, std::size_t most)
{
    if (most == 0 || rows.size() <= most)
    {
        return rows;
    }
    std::vector<RunRow> some;
    for (std::size_t i = 0; i < most; ++i)
    {
        some.push_back(rows[i * (rows.size() - 1) / std::max<std::size_t>(1, most - 1)]);
    }
    return some;
}

std::string
FirstDifference(const Sweep& sweep, const std::vector<RunRow>& rows, const SweepOptions& options)
{
    std::vector<RunKey> runs;
    std::ranges::transform(rows, std::back_inserter(runs), &RunRow::key);
    std::string difference;
    RunAgain(sweep, runs, options, [&](std::size_t number, const RunRow& again) {
        difference = DifferenceOf(sweep.plan, rows[number], again);
        return difference.empty();
    });
    return difference;
}

Sweep
SweepIn(const Database& database, const std::filesystem::path& file)
{
    const auto text = SweepMetadata(database, "plan");
    if (text.empty())
    {
        throw InputError(file.string(),
                         "expected its plan as the next argument, because files of etcdlab " +
                             BuildOf(database) + " do not contain their plan");
    }
    Sweep sweep{ReadSweepPlan(text, file.string(), StoredInputs(database)),
                SweepMetadata(database, "base")};
    sweep.plan.scenario = SweepMetadata(database, "scenario_file");
    AddInputFiles(sweep.plan, sweep.scenario);
    return sweep;
}

/// A run that comes out differently disproves a file's origin only if the same build repeats it.
std::string
MismatchOpening(const std::filesystem::path& file,
                const std::string& build,
                const std::string& plan)
{
    if (build == ThisBuild())
    {
        return fmt::format("{} was not produced by {}: ", file.string(), plan);
    }
    return fmt::format("{} was written by etcdlab {}, so verify it with that build. This is {}, "
                       "whose model may differ, and it does not reproduce the file from {}: ",
                       file.string(),
                       build,
                       ThisBuild(),
                       plan);
}

} // namespace

bool
HasRunsLeft(const SweepPlan& plan, const std::vector<RunRow>& rows, Shard shard, bool retryFailed)
{
    SweepSchedule schedule(plan, shard);
    for (const auto& row : rows)
    {
        if (IsComplete(row, retryFailed))
        {
            RecordRow(plan, row, schedule);
        }
    }
    return !schedule.AllStarted();
}

std::size_t
ConfirmModel(const std::filesystem::path& file,
             const Sweep& sweep,
             std::vector<RunRow> rows,
             const SweepOptions& options)
{
    std::erase_if(rows, [](const RunRow& row) {
        return std::ranges::all_of(row.metrics, [](const auto& value) { return value.is_null(); });
    });
    rows = Spread(std::move(rows), RUNS_TO_CONFIRM);
    const auto difference = rows.empty() ? "it has no result of this plan to compare with"
                                         : FirstDifference(sweep, rows, options);
    if (!difference.empty())
    {
        const auto build = BuildOf(OpenSweep(file));
        throw InputError(
            file.string(),
            fmt::format("this file was written by etcdlab {}, and the model of this build, {}, may "
                        "differ: {}. The file was not changed. Continue with that build, or run "
                        "the whole plan with this build and a different --out",
                        build,
                        ThisBuild(),
                        difference));
    }
    return rows.size();
}

std::string
VerifySweep(const std::filesystem::path& file,
            const std::string& plan,
            std::size_t most,
            const SweepOptions& options)
{
    auto copy = OpenSweep(file).TemporaryCopy();
    if (!OwnCodeIn(BuildOf(copy)).empty() && ThisProgram().code.empty())
    {
        throw InputError(file.string(),
                         "it was simulated by a program with policies of its own, so verify it "
                         "with that program");
    }
    const auto sweep = plan.empty() ? SweepIn(copy, file) : ReadSweep(plan);
    const auto named = plan.empty() ? "its own plan" : plan;
    const auto isNot = MismatchOpening(file, BuildOf(copy), named);
    try
    {
        auto transaction = BeginTransaction(copy);
        Regrow(copy, file, sweep.plan, sweep.scenario, {.trustNothing = true});
        transaction.commit();
    }
    catch (const InputError& error)
    {
        const auto& problem = error.Problem(); // what a sweep expects instead is of no use here
        throw RunError(isNot + (problem.kind == InputProblem::Kind::CONFLICT ? problem.found
                                                                             : problem.reason));
    }
    const auto all = ReadRunRows(copy, sweep.plan);
    if (HasRunsLeft(sweep.plan, all, {}, false))
    {
        throw RunError(file.string() + " is missing runs or metrics of " + named);
    }
    const auto rows = Spread(all, most);
    if (const auto difference = FirstDifference(sweep, rows, options); !difference.empty())
    {
        throw RunError(isNot + difference);
    }
    const auto planned = StoredSchedule(copy, sweep.plan).Ended();
    return fmt::format(
        "{} was produced by {}: {} of its {} runs were repeated and gave the same results.{}",
        file.string(),
        named,
        rows.size(),
        all.size(),
        planned == all.size()
            ? ""
            : fmt::format("\nThe plan asks for only {} of these runs, so its means differ from the "
                          "file's. Raise \"replications\" before you publish it.",
                          planned));
}

} // namespace etcdlab::study
