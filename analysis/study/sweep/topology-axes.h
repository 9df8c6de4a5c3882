// SPDX-License-Identifier: GPL-2.0-only
// The axes whose rows are topologies: placements, geographies, and any axis that names scenarios.
#pragma once

#include "analysis/study/sweep/axes.h"
#include "analysis/study/sweep/plan.h"

namespace etcdlab::study
{

/// The setting whose value is the scenario of a point.
inline constexpr const char* SCENARIO_SETTING = "scenario";

/// The kinds of axis that generate topologies.
const std::vector<std::string>& TopologyAxes();

/// The variables that such an axis may have, apart from the properties.
const std::vector<std::string>& TopologyParameters();

/// Whether a variable is one of those that tell the topologies of an axis apart.
bool IdentifiesTopology(const std::string& variable);

/// @param kind one of TopologyAxes  @throws InputError
AxisTable ReadTopologies(const PlanReader& axis, const std::string& kind, SweepPlan& plan);

/// Give the rows that name a scenario that scenario and its properties. @throws InputError
void LoadScenarios(const PlanReader& axis, AxisTable& table, SweepPlan& plan);

/// A scenario with another topology, and without its leader. Timers that it states stay.
std::string WithTopology(const std::string& scenario, const std::string& topology);

} // namespace etcdlab::study
