// SPDX-License-Identifier: GPL-2.0-only
// An advice as data, with its choices' scenarios and its table.
#pragma once

#include "analysis/study/advise/alternatives.h"

namespace etcdlab
{

/// What the page and `etcdlab advise --json` have in common.
/// @param choices those of `clusters`, in any order
/// @param matrix none for a plan
nlohmann::ordered_json WholeAdviceJson(std::vector<Choice> choices,
                                       const std::vector<Alternative>& clusters,
                                       const AdviceInput& input,
                                       const std::optional<RttMatrix>& matrix);

} // namespace etcdlab
