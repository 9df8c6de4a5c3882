// SPDX-License-Identifier: GPL-2.0-only
// Members and pods over simulated time.
#pragma once

#include "analysis/report/chart.h"
#include "analysis/report/reported-run.h"

namespace etcdlab
{

/// Bytes of write-ahead log that each member has used and allocated.
Chart WalOverTime(const ReportedRun& run);

/// Bytes that each member has received from clients and sent to them so far, watches included.
Chart TrafficOverTime(const ReportedRun& run);

/// Pods by phase. Empty without a Kubernetes cluster.
Chart PodsOverTime(const ReportedRun& run);

} // namespace etcdlab
