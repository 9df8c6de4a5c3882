// SPDX-License-Identifier: GPL-2.0-only
// The report of a cluster's own figures beside the model's.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/compare/measured-cluster.h"

namespace etcdlab::report
{

Document MeasuredReport(const study::MeasuredCluster& cluster);

} // namespace etcdlab::report
