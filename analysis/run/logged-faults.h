// SPDX-License-Identifier: GPL-2.0-only
// Tells of each fault where the scenario has it, and which members it struck.
#pragma once

#include "analysis/results/run-course.h"
#include "helper/fault-injector.h"
#include "helper/scenario/scenario.h"

#include <vector>

namespace etcdlab
{

/// The faults that have struck so far, by start. @param injector nullptr: there are none
std::vector<LoggedFault> LoggedFaults(const Scenario& scenario, const FaultInjector* injector);

} // namespace etcdlab
