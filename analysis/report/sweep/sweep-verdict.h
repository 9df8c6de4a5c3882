// SPDX-License-Identifier: GPL-2.0-only
// A comparison within a sweep in words, as tables and as JSON.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/sweep/sweep-comparison.h"

namespace etcdlab::report
{

/// Where each side is better, the range and the median of the ratio, and where other metrics disagree.
/// It needs a variant.
Headline SweepVerdict(const study::SweepComparison& comparison);

/// The same in at most two short sentences, as the title of a figure.
std::string VerdictTitle(const study::SweepComparison& comparison);

/// The extremes of the ratio with their points, and the break-even points.
std::vector<Part> VerdictTables(const study::SweepComparison& comparison);

/// "410 ms", with as many digits as the distance between its two points supports.
std::string BreakEvenText(const study::SweepComparison& comparison, const study::BreakEven& even);

/// See docs/reference/sweep-files.md.
nlohmann::ordered_json VerdictJson(const study::SweepComparison& comparison);

} // namespace etcdlab::report
