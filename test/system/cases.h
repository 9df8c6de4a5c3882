// SPDX-License-Identifier: GPL-2.0-only
// Runs the scenarios in the folder `cases`, whose results are easy to get wrong.
#pragma once

#include "test/system/runs.h"

#include <algorithm>

namespace etcdlab
{

inline const std::string CASES = ETCDLAB_SOURCE_DIR "/test/system/cases/";

/// A built-in scenario, or a file of `cases` if the name ends in ".json".
inline Summary
RunCase(const std::string& name, std::vector<std::string> settings = {})
{
    settings.insert(settings.begin(), "transport=message");
    return RunShipped(name.ends_with(".json") ? CASES + name : name, settings).summary;
}

inline bool
Warns(const Summary& run, const std::string& code)
{
    return std::ranges::count(run.facts.warnings, code, &Warning::code) > 0;
}

inline const LatencyStatistics&
Puts(const Summary& run)
{
    return run.latency.at("put").at(ALL_MEMBERS);
}

} // namespace etcdlab
