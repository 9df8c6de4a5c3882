// SPDX-License-Identifier: GPL-2.0-only
// Options and functions for all commands that run sweeps.
#pragma once

#include "analysis/study/sweep/sweep.h"

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace etcdlab::app
{

struct SweepCommandOptions
{
    std::string plan;
    std::string out;
    std::string shard;
    std::size_t jobs = 1;
    bool setAside = false;
    bool retryFailed = false;
    bool allowFailed = false;
    bool dryRun = false;
    std::string engine = "here"; //!< "here" or "slurm"
    std::uint64_t shards = 16;   //!< in a job array
};

/// The part of the sweep that the options select.
study::Shard ShardOf(const SweepCommandOptions& options);

/// The file for the results.
std::filesystem::path FileOf(const SweepCommandOptions& options, study::Shard shard);

void AddSweepOptions(CLI::App& command, SweepCommandOptions& options);

struct FinishedSweep
{
    study::Sweep sweep;
    study::SweepCounts counts;
    std::string file;
    std::vector<study::RunRow> rows;
};

/// Run the sweep, or what is left of it. @throws as RunSweep
FinishedSweep ExecuteSweep(const SweepCommandOptions& options, study::Sweep sweep);

/// Print an estimate of time and space. @throws RunError if the run that is timed fails
void PrintDryRun(const SweepCommandOptions& options, const study::Sweep& sweep);

/// @throws Violation or RunError if not all runs are ok
void ComplainOfFailures(const FinishedSweep& finished);

} // namespace etcdlab::app
