// SPDX-License-Identifier: GPL-2.0-only
// Cells of published link traces that are no plain numbers.
#pragma once

#include <optional>
#include <string>

namespace etcdlab
{

/// "2024-03-01T12:00:00.5+01:00", also with other separators. @return its Unix time in nanoseconds
std::optional<double> DateAndTimeIn(const std::string& cell);

/// "13:05:00.5" or "1:05:00 PM". @return its nanoseconds since midnight
std::optional<double> ClockTimeIn(const std::string& cell);

/// The unit, in nanoseconds, in which a number is a Unix time between 2001 and 2128; nothing if there is none.
std::optional<double> UnitOfUnixTime(double number);

/// "NaN", "NA", "-"
bool IsUnmeasured(const std::string& cell);

/// In the place of an RTT: "timeout", "lost", "inf", "-1".
bool IsLostProbe(const std::string& cell);

} // namespace etcdlab
