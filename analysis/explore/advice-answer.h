// SPDX-License-Identifier: GPL-2.0-only
// Answers where the members go (page/sites/advice.ts).
#pragma once

#include "analysis/advise/alternatives.h"
#include "analysis/explore/page-watch.h"

namespace etcdlab
{

/// When the watch ends the simulations, the other choices keep the figures of the formula.
/// @throws InputError
nlohmann::ordered_json AdviseAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab
