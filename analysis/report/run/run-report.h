// SPDX-License-Identifier: GPL-2.0-only
// The report of a run, of several seeds, or of a comparison.
#pragma once

#include "analysis/report/run/next-questions.h"

#include <vector>

namespace etcdlab::report
{

/// The same results give the same report. @param runs as JoinReplications leaves them; at least one
Document RunsReport(const std::vector<ReportedRun>& runs, const study::Simulator& simulator);

} // namespace etcdlab::report
