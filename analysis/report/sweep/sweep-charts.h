// SPDX-License-Identifier: GPL-2.0-only
// The charts and tables of a sweep's points.
#pragma once

#include "analysis/output/document.h"
#include "analysis/study/sweep/sweep-view.h"

#include <vector>

namespace etcdlab::report
{

/**
 * The metric over the number with the most values, a line for each choice of the other parameters.
 * If those are too many, a mark for each point. Bars if no parameter is a number.
 */
ReportPart SweepChart(const study::SweepView& view);

/// How much of the variance goes with each parameter. Null with fewer than two parameters.
ReportPart VarianceBars(const study::SweepView& view);

/// A heat map for each choice of the other parameters. None if they are too large or too many.
std::vector<ReportPart> HeatMaps(const study::SweepView& view);

/// All points. Free parameters and metrics come first, then the parameters that follow from them.
ReportPart PointsTable(const study::ReportedSweep& sweep);

} // namespace etcdlab::report
