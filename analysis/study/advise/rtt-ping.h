// SPDX-License-Identifier: GPL-2.0-only
// Reads RTTs between sites from the output of ping.
#pragma once

#include "analysis/study/advise/rtt-samples.h"

#include <string>
#include <string_view>

namespace etcdlab::study
{

/// Whether a text contains the output of ping on Linux, BusyBox, macOS or Windows.
bool IsPingOutput(std::string_view text);

/**
 * Read the average RTT of each output. Ping does not print its source, so that is taken from the
 * shell prompt, from `ssh HOST ping`, or from a heading: "fra", "from fra" or "fra -> ams".
 *
 * @throws InputError with the line, if a source, a target or every summary is missing
 */
RttSamples ReadPingSamples(std::string_view text, const std::string& label);

} // namespace etcdlab::study
