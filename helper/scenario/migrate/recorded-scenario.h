// SPDX-License-Identifier: GPL-2.0-only
// Scenarios that record what an earlier release ran: those in its results, and those of the labs that it assigned.
//
// A later correction of a default must not change them, so their migration states the earlier values.
#pragma once

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab
{

/// For one file. An effective scenario of 0.7.0 or earlier is recognized by the keys that it spells out.
void MigrateEffectiveScenario(nlohmann::json& scenario);

/// The settings with which to read the scenarios of a lab that a release assigned.
std::vector<std::string> SettingsOfAssignment(const std::string& release);

/// For a whole scenario with its settings. It does nothing without those of SettingsOfAssignment.
void MigrateAssignedScenario(nlohmann::json& scenario);

} // namespace etcdlab
