// SPDX-License-Identifier: GPL-2.0-only
// The rows that sum up a run in which something went wrong: one for each thing that can be down.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"

namespace etcdlab::report
{

/// etcd, the API, the controllers, the workers, and the latency in each phase.
std::vector<Field> ShortSummaryFields(const Summary& run,
                                      const std::vector<RequestRecord>& requests);

} // namespace etcdlab::report
