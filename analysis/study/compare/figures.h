// SPDX-License-Identifier: GPL-2.0-only
// Means of figures over several seeds, and of their differences between runs with the same seeds.
#pragma once

#include "analysis/results/mean-interval.h"
#include "analysis/results/summary.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// The confidence level of a comparison's intervals.
inline constexpr double COMPARISON_CONFIDENCE = 0.95;

/// A figure of a run; nothing if the run does not have it.
using RunFigure = std::function<std::optional<double>(const Summary&)>;

/// The mean over the seeds. Like the next two nothing if a run lacks the figure.
std::optional<MeanInterval> MeanOf(const std::vector<Summary>& runs, const RunFigure& figure);

/// The mean difference between pairs.
std::optional<MeanInterval> DifferenceOf(const std::vector<Summary>& one,
                                         const std::vector<Summary>& other,
                                         const RunFigure& figure);

/// The mean ratio of pairs. Nothing also if `other` has a 0.
std::optional<MeanInterval> RatioOf(const std::vector<Summary>& one,
                                    const std::vector<Summary>& other,
                                    const RunFigure& figure);

/// "240.00 +- 0.10"
std::string IntervalText(const MeanInterval& interval);

} // namespace etcdlab::study
