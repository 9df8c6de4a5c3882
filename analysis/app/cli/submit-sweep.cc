// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/cli/submit-sweep.h"

#include "analysis/output/quoting.h"
#include "analysis/output/text.h"
#include "analysis/process/subprocess.h"
#include "analysis/results/summary.h"
#include "analysis/study/sweep/run-row.h"
#include "analysis/study/sweep/same-model.h"
#include "analysis/study/sweep/shards.h"
#include "model/base/errors.h"

#include <iostream>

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
/// /proc/self/exe is the loader in lib/ (helper/package-archive.cmake).
std::filesystem::path
OwnProgram()
{
    const auto own = std::filesystem::read_symlink("/proc/self/exe");
    const auto script = own.parent_path().parent_path() / "bin/etcdlab";
    return std::filesystem::exists(script) ? script : own;
}

/// @return the output of sbatch: the job's number
std::string
Submit(const std::filesystem::path& script)
{
    auto [status, said] = RunProgram({"sbatch", "--parsable", script.string()});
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
    array.program = OwnProgram().string();
    array.plan = options.plan;
    array.count = options.shards;
    array.jobs = options.jobs;
    array.retryFailed = options.retryFailed;
    const auto script = std::filesystem::path("results") / (array.name + ".slurm.sh");
    array.logs =
        fmt::format("results/{}.%a-of-{}.log", output::SbatchPatternText(array.name), array.count);
    for (std::uint64_t number = 0; number < array.count; ++number)
    {
        if (HasRunsLeft(options, sweep, {number, array.count}))
        {
            array.shards.push_back(number + 1);
        }
    }
    const auto stem = ShellWord("results/" + array.name); // the star stays outside the quotes
    const auto merge = fmt::format("etcdlab merge {}.db {}.*-of-{}.db\n", stem, stem, array.count);
    if (array.shards.empty())
    {
        std::cout << "All shards are complete. To merge them:\n  " << merge;
        return;
    }
    std::filesystem::create_directories(script.parent_path());
    WriteFileAtomically(script, study::SlurmScript(array));
    const auto job = Submit(script);
    std::cout
        << "Submitted job " << job << ": " << array.shards.size() << " of " << array.count
        << " shards have runs left.\nWhen it has ended, the same command submits any that are "
           "missing. Then merge the shards:\n  "
        << merge;
}

} // namespace etcdlab::app
