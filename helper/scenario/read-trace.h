// SPDX-License-Identifier: GPL-2.0-only
// Reads and writes the CSV file that a link's RTT, loss and rate follow.
#pragma once

#include "model/transport/link-config.h"

#include <set>
#include <string>
#include <string_view>

namespace etcdlab
{

/**
 * The columns are `time` and any of `rtt`, `loss` and `rate`. A unit follows the column's name
 * ("rtt_ms", "RTT (ms)") or each number ("20ms"). An empty cell keeps the previous value. A rate of
 * zero is an outage, and becomes a loss of 100 %.
 *
 * @throws InputError with the label and the line
 */
LinkTrace ReadTrace(std::string_view text, const std::string& label);

/// The same with a link's `trace_columns`. @param notes takes what was left out or assumed.
LinkTrace ReadTraceColumns(std::string_view text,
                           const std::string& label,
                           const std::string& columns,
                           std::set<std::string>& notes);

/// A text that ReadTrace reads as the same trace.
std::string TraceText(const LinkTrace& trace);

} // namespace etcdlab
