// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/slurm.h"

#include "analysis/output/quoting.h"
#include "analysis/results/text.h"

namespace etcdlab::study
{

std::string
SlurmScript(const SlurmArray& array)
{
    std::string shards;
    for (const auto shard : array.shards)
    {
        shards += (shards.empty() ? "" : ",") + std::to_string(shard);
    }
    // If Slurm ends or requeues a task, its results are kept, and it continues from there.
    return "#!/bin/sh\n"
           "#SBATCH --job-name=" +
           output::SbatchValue(array.name) + "\n#SBATCH --array=" + shards +
           "\n#SBATCH --cpus-per-task=" + std::to_string(array.jobs) +
           "\n#SBATCH --output=" + output::SbatchValue(array.logs) +
           "\n#SBATCH --open-mode=append\n#SBATCH --requeue\nexec " + ShellWord(array.program) +
           " sweep " + ShellWord(array.plan) + " --shard \"$SLURM_ARRAY_TASK_ID/" +
           std::to_string(array.count) + "\" --jobs " + std::to_string(array.jobs) +
           (array.retryFailed ? " --retry-failed" : "") + "\n";
}

} // namespace etcdlab::study
