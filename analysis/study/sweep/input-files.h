// SPDX-License-Identifier: GPL-2.0-only
// The files that a sweep's scenarios refer to: graphs, link traces, request traces and profiles.
#pragma once

#include "analysis/study/sweep/plan.h"

#include <span>

namespace etcdlab::study
{

/// A scenario with everything it extends. @param label the names of files become relative to it
nlohmann::json FlattenedScenario(const std::filesystem::path& file,
                                 const std::filesystem::path& label);

/// Read the files of some of a plan's points. Missing files and built-in profiles are omitted.
/// @param scenario the text that all points change; empty: it is not known, and neither are they
InputFiles HashInputFiles(const SweepPlan& plan,
                          const std::string& scenario,
                          std::span<const SweepPoint> points);

/// Give a plan the files as they are now, unless it has recorded them.
void AddInputFiles(SweepPlan& plan, const std::string& scenario);

/// The name of a file that both have with different contents; empty if there is none.
std::string ChangedFile(const InputFiles& before, const InputFiles& now);

/// The recorded hashes of a point's files as one text, which is empty if it has no files.
std::string FileHashesOf(const SweepPlan& plan, std::size_t point);

} // namespace etcdlab::study
