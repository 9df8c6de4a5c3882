// SPDX-License-Identifier: GPL-2.0-only
// A review with all its numbers and words. `--json` prints it, and the terminal, the report and the web
// app draw it. docs/reference/review.md lists the keys.
#pragma once

#include "analysis/study/review/review-plan.h"

#include <nlohmann/json.hpp>

namespace etcdlab::report
{

/// What ReviewJson needs of one trial.
nlohmann::ordered_json TrialJson(const study::FailureRun& run);

/// @param results the TrialJson of each trial, by layout
nlohmann::ordered_json ReviewJson(study::Review review,
                                  const std::vector<std::vector<nlohmann::json>>& results);

} // namespace etcdlab::report
