// SPDX-License-Identifier: GPL-2.0-only
// Writes measured times as scenarios have them.
#pragma once

#include "model/base/units.h"

#include <algorithm>
#include <cmath>
#include <string>

namespace etcdlab::real
{

/// Three digits of a duration, at least 1 us: the pages tell no more.
inline std::string
RoundedTime(double seconds)
{
    constexpr double LONGEST = 3600;
    seconds = std::min(std::max(0.0, seconds), LONGEST);
    constexpr double NS = 1e9;
    std::int64_t step = 1000;
    constexpr std::int64_t STEPS = 1000;
    while (seconds * NS >= static_cast<double>(step * STEPS))
    {
        step *= 10;
    }
    const auto steps = std::llround(seconds * NS / static_cast<double>(step));
    return Format(Duration(std::max(steps, 1LL) * step));
}

} // namespace etcdlab::real
