// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab compare` prints, for people and as JSON.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/compare/comparison.h"

#include <nlohmann/json.hpp>

namespace etcdlab::report
{

/// The verdict, and the sides next to each other.
/// @param details whether to add all metrics, the latency through each member, and the settings that differ
Document ComparisonDocument(const study::Comparison& comparison,
                            const study::DecidingMetric& by = {},
                            bool details = false);

/// A header with the sides' names, and study::DifferentSettings.
Rows SettingRows(const std::vector<study::Side>& sides, const std::vector<study::Contender>& all);

/// docs/reference/metrics.md describes the keys.
nlohmann::ordered_json ComparisonJson(const study::Comparison& comparison,
                                      const study::DecidingMetric& by = {});

} // namespace etcdlab::report
