// SPDX-License-Identifier: GPL-2.0-only
// What a run's output and its report show of lines and network interfaces.
#pragma once

#include "analysis/output/document.h"
#include "analysis/report/run/reported-run.h"

#include <string>

namespace etcdlab::report
{

/// For the headline: what link traces did, and how a congested line delayed the cluster.
std::vector<std::string> LineSentences(const Summary& run);

/// When background traffic crossed its busiest line. Empty if it did so throughout the run.
std::string BackgroundText(const RunFacts& facts);

/// The busiest lines, for a terminal. Empty if none is busy enough to matter.
output::Part BusiestLines(const Summary& run);

/// All lines, and the busiest ones over time.
output::Section LinesDetail(const ReportedRun& run);

} // namespace etcdlab::report
