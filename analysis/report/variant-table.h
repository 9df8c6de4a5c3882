// SPDX-License-Identifier: GPL-2.0-only
// Variants side by side: a row for each metric, and a column for each variant.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/metrics/verdict.h"

#include <vector>

namespace etcdlab::report
{

/// So many columns fit into 100 characters. More variants get a row each.
inline constexpr std::size_t MOST_SIDE_BY_SIDE = 4;

/// A summary has the metrics that mean something here and are not zero. If they are too many, it leaves
/// out the last ones that do not differ. @param details all that any variant has
std::vector<study::MetricInfo> ShownMetrics(const std::vector<study::Contender>& all,
                                            const study::DecidingMetric& by,
                                            bool details);

/// The outcomes are those of the verdict against the first variant.
Part VariantTable(const std::vector<study::Contender>& all,
                  const std::vector<study::MetricInfo>& metrics,
                  const study::DecidingMetric& by = {});

} // namespace etcdlab::report
