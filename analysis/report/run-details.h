// SPDX-License-Identifier: GPL-2.0-only
// The folded details of a run's report.
#pragma once

#include "analysis/report/reported-run.h"

#include <vector>

namespace etcdlab
{

/// Releases, latencies, leaders and faults, members, traffic, what real systems needed, and how to run it again.
std::vector<ReportDetail> RunDetails(const ReportedRun& run);

} // namespace etcdlab
