// SPDX-License-Identifier: GPL-2.0-only
// The charts of a sweep's metric. Some run must have the metric.
#pragma once

#include "analysis/report/report.h"
#include "analysis/study/sweep/sweep-view.h"

namespace etcdlab
{

/**
 * The metric over the number with the most values, a line for each choice of the other parameters.
 * If those are too many, a mark for each point. Bars if no parameter is a number.
 */
ReportPart SweepChart(const SweepView& view);

/// How much of the variance goes with each parameter. Null with fewer than two parameters.
ReportPart VarianceBars(const SweepView& view);

} // namespace etcdlab
