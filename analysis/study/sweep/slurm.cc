// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/slurm.h"

#include "analysis/output/quoting.h"
#include "analysis/output/text.h"

namespace etcdlab::study
{

std::string
SlurmScript(const SlurmArray& array)
{
    const auto shards = output::Join(array.shards, ",", [](auto n) { return std::to_string(n); });
    // If Slurm ends or requeues a task, its results are kept, and it continues from there.
    return fmt::format("#!/bin/sh\n"
                       "#SBATCH --job-name={}\n"
                       "#SBATCH --array={}\n"
                       "#SBATCH --cpus-per-task={}\n"
                       "#SBATCH --output={}\n"
                       "#SBATCH --open-mode=append\n"
                       "#SBATCH --requeue\n"
                       "exec {} sweep {} --shard \"$SLURM_ARRAY_TASK_ID/{}\" --jobs {}{}\n",
                       output::SbatchValue(array.name),
                       shards,
                       array.jobs,
                       output::SbatchValue(array.logs),
                       ShellWord(array.program),
                       ShellWord(array.plan),
                       array.count,
                       array.jobs,
                       array.retryFailed ? " --retry-failed" : "");
}

} // namespace etcdlab::study
