// SPDX-License-Identifier: GPL-2.0-only
// Heat maps of a sweep's points: of a metric, or of a comparison with its break-even line.
//
// That line is the zero contour of the difference, by marching squares (Lorensen and Cline 1987) over the
// centres of the cells. It is left out between cells of which none has a clear sign.
#pragma once

#include "analysis/output/figure.h"
#include "analysis/study/sweep/sweep-comparison.h"

namespace etcdlab::study
{

/// Add the heat maps that the figure's choice asks for, one for each combination of the other parameters.
/// @param comparison nullptr without a baseline  @throws InputError
void AddHeatMaps(const ReportedSweep& sweep,
                 const SweepComparison* comparison,
                 output::SweepPlot& figure);

} // namespace etcdlab::study
