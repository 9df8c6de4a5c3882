// SPDX-License-Identifier: GPL-2.0-only
#include "model/storage/sync-times.h"

#include "model/base/from-chars.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>

namespace etcdlab
{

SyncTimes::SyncTimes(std::string_view text)
{
    const std::string expected =
        "expected ascending percentiles, such as \"p50 1ms, p99 40ms\", found \"" +
        std::string(text) + "\"";
    const auto refuse = [&expected] { throw std::invalid_argument(expected); };
    while (!text.empty())
    {
        const auto comma = std::min(text.find(','), text.size());
        auto item = text.substr(0, comma);
        text.remove_prefix(std::min(comma + 1, text.size()));
        item.remove_prefix(std::min(item.find_first_not_of(' '), item.size()));
        const auto blank = item.find(' ');
        if (!item.starts_with('p') || blank == std::string_view::npos)
        {
            refuse();
        }
        const double percent = NumberFromText<double>(item.substr(1, blank - 1)).value_or(0);
        if (!(percent > 0 && percent < 100))
        {
            refuse();
        }
        const auto latency = ParseDuration(item.substr(blank + 1));
        const std::pair point(percent / 100, std::log(static_cast<double>(latency.count())));
        if (latency <= Duration{0} ||
            (!m_points.empty() &&
             !(m_points.back().first < point.first && m_points.back().second <= point.second)))
        {
            refuse();
        }
        m_points.push_back(point);
    }
    if (m_points.empty())
    {
        refuse();
    }
    m_points.insert(m_points.begin(), {0, m_points.front().second - std::log(2)});
    m_points.emplace_back(1, m_points.back().second + std::log(2));
}

Duration
SyncTimes::At(double share) const
{
    const auto above = std::upper_bound(
        m_points.begin() + 1, m_points.end() - 1, share, [](double wanted, const auto& point) {
            return wanted < point.first;
        });
    const auto& [from, low] = *(above - 1);
    const auto& [to, high] = *above;
    // Of a power law, the logarithm rises evenly with that of the share above.
    const double way = to < 1 ? std::log((1 - share) / (1 - from)) / std::log((1 - to) / (1 - from))
                              : (share - from) / (to - from);
    return Duration(std::llround(std::exp(low + way * (high - low))));
}

Duration
LongestFsync(const DiskConfig& disk)
{
    return disk.syncTimes.empty() ? disk.syncMax : SyncTimes(disk.syncTimes).At(1);
}

std::string
SyncTimesText(const std::vector<std::pair<double, Duration>>& quantiles)
{
    std::string text;
    for (const auto& [share, latency] : quantiles)
    {
        // 99.99; of rarer ones two digits: 99.99973
        const double digits = std::pow(10, std::max(2.0, -std::floor(std::log10(1 - share)) - 1));
        const double percent = std::round(share * 100 * digits) / digits;
        text += (text.empty() ? "p" : ", p") + FormatNumber(percent, "") + " " + Format(latency);
    }
    return text;
}

} // namespace etcdlab
