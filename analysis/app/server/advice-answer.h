// SPDX-License-Identifier: GPL-2.0-only
// Answers where the members go (web/shared/run/advice.ts).
#pragma once

#include "analysis/app/server/page-watch.h"
#include "analysis/study/advise/alternatives.h"

namespace etcdlab
{

/// When the watch ends the simulations, the other choices keep the figures of the formula.
/// @throws InputError
nlohmann::ordered_json AdviseAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab
