// SPDX-License-Identifier: GPL-2.0-only
// A sweep as a table for a paper.
#pragma once

#include "analysis/study/sweep/reported-sweep.h"

namespace etcdlab::report
{

struct LatexChoice
{
    std::vector<std::string> metrics = {}; //!< Columns of the sweep. Empty: all.
    /// The parameters that make the rows. Empty: all but those that were sampled or generated, if any remain.
    std::vector<std::string> rows = {};
};

/**
 * A `tabular` for the package booktabs. A row of one point has the means over its seeds, with their 95 %
 * intervals. A row of several has the mean of their means, and its range.
 *
 * If the sweep compares a parameter, the first metric's ratio to the baseline follows it, in the same way.
 *
 * @throws InputError
 */
std::string SweepLatex(const study::ReportedSweep& sweep, const LatexChoice& choice);

} // namespace etcdlab::report
