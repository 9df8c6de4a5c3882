// SPDX-License-Identifier: GPL-2.0-only
// Draws keys of which a few are asked for most.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <functional>

namespace etcdlab
{

/**
 * A number from 0 to below `count`. The chance of n goes with (n + 1)^-skew: Zipf's law.
 *
 * It draws under the curve min(1, x^-skew), and rejects what lies above the steps (Devroye 1986,
 * "Non-Uniform Random Variate Generation", section II.3). So it needs no table of all keys.
 *
 * @param random uniform in [0, 1)
 */
inline std::uint64_t
DrawZipf(std::uint64_t count, double skew, const std::function<double()>& random)
{
    const double rest = 1 - skew;
    const double logCount = std::log(static_cast<double>(count));
    const double area = 1 + (rest == 0 ? logCount : std::expm1(rest * logCount) / rest);
    for (;;)
    {
        const double beyondFirst = random() * area - 1;
        if (beyondFirst < 0)
        {
            return 0;
        }
        const double x = std::exp(rest == 0 ? beyondFirst : std::log1p(rest * beyondFirst) / rest);
        const auto number = std::min(static_cast<std::uint64_t>(x), count - 1);
        if (random() < std::pow(x / static_cast<double>(number + 1), skew))
        {
            return number;
        }
    }
}

} // namespace etcdlab
