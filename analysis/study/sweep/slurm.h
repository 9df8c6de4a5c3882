// SPDX-License-Identifier: GPL-2.0-only
// Writes job arrays for Slurm.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// A job array with a task for each shard that has runs left.
struct SlurmArray
{
    std::string name;    //!< the name of the job
    std::string program; //!< the absolute path of etcdlab
    std::string plan;
    std::string logs;                  //!< the tasks' logs; "%a" is the task's number
    std::vector<std::uint64_t> shards; //!< from 1
    std::uint64_t count = 1;           //!< the number of all shards
    std::size_t jobs = 1;              //!< parallel runs in each task; each has its own CPU
    bool retryFailed = false;
};

/// The script for sbatch.
std::string SlurmScript(const SlurmArray& array);

} // namespace etcdlab::study
