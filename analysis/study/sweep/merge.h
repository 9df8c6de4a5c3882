// SPDX-License-Identifier: GPL-2.0-only
// Merges the files of a sweep's shards.
#pragma once

#include "analysis/study/sweep/sweep.h"

#include <cstdint>
#include <filesystem>
#include <vector>

namespace etcdlab::study
{

struct MergeCounts
{
    std::uint64_t added = 0;
    std::uint64_t updated = 0; //!< Rows that were replaced or completed.
};

/**
 * Add the rows of other files of a sweep to one file: either all or none. Merging again changes
 * nothing. If two files have the same run, the one that says more counts (Replaces), and the cells of
 * an ok row complete those of the other. Files of earlier versions become files of today.
 *
 * The files may be of different ages of a plan: the result has the one with the most points, and all
 * metrics. Files of different builds are merged if this build gives the results of each (ConfirmModel).
 *
 * @param options how to repeat runs; without a simulation, files of different builds are refused
 * @param out created if it does not exist
 * @throws InputError if a file belongs to another sweep, or if two results of a run contradict
 *         each other
 * @throws DatabaseError
 */
MergeCounts MergeSweeps(const std::filesystem::path& out,
                        const std::vector<std::filesystem::path>& parts,
                        const SweepOptions& options = {});

} // namespace etcdlab::study
