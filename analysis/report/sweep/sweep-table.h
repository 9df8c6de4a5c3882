// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab sweep` and `etcdlab sensitivity` print.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/run-row.h"
#include "analysis/study/sweep/sobol-indices.h"
#include "analysis/study/sweep/sweep-metrics.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

/// A table with a line for each point: its parameters, the number of ok replications, and each
/// metric's mean with its 95 % interval. Errors follow: how often each occurred, and how to repeat
/// the first. With more than 60 points, only the first ones are shown.
/// @param isBrief whether such a table is left out instead
Document SweepTable(const study::SweepPlan& plan,
                    const std::vector<study::RunRow>& rows,
                    bool isBrief = false);

/// For --vary, where the user chose no columns: the table and the warnings of `compare`, and the errors.
Document VariedSweepTable(const study::SweepPlan& plan,
                          const std::vector<study::RunRow>& rows,
                          const study::ReportedSweep& stored,
                          const study::DecidingMetric& by);

/// An estimate of the time and space for a sweep.
struct SweepEstimate
{
    std::uint64_t points = 0; //!< in this shard
    std::uint64_t fewest = 0; //!< runs left if every point stops as early as possible…
    std::uint64_t most = 0;   //!< …and as late as possible
    double secondsEach = 0;   //!< on average
    std::size_t jobs = 1;
    std::size_t bytesEach = 0;       //!< of a row in the file
    std::string otherTransport = {}; //!< that a run was timed with, too; empty: none
    double otherSecondsEach = 0;
};

Part EstimatePart(const SweepEstimate& estimate);

/// A table with a line for each parameter, the most important ones first.
Part SobolTable(const study::SobolIndices& indices,
                const std::vector<std::string>& parameters,
                const std::string& metric);

} // namespace etcdlab::report
