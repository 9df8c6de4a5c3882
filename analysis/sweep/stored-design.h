// SPDX-License-Identifier: GPL-2.0-only
// Learns from the design in a sweep's file what its rows do not tell.
#pragma once

#include "analysis/sweep/reported-sweep.h"

#include <string>

namespace etcdlab
{

/**
 * Add how many points are planned, which parameters are sampled, and how the plan writes names and
 * values. Adds nothing if this version makes other points of the design than the file has.
 *
 * @param design see SweepPlan::design
 */
void AddStoredDesign(const std::string& design, ReportedSweep& sweep);

} // namespace etcdlab
