// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab sweep --json` prints.
#pragma once

#include "analysis/results/numbers/headline.h"
#include "analysis/study/sweep/sweep-comparison.h"

namespace etcdlab::report
{

/// See docs/reference/sweep-files.md.
nlohmann::ordered_json SweepJson(const study::ReportedSweep& sweep,
                                 const Headline& headline,
                                 const std::optional<study::SweepComparison>& comparison);

} // namespace etcdlab::report
