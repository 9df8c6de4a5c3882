// SPDX-License-Identifier: GPL-2.0-only
// The sentence with which `sweep` and the report of a sweep begin.
#pragma once

#include "analysis/results/headline.h"
#include "analysis/study/sweep/reported-sweep.h"

namespace etcdlab::report
{

/// Broken promises come first, then failed runs, then missing points, then what the runs found.
Headline SweepHeadline(const study::ReportedSweep& sweep);

/// A line for each kind of warning about the results of its runs.
std::vector<std::string> SweepWarnings(const study::ReportedSweep& sweep);

struct SweepTally
{
    std::size_t runs = 0;
    std::size_t failed = 0;   //!< not ok
    std::size_t violated = 0; //!< of those that failed
};

SweepTally TallyOfSweep(const study::ReportedSweep& sweep);

} // namespace etcdlab::report
