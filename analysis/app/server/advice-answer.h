// SPDX-License-Identifier: GPL-2.0-only
// The web app's `etcdlab advise`. Explorer describes the request.
#pragma once

#include "analysis/app/server/page-watch.h"
#include "analysis/study/advise/alternatives.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

/// Read an `AdviceQuestion` (web/shared/run/advice.ts). @throws InputError
study::AdviceInput AskedAdvice(const nlohmann::json& question);

/// When the watch ends the simulations, the other choices keep the figures of the formula.
/// @throws InputError
nlohmann::ordered_json AdviseAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab::app
