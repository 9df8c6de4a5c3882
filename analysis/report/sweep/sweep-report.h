// SPDX-License-Identifier: GPL-2.0-only
// The report of a sweep.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/sweep/reported-sweep.h"

#include <string>

namespace etcdlab::report
{

/// @param file the sweep's, for commands
Document SweepReport(const study::ReportedSweep& sweep, const std::string& file);

} // namespace etcdlab::report
