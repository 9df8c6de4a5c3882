// SPDX-License-Identifier: GPL-2.0-only
// Where a file's runs come from: the plan, the scenario and the build. The table `sweep` has it.
//
// | key | value |
// |---|---|
// | plan | the plan as it was written |
// | design, derived | what in it decides on points and seeds; the columns of derived parameters |
// | base, scenario | the scenario with all that it extends, to which settings apply; its hash |
// | effective_scenario, scenario_file | the same with every default; where it was read |
// | version, commit | of the build that made the last runs |
// | earlier_builds | those that made others, and were found to give the same results |
//
// Files up to 0.4.0 have only design, derived, scenario and version.
#pragma once

#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/sqlite.h"

#include <filesystem>
#include <string>

namespace etcdlab
{

/// Whether a file has runs. Changes nothing.
/// @throws InputError if it is no SQLite database, or has something else
bool HasRuns(const Database& database, const std::filesystem::path& path);

/// @param scenario the text of the scenario that all points change; empty: it is not known
void NotePlan(const Database& database, const SweepPlan& plan, const std::string& scenario);

/// "0.5.0 (commit 1a2b3c4d5e6f)", or "0.4.0"
std::string BuildOf(const Database& database);
std::string ThisBuild();

/// This build makes the runs from now on. The one before becomes an earlier one.
void NoteThisBuild(const Database& database);

void NoteEarlierBuild(const Database& database, const std::string& build);

} // namespace etcdlab
