// SPDX-License-Identifier: GPL-2.0-only
// An advice as data. README.md lists the keys.
#pragma once

#include "analysis/input/rtt/rtt-matrix.h"
#include "analysis/study/advise/advice.h"
#include "analysis/study/advise/alternatives.h"

#include <nlohmann/json.hpp>

namespace etcdlab::report
{

/// {"answer", "choices"}, without the choices' scenarios. @param choices ranked
nlohmann::ordered_json AdviceJson(const std::vector<study::Choice>& choices,
                                  const study::AdviceQuestion& question);

/// {"sites", "rtt_ms", "warnings"}
nlohmann::ordered_json RttMatrixJson(const RttMatrix& matrix);

/// What the page and `etcdlab advise --json` have in common.
/// @param choices those of `clusters`, in any order
/// @param matrix none for a plan
nlohmann::ordered_json WholeAdviceJson(std::vector<study::Choice> choices,
                                       const std::vector<study::Alternative>& clusters,
                                       const study::AdviceInput& input,
                                       const std::optional<RttMatrix>& matrix);

} // namespace etcdlab::report
