// SPDX-License-Identifier: GPL-2.0-only
// The files in the directory of a run. They are written by the rule of model/base/output-file.h.
#pragma once

#include "analysis/results/run-result.h"

#include <filesystem>
#include <functional>
#include <map>
#include <string>

namespace etcdlab
{

/// Files by name. Each text is made when it is asked for.
using FileTexts = std::map<std::string, std::function<std::string()>>;

/// The run's result files, as far as it has them.
FileTexts ResultFiles(const RunResult& result);

/// CheckOutputs for all files that a run may write. @param scenario the text of its scenario.json
void CheckResultDirectory(const std::filesystem::path& directory, const std::string& scenario);

/// Put these files in the place of all those of an earlier run. Other files stay.
/// @throws as WriteOutputs
void ReplaceResults(const std::filesystem::path& directory, const FileTexts& files);

/// Remove the result files of an earlier run, which would be taken for those of one that failed.
void RemoveResults(const std::filesystem::path& directory);

/// ProtectInput for all files of a run, also those that the command does not read.
void ProtectResults(const std::filesystem::path& directory);

} // namespace etcdlab
