// SPDX-License-Identifier: GPL-2.0-only
// What is said of a sweep's results below their table.
#pragma once

#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/run-row.h"

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

/// The rows of runs that are ok, by point.
using OkRows = std::map<std::size_t, std::vector<const RunRow*>>;

/// What to know of the figures: quantiles of few requests, intervals that are still too long, metrics
/// that no run has. Then what went wrong, how often, and how to repeat the first of each kind.
std::string TableNotes(const SweepPlan& plan, const std::vector<RunRow>& rows, const OkRows& done);

/// "3", or "3 to 5".
std::string SpanText(const std::string& least, const std::string& most);

} // namespace etcdlab
