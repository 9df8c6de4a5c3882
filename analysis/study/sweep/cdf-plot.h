// SPDX-License-Identifier: GPL-2.0-only
// Empirical distributions in a sweep: of a metric over the runs, of a ratio over the points, or of the
// latency of requests.
#pragma once

#include "analysis/output/figure.h"
#include "analysis/study/sweep/sweep-comparison.h"
#include "model/workload/request-record.h"

#include <functional>

namespace etcdlab::study
{

/// Calls `take` with the requests of each run of a point that has them, as ReadKeptRequests does.
using KeptRequests = std::function<void(
    std::size_t point, const std::function<void(const std::vector<RequestRecord>&)>& take)>;

/**
 * Add the CDFs that the figure's choice asks for. A line pools the runs of its points. Latency is that
 * of the successful requests after the warm-up, with a line for each operation.
 *
 * Every row is exact, but a line has about a thousand at most: steps below 0.001 are merged, except
 * in the upper tail.
 *
 * @param operations the only ones to show; empty: all
 * @throws InputError
 */
void AddCdfs(const ReportedSweep& sweep,
             const KeptRequests& requests,
             const std::set<std::string>& operations,
             output::SweepPlot& figure);

/// Add the CDF of each variant's ratio or difference over its points. The only variant's ratios with
/// single leaders get a second line.
void AddComparisonCdfs(const SweepComparison& comparison, output::SweepPlot& figure);

} // namespace etcdlab::study
