// SPDX-License-Identifier: GPL-2.0-only
// How long a run's requests took: their ways, a table, and their distribution.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/report/run/reported-run.h"
#include "analysis/study/compare/figures.h"

namespace etcdlab::report
{

/// A bar for each member that answered, as long as the simulated mean. Without faults it has the hops of the closed form.
BarGroup BarsByMember(const ReportedRun& run,
                      const std::string& name,
                      const study::Subject& subject);

/// The share of answers that took no longer than x, by member.
Chart LatencyDistribution(const ReportedRun& run, const study::Subject& subject);

/// Both, below a table by operation and member.
Section LatencyDetail(const ReportedRun& run);

/// The operation of this subject that was answered most often. Empty if none was.
std::string MainOperation(const Summary& run, const study::Subject& subject);

} // namespace etcdlab::report
