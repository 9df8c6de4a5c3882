// SPDX-License-Identifier: GPL-2.0-only
// The verdict on a sweep's variants under each choice of its other parameters, and where it changes.
#pragma once

#include "analysis/results/numbers/headline.h"
#include "analysis/study/sweep/sweep-metrics.h"

#include <optional>

namespace etcdlab::report
{

/// There is none if the variants have different loads, or if the file lacks the summaries of their runs.
/// A point at which a run failed takes no part. @param parameter its values are the variants
std::optional<Headline> SweepVerdict(const study::ReportedSweep& sweep,
                                     std::size_t parameter,
                                     const study::DecidingMetric& by = {});

} // namespace etcdlab::report
