// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/ping-link.h"

#include "analysis/real/import/three-digits.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

double
ToSecondsOf(Duration duration)
{
    constexpr double NS = 1e9;
    return static_cast<double>(duration.count()) / NS;
}

} // namespace

nlohmann::ordered_json
LinkOfPing(const PingResult& ping)
{
    const double mean = ToSecondsOf(ping.rtt);
    const double jitter = std::min({3 * ToSecondsOf(ping.deviation),
                                    0.75 * (mean - ToSecondsOf(ping.least)),
                                    1.5 * (ToSecondsOf(ping.greatest) - mean)});
    nlohmann::ordered_json link;
    if (constexpr double SEEN = 1e-6; jitter >= SEEN)
    {
        link = {{"rtt", RoundedTime(mean - jitter * 4 / 3)}, {"jitter", RoundedTime(jitter)}};
    }
    else
    {
        link = {{"rtt", RoundedTime(mean)}};
    }
    if (const double loss = ping.loss.value_or(0); loss > 0)
    {
        constexpr double DIGITS = 1e4; // 0.01 %
        link["loss"] = Format(Share{std::round((1 - std::sqrt(1 - loss)) * DIGITS) / DIGITS});
    }
    return link;
}

} // namespace etcdlab
