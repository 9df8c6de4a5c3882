// SPDX-License-Identifier: GPL-2.0-only
// The report of a sweep.
#pragma once

#include "analysis/output/document.h"
#include "analysis/study/sweep/reported-sweep.h"

#include <string>

namespace etcdlab::report
{

/// @param file the sweep's, for commands
Report SweepReport(const study::ReportedSweep& sweep, const std::string& file);

} // namespace etcdlab::report
