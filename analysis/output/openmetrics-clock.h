// SPDX-License-Identifier: GPL-2.0-only
// Moves recorded metrics from simulated time to real dates, which other tools expect.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

namespace etcdlab
{

/**
 * Convert a UTC time in the format of RFC 3339, "2026-01-01T00:00:00Z", to seconds since 1970.
 * @throws std::invalid_argument with the expected format
 */
std::int64_t ParseUtcSeconds(const std::string& text);

/**
 * Add a number of seconds to every timestamp in an OpenMetrics text. All samples must have one.
 *
 * @param origin the file's name, for the error
 * @throws FileError with the number of the line that has no timestamp
 */
std::string WithLaterTimestamps(std::string_view openMetrics,
                                std::int64_t seconds,
                                const std::filesystem::path& origin);

} // namespace etcdlab
