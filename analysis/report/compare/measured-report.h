// SPDX-License-Identifier: GPL-2.0-only
// The report of a cluster's own figures beside the model's.
#pragma once

#include "analysis/output/document.h"
#include "analysis/study/compare/measured-cluster.h"

namespace etcdlab::report
{

Report MeasuredReport(const study::MeasuredCluster& cluster);

} // namespace etcdlab::report
