// SPDX-License-Identifier: GPL-2.0-only
// Submits sweeps to Slurm.
#pragma once

#include "analysis/app/cli/sweep-options.h"

namespace etcdlab::app
{

/**
 * Submit a job array with sbatch, with a task for each shard that has runs left, and print how to
 * continue. The tasks run in the current directory, which all nodes must share. Other options of
 * sbatch come from its own environment variables (SBATCH_PARTITION, ...).
 *
 * @throws RunError if there is no sbatch, or if it fails
 */
void SubmitSweep(const SweepCommandOptions& options, const study::Sweep& sweep);

} // namespace etcdlab::app
