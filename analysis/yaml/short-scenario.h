// SPDX-License-Identifier: GPL-2.0-only
// Writes a scenario without its defaults.
#pragma once

#include "helper/scenario/scenario.h"

#include <string>

namespace etcdlab
{

/// A scenario's text without defaults, if the rest still says all of it.
std::string ShortScenario(const Scenario& scenario);

} // namespace etcdlab
