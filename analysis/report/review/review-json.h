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

/// Give the trials their effects, and plan the repetitions that the scores need.
/// @param results the TrialJson of each trial, by layout  @return whether there are new trials
bool TakeResults(study::Review& review, const std::vector<std::vector<nlohmann::json>>& results);

/// Call it once TakeResults has added no trial.
nlohmann::ordered_json ReviewJson(const study::Review& review,
                                  const std::vector<std::vector<nlohmann::json>>& results);

} // namespace etcdlab::report
