// SPDX-License-Identifier: GPL-2.0-only
// Chooses what a figure for print shows of a sweep's results.
#pragma once

#include "analysis/output/figure.h"
#include "analysis/study/sweep/reported-sweep.h"

namespace etcdlab::study
{

/// @throws InputError if the sweep has no such column, with the most similar one
output::SweepPlot MakePlot(const ReportedSweep& sweep, output::PlotChoice choice);

} // namespace etcdlab::study
