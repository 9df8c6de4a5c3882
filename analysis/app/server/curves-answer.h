// SPDX-License-Identifier: GPL-2.0-only
// The answer to the request of the Vary pane. Explorer lists it.
#pragma once

#include "analysis/app/server/page-watch.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

/// What `etcdlab sweep --compare` says of these results. It simulates nothing. @throws InputError
nlohmann::ordered_json CurvesAnswer(const nlohmann::json& question, PageWatch& watch);

} // namespace etcdlab::app
