// SPDX-License-Identifier: GPL-2.0-only
// The points of a sweep in terms of the table of metrics, so that they are compared as `compare` does it.
#pragma once

#include "analysis/study/metrics/verdict.h"
#include "analysis/study/sweep/reported-sweep.h"

namespace etcdlab::study
{

MetricInfo ColumnMetric(const ReportedSweep& sweep, std::size_t column);

/// For warnings. @param names empty: all columns. Others are those of parameters, or of single requests' latency
MetricGroups GroupsOfColumns(const ReportedSweep& sweep,
                             const std::vector<std::string>& names = {});

/// The column with this name. A metric of the table is added from the summaries that the runs kept.
/// @throws InputError with the most similar name
std::size_t EnsureColumn(ReportedSweep& sweep, const std::string& name);

/// Add a column from the summaries that the runs kept. @return its number
std::size_t AddColumn(ReportedSweep& sweep, const MetricInfo& metric);

/// Its columns, and all metrics of the summaries that its runs kept.
Runs RunsAt(const ReportedSweep& sweep, const ReportedPoint& point);

/// The free parameters, and all sampled ones: no draw follows from another.
std::vector<std::size_t> VaryingParameters(const ReportedSweep& sweep);

/// The free parameters, without those that change together with an earlier one and were not sampled.
std::vector<std::size_t> IndependentParameters(const ReportedSweep& sweep);

/// Points that are named after some of their parameters. Those without a result are left out.
std::vector<Contender> ContendersAt(const ReportedSweep& sweep,
                                    const std::vector<const ReportedPoint*>& points,
                                    const std::vector<std::size_t>& parameters);

} // namespace etcdlab::study
