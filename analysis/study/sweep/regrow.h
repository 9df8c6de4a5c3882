// SPDX-License-Identifier: GPL-2.0-only
// Moves the runs of a file to their places in a plan that has grown.
#pragma once

#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/sqlite.h"

#include <filesystem>

namespace etcdlab::study
{

struct RegrowOptions
{
    /// Runs without a place go to the table `aside`, and come back when a plan has one again.
    /// Else they are a reason to refuse.
    bool setAside = false;
    bool trustNothing = false; //!< look at each run, even if the file says that it is of this plan
};

/**
 * Give a file the points and columns of a plan. Call it in a transaction.
 *
 * A run belongs wherever the plan has its effective scenario, its input files and its seed. So
 * values, axes and variants may be added, renamed or reordered. A metric is known by its path.
 * Those that the plan no longer has keep their columns.
 *
 * @param path for messages
 * @param scenario the text that all points change; empty: it is not known, but is the file's
 * @throws InputError if a run has no place
 */
void Regrow(const Database& database,
            const std::filesystem::path& path,
            const SweepPlan& plan,
            const std::string& scenario,
            const RegrowOptions& options = {});

/// Give back the room that the tables had before Regrow. Call it after the transaction.
void Vacuum(const Database& database);

/// Add the metrics whose names a plan does not use yet.
void AddOtherMetrics(SweepPlan& plan, const std::vector<SweepMetric>& others);

} // namespace etcdlab::study
