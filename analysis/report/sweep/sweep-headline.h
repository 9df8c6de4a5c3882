// SPDX-License-Identifier: GPL-2.0-only
// The sentence with which `sweep` and the report of a sweep begin.
#pragma once

#include "analysis/results/numbers/headline.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/study/sweep/sweep-comparison.h"

namespace etcdlab::report
{

/// A sentence each for violated invariants and failed runs, if there are any.
std::vector<std::string> FailureCaveats(const study::ReportedSweep& sweep);

/// A sentence if runs are missing; otherwise empty.
std::string UnfinishedCaveat(const study::ReportedSweep& sweep);

/// Both of the above.
std::vector<std::string> SweepCaveats(const study::ReportedSweep& sweep);

/// A sentence that explains "+-", after a space. Empty if no point has an interval.
std::string IntervalsLegend(const study::ReportedSweep& sweep);

/// The caveats come first, followed by what the runs found. @param by the column that decides alone
/// @param comparison the sweep's PlannedComparison
Headline SweepHeadline(const study::ReportedSweep& sweep,
                       std::optional<std::size_t> by = {},
                       const std::optional<study::SweepComparison>& comparison = {});

/// Each kind of warning about the results of its runs, with the number of runs that have it.
/// @param metrics the columns that are shown; empty: all
std::vector<Warning> WarningsOfRuns(const study::ReportedSweep& sweep,
                                    const std::vector<std::string>& metrics = {});

/// The same as lines for people.
std::vector<std::string> SweepWarnings(const study::ReportedSweep& sweep);

/// Objects with `code` and `message`. The code of the caveats is "incomplete".
nlohmann::ordered_json SweepWarningsJson(const std::vector<std::string>& caveats,
                                         const std::vector<Warning>& others = {});

struct SweepTally
{
    std::size_t runs = 0;
    std::size_t failed = 0;   //!< not ok
    std::size_t violated = 0; //!< of those that failed
};

SweepTally TallyOfSweep(const study::ReportedSweep& sweep);

} // namespace etcdlab::report
