// SPDX-License-Identifier: GPL-2.0-only
// Keeps a run's results and its scenario, and tells the scenario's warnings.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"

#include <filesystem>
#include <utility>
#include <vector>

namespace etcdlab
{

/// Check before a run that SaveRun may and can write its files. @throws as CheckOutputs
void CheckSavingRun(const std::filesystem::path& directory, const Scenario& scenario);

/// Write the result files (ResultFiles) and the effective scenario (scenario.json) into a directory.
/// @throws as WriteOutputs
void SaveRun(const std::filesystem::path& directory,
             const Scenario& scenario,
             const RunResult& result);

using UnsavedRuns = std::vector<std::pair<Scenario, RunResult>>;

/// SaveRun for each, into its ResultDirectory.
void SaveRuns(const std::filesystem::path& parent, const UnsavedRuns& runs);

/// The default directory for a scenario's results. It has the scenario's name.
std::filesystem::path ResultDirectory(const Scenario& scenario,
                                      const std::filesystem::path& parent = "results");

/// Print those of the scenarios' warnings that affect a result on standard error, each once. See ScenarioWarnings.
void PrintWarnings(const std::vector<Scenario>& scenarios, bool ofTimeouts = true);

} // namespace etcdlab
