// SPDX-License-Identifier: GPL-2.0-only
// Reads RTTs between sites from the output of ping.
#pragma once

#include "analysis/input/rtt/rtt-samples.h"

#include <string>
#include <string_view>

namespace etcdlab
{

/// Whether a text contains the output of ping or mtr.
bool IsPingOutput(std::string_view text);

/**
 * Read the average RTT of each run, between the hosts that NamePingEnds finds.
 *
 * @throws InputError with the line, if a source, a target or every reply is missing
 */
RttSamples ReadPingSamples(std::string_view text, const std::string& label);

} // namespace etcdlab
