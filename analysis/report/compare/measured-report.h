// SPDX-License-Identifier: GPL-2.0-only
// The report of a cluster's own figures beside the model's.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/trust/observe.h"

namespace etcdlab::report
{

/// A figure that was fitted counts only if the model misses it. There must be a figure.
Headline MeasuredHeadline(const study::MeasuredCluster& cluster);

/// The headline, and a table for each group: what `etcdlab compare` prints.
Document MeasuredTables(const study::MeasuredCluster& cluster);

Document MeasuredReport(const study::MeasuredCluster& cluster);

} // namespace etcdlab::report
