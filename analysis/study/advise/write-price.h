// SPDX-License-Identifier: GPL-2.0-only
// What the traffic of writes costs, by formula.
#pragma once

#include "helper/scenario/scenario.h"

#include <optional>

namespace etcdlab
{

/**
 * US dollars for a million puts, one at a time, as the mean over leaders. Heartbeats are left out:
 * they cost by the hour, not by the write.
 *
 * @return nothing with a proxy, or if a message takes several links
 * @throws std::invalid_argument if there is no closed form
 */
std::optional<double> PriceOfWrites(const Scenario& scenario);

} // namespace etcdlab
