// SPDX-License-Identifier: GPL-2.0-only
// What a scenario must be like for its first requests to tell of all others.
#pragma once

#include "helper/scenario/scenario.h"

#include <cstddef>

namespace etcdlab
{

/// Over how many endpoints a client spreads its requests.
std::size_t RequestsInRound(const Scenario& scenario);

/// For those who need only mean latencies: the scenario with `until`, if they are the same with it.
Scenario EndingEarly(Scenario scenario);

} // namespace etcdlab
