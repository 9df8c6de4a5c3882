// SPDX-License-Identifier: GPL-2.0-only
// What a run's output and its report show of lines and network interfaces.
#pragma once

#include "analysis/output/document.h"
#include "analysis/report/run/reported-run.h"

#include <string>

namespace etcdlab::report
{

/// How the congested line delayed the cluster, and what filled it. Empty if there is none.
std::string CongestionSentence(const Summary& run);

/// The busiest lines, for a terminal. Empty if none is busy enough to matter.
output::Part BusiestLines(const Summary& run);

/// All lines, and the busiest ones over time.
output::Section LinesDetail(const ReportedRun& run);

} // namespace etcdlab::report
