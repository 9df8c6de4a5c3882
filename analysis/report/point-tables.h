// SPDX-License-Identifier: GPL-2.0-only
// The tables of a sweep's points.
#pragma once

#include "analysis/report/report.h"
#include "analysis/study/sweep/sweep-view.h"

#include <vector>

namespace etcdlab
{

/// A heat map for each choice of the other parameters. None if they are too large or too many.
std::vector<ReportPart> HeatMaps(const SweepView& view);

/// All points. Free parameters and metrics come first, then the parameters that follow from them.
ReportPart PointsTable(const ReportedSweep& sweep);

} // namespace etcdlab
