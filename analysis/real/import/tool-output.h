// SPDX-License-Identifier: GPL-2.0-only
// Turns measurements into the settings of a scenario. For machines and links that are only
// planned, these are what fio and ping print.
#pragma once

#include "model/base/units.h"

#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace etcdlab::real
{

/**
 * The quantiles of syncs in fio's output (of `--fdatasync=1`), for `disk.sync_times`.
 *
 * @param text as printed, or as JSON (--output-format=json); other lines may stand around it
 * @throws InputError if there are none
 */
std::string SyncTimesOfFio(std::string_view text, const std::string& origin);

struct PingResult
{
    Duration rtt{0}; //!< the mean
    Duration least{0};
    Duration greatest{0};
    Duration deviation{0};      //!< 0: ping did not tell
    std::optional<double> loss; //!< share of the packets; nothing: the summary's line is missing
};

/// What ping of Linux, BusyBox, macOS or Windows printed, in any language.
/// @throws InputError if ping had no answer, or the text is not ping's
PingResult ReadPing(std::string_view text, const std::string& origin);

/**
 * A link whose requests take as long as ping says, on average, and never longer than its slowest.
 *
 * Jitter is an extra delay of each packet, from zero to j. A request and its answer are bursts of two
 * packets each, the later of which counts: they take 4/3 j more on average, with a deviation of j/3.
 */
nlohmann::ordered_json LinkOfPing(const PingResult& ping);

/// Three digits of a duration, at least 1 us: the pages tell no more.
std::string RoundedTime(double seconds);

} // namespace etcdlab::real
