// SPDX-License-Identifier: GPL-2.0-only
// Repeats stored runs: before a build adds to another one's file, and to prove where data come from.
#pragma once

#include "analysis/study/sweep/sweep.h"

namespace etcdlab::study
{

/// Whether a shard has runs to do: missing ones, or with `retryFailed` also failed ones.
bool HasRunsLeft(const SweepPlan& plan,
                 const std::vector<RunRow>& rows,
                 Shard shard,
                 bool retryFailed);

/**
 * Repeat some runs that another build has made, spread over the plan.
 *
 * @param rows those of the file, at their places in this sweep
 * @return how many were repeated
 * @throws InputError if one comes out differently, or there is none; it says what to do
 */
std::size_t ConfirmModel(const std::filesystem::path& file,
                         const Sweep& sweep,
                         std::vector<RunRow> rows,
                         const SweepOptions& options);

/**
 * Check that a file has all runs of a plan and no others, and that they come out the same again.
 * The file stays as it is.
 *
 * @param plan a file, or the name of a shipped one; empty: the one that the file has
 * @param most runs to repeat, spread over the plan; 0: all
 * @return a sentence that says what is shown
 * @throws RunError if it is not so
 */
std::string VerifySweep(const std::filesystem::path& file,
                        const std::string& plan,
                        std::size_t most,
                        const SweepOptions& options);

} // namespace etcdlab::study
