// SPDX-License-Identifier: GPL-2.0-only
// The page with an engine of its own: etcdlab.html among the shipped files.
#pragma once

#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/request.h"

#include <string>

namespace etcdlab::app
{

/// Whether there is that page.
bool HasBuiltPage();

/// That page, with another scenario to begin with. If only the teacher may grade the task, the page
/// contains no labs.
/// @throws InputError if there is no such page, or if the scenario needs other files
std::string BuiltPage(const Scenario& start,
                      const StartSites& sites = {},
                      const nlohmann::ordered_json& task = {});

/// engine.js or engine.wasm out of that page: with them, a page goes on after the program has ended.
/// The status is 404 if there is no such part, or no such page.
PageAnswer EnginePart(const std::string& name);

} // namespace etcdlab::app
