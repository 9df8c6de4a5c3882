// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/cli/submit-sweep.h"

#include "analysis/output/checksum.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/quoting.h"
#include "analysis/output/text.h"
#include "analysis/process/subprocess.h"
#include "analysis/results/summary.h"
#include "analysis/stored/own-program.h"
#include "analysis/study/sweep/run-row.h"
#include "analysis/study/sweep/same-model.h"
#include "analysis/study/sweep/shards.h"
#include "model/base/errors.h"
#include "model/base/regular-expression.h"

#include <iostream>
#include <set>
#include <sstream>

namespace etcdlab::app
{

namespace
{

bool
HasRunsLeft(const SweepCommandOptions& options, const study::Sweep& sweep, study::Shard shard)
{
    const auto file = FileOf(options, shard);
    // This throws if a task is writing to the file. The task looks at the file's model.
    const auto rows =
        std::filesystem::exists(file)
            ? study::SweepStore(file, sweep.plan, sweep.scenario, {.anyBuild = true}).Rows()
            : std::vector<study::RunRow>();
    return HasRunsLeft(sweep.plan, rows, shard, options.retryFailed);
}

/// The program as others can start it. In the archive for any Linux, that is a script in bin/, and
/// /proc/self/exe is the loader in lib/ (helper/packaging/package-archive.cmake).
std::filesystem::path
ProgramPath()
{
    const auto own = std::filesystem::read_symlink("/proc/self/exe");
    const auto script = own.parent_path().parent_path() / "bin/etcdlab";
    return ThisProgram().code.empty() && std::filesystem::exists(script) ? script : own;
}

/// The output of one of Slurm's commands; empty if it is missing or fails. sbatch then shows why.
std::string
AskSlurm(const std::vector<std::string>& command)
{
    try
    {
        const auto [status, said] = RunProgram(command);
        return status == 0 ? said : "";
    }
    catch (const ProgramNotStarted&)
    {
        return "";
    }
}

/// @param highest of the tasks' numbers
void
CheckArraySize(std::uint64_t highest)
{
    const auto config = AskSlurm({"scontrol", "show", "config"});
    const auto size = RegularExpression("MaxArraySize *= *([0-9]{1,9})").Search(config);
    if (size && highest >= std::stoull(size->at(1)))
    {
        throw InputError(
            "--shards",
            fmt::format("expected fewer than {}, the MaxArraySize of this Slurm cluster, found {}",
                        size->at(1),
                        highest));
    }
}

/// The numbers of the tasks that are pending or running in jobs with this comment.
std::set<std::string>
QueuedTasks(const std::string& comment)
{
    std::set<std::string> tasks;
    std::istringstream lines(
        AskSlurm({"squeue", "--noheader", "--all", "--array", "--format=%k %K"}));
    for (std::string line; std::getline(lines, line);)
    {
        if (line.starts_with(comment + " "))
        {
            tasks.insert(line.substr(comment.size() + 1));
        }
    }
    return tasks;
}

/// @return the output of sbatch: the job's number
std::string
Submit(const std::filesystem::path& script)
{
    ProgramResult result;
    try
    {
        result = RunProgram({"sbatch", "--parsable", script.string()});
    }
    catch (const ProgramNotStarted& error)
    {
        throw RunError(
            std::string(error.what()) +
            ". Use --engine slurm on a login node of the cluster, outside any container");
    }
    auto& [status, said] = result;
    said.erase(said.find_last_not_of(" \n") + 1);
    if (status != 0)
    {
        throw RunError(fmt::format("sbatch {} failed: {}", script.string(), said));
    }
    return said;
}

} // namespace

void
SubmitSweep(const SweepCommandOptions& options, const study::Sweep& sweep)
{
    study::SlurmArray array;
    array.name = std::filesystem::path(options.plan).stem().string();
    array.program = ProgramPath().string();
    array.plan = options.plan;
    array.count = options.shards;
    array.jobs = options.jobs;
    array.retryFailed = options.retryFailed;
    const auto script = std::filesystem::path("results") / (array.name + ".slurm.sh");
    array.logs =
        fmt::format("results/{}.%a-of-{}.log", output::SbatchPatternText(array.name), array.count);
    array.comment = "etcdlab-" + output::HashOf(std::filesystem::absolute(array.logs).string());
    const auto used = std::min<std::uint64_t>(array.count, sweep.plan.points.size());
    CheckArraySize(used);
    const auto queued = QueuedTasks(array.comment);
    for (std::uint64_t number = 0; number < used; ++number)
    {
        if (!queued.contains(std::to_string(number + 1)) &&
            HasRunsLeft(options, sweep, {number, array.count}))
        {
            array.shards.push_back(number + 1);
        }
    }
    if (!array.shards.empty())
    {
        WriteOutput({script, output::SLURM_SCRIPT}, study::SlurmScript(array));
        std::cout << fmt::format("Submitted job {}: {} of {} shards have runs left.\n",
                                 Submit(script),
                                 array.shards.size(),
                                 array.count);
    }
    if (!queued.empty())
    {
        std::cout << fmt::format(
            "{} of {} shards are already pending or running, and were not submitted again.\n",
            queued.size(),
            array.count);
    }
    std::cout << (array.shards.empty() && queued.empty()
                      ? "All shards are complete.\n"
                      : "When the tasks have ended, the same command submits any shards that are "
                        "incomplete.\n");
    const auto stem = ShellWord("results/" + array.name); // the star stays outside the quotes
    std::cout << (array.count == 1
                      ? fmt::format("Results: {}.db\n", stem)
                      : fmt::format("To merge the shards:\n  etcdlab merge {}.db {}.*-of-{}.db\n",
                                    stem,
                                    stem,
                                    array.count));
}

} // namespace etcdlab::app
