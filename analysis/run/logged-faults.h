// SPDX-License-Identifier: GPL-2.0-only
// Tells of each fault where the scenario has it, and which members it struck.
#pragma once

#include "analysis/results/run-course.h"
#include "helper/world.h"

#include <vector>

namespace etcdlab
{

/// The faults that have struck so far, by start.
std::vector<LoggedFault> LoggedFaults(const World& world);

} // namespace etcdlab
