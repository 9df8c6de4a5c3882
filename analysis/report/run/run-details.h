// SPDX-License-Identifier: GPL-2.0-only
// The folded details of a run's report.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/report/run/reported-run.h"

#include <vector>

namespace etcdlab::report
{

/// Bytes of write-ahead log that each member has used and allocated.
Chart WalOverTime(const ReportedRun& run);

/// Bytes that each member has received from clients and sent to them so far, watches included.
Chart TrafficOverTime(const ReportedRun& run);

/// Pods by phase. Empty without a Kubernetes cluster.
Chart PodsOverTime(const ReportedRun& run);

/// Releases, latencies, leaders and faults, members, traffic, what real systems needed, and how to run it again.
std::vector<Section> RunDetails(const ReportedRun& run);

} // namespace etcdlab::report
