// SPDX-License-Identifier: GPL-2.0-only
// A scenario's link out of what ping measured.
#pragma once

#include "analysis/real/import/tool-output.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{

/**
 * A link whose requests take as long as ping says, on average, and never longer than its slowest.
 *
 * Jitter is an extra delay of each packet, from zero to j. A request and its answer are bursts of two
 * packets each, the later of which counts: they take 4/3 j more on average, with a deviation of j/3.
 */
nlohmann::ordered_json LinkOfPing(const PingResult& ping);

} // namespace etcdlab
