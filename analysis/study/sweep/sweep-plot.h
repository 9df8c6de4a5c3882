// SPDX-License-Identifier: GPL-2.0-only
// Chooses what a figure for print shows of a sweep's results.
#pragma once

#include "analysis/study/sweep/cdf-plot.h"

namespace etcdlab::study
{

/// Add the metrics of the table that the figure names and the plan did not. @throws InputError
ReportedSweep WithColumnsFor(ReportedSweep sweep, const output::PlotChoice& choice);

/// The points that `choice.only` selects, with their own warnings and number of violations. Several
/// values of one parameter are alternatives. @throws InputError
ReportedSweep SelectPoints(ReportedSweep sweep, const output::PlotChoice& choice);

/// The comparison with the figure's baseline, in its first metric. @param shown see SelectPoints
/// @throws InputError
SweepComparison ComparisonOfPlot(const ReportedSweep& shown, const output::PlotChoice& choice);

/// A sweep over generated topologies has a CDF by default.
/// @param requests only a CDF of latency needs them
/// @param comparison the ComparisonOfPlot, if the caller has it already
/// @throws InputError if the sweep has no such column, with the most similar one
output::SweepPlot MakePlot(const ReportedSweep& sweep,
                           output::PlotChoice choice,
                           const KeptRequests& requests = {},
                           const SweepComparison* comparison = nullptr);

} // namespace etcdlab::study
