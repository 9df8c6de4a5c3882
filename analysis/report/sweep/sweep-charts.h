// SPDX-License-Identifier: GPL-2.0-only
// The charts and tables of a sweep's points.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/sweep/sweep-comparison.h"
#include "analysis/study/sweep/sweep-view.h"

#include <vector>

namespace etcdlab::report
{

/**
 * The metric over the number with the most values, a line for each choice of the other parameters.
 * If those are too many, a mark for each point. Bars if no parameter is a number.
 */
Part SweepChart(const study::SweepView& view);

/// A heat map if the conditions are a grid over two parameters, and the CDF of the ratio. Empty if a
/// SweepChart shows all pairs.
std::vector<Part> ComparisonCharts(const study::SweepComparison& comparison);

/// How much of the variance goes with each parameter. Empty with fewer than two parameters.
Part VarianceBars(const study::SweepView& view);

/// A heat map for each choice of the other parameters. None if they are too large or too many.
std::vector<Part> HeatMaps(const study::SweepView& view);

/// All points. Free parameters and metrics come first, then the parameters that follow from them.
Part PointsTable(const study::ReportedSweep& sweep);

} // namespace etcdlab::report
