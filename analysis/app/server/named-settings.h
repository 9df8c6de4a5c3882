// SPDX-License-Identifier: GPL-2.0-only
// A scenario's settings as a flat list with readable names.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

namespace etcdlab::app
{

/// A list of `NamedSetting` (web/explore/compare/pair/answers.ts). A block comes before its own settings.
nlohmann::ordered_json NamedSettings(const Scenario& scenario);

} // namespace etcdlab::app
