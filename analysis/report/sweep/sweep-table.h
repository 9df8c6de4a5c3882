// SPDX-License-Identifier: GPL-2.0-only
// A sweep's results as text.
#pragma once

#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/run-row.h"

#include <string>
#include <vector>

namespace etcdlab::study
{

/// A table with a line for each point: its parameters, the number of ok replications, and each
/// metric's mean with its 95 % interval. Errors follow: how often each occurred, and how to repeat
/// the first. With more than 60 points, only the first ones are shown.
std::string DescribeSweep(const SweepPlan& plan, const std::vector<RunRow>& rows);

/// An estimate of the time and space for a sweep.
struct SweepEstimate
{
    std::uint64_t points = 0; //!< in this shard
    std::uint64_t fewest = 0; //!< runs left if every point stops as early as possible…
    std::uint64_t most = 0;   //!< …and as late as possible
    double secondsEach = 0;   //!< of the run that was timed
    std::size_t jobs = 1;
    std::size_t bytesEach = 0; //!< of a row in the file
    std::string otherTransport = {}; //!< that the run was timed with, too; empty: none
    double otherSecondsEach = 0;
};

std::string Describe(const SweepEstimate& estimate);

} // namespace etcdlab::study
