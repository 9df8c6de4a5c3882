// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/outcomes.h"

#include <algorithm>

namespace etcdlab
{

std::vector<Window>
JoinedWindows(std::vector<Window> windows, Duration gap)
{
    std::ranges::sort(windows, {}, &Window::start);
    std::vector<Window> joined;
    for (const auto& window : windows)
    {
        if (joined.empty() || window.start > joined.back().end + gap)
        {
            joined.push_back(window);
        }
        joined.back().end = std::max(joined.back().end, window.end);
    }
    return joined;
}

std::vector<Window>
Intersection(const std::vector<Window>& one, const std::vector<Window>& other)
{
    std::vector<Window> both;
    for (const auto& a : one)
    {
        for (const auto& b : other)
        {
            const Window common{std::max(a.start, b.start), std::min(a.end, b.end)};
            if (common.start < common.end)
            {
                both.push_back(common);
            }
        }
    }
    return both;
}

Duration
TotalLength(const std::vector<Window>& windows)
{
    Duration total{0};
    for (const auto& window : windows)
    {
        total += window.Length();
    }
    return total;
}

Duration
LongestLength(const std::vector<Window>& windows)
{
    return windows.empty() ? Duration{0} : std::ranges::max(windows, {}, &Window::Length).Length();
}

Duration
Unavailability::Longest() const
{
    return LongestLength(windows);
}

Duration
Unavailability::Total() const
{
    return TotalLength(windows);
}

Duration
Outcomes::LongestOutage() const
{
    auto longest = std::max(all.Longest(), writes.Longest());
    for (const auto& [name, server] : apiServers)
    {
        longest = std::max(longest, server.longestOutage.value_or(Outage{}).time.Length());
    }
    return longest;
}

bool
IsWrite(const RequestRecord& request)
{
    const std::string_view name = request.operation;
    return name == "put" || name == "txn" || name == "delete_range" || name.starts_with("Txn-") ||
           name == "create" || name == "update" || name == "delete";
}

std::string
LeaderAt(const std::vector<Reign>& reigns, Duration time)
{
    const auto reign = std::find_if(reigns.begin(), reigns.end(), [time](const auto& each) {
        return each.time.start <= time && time <= each.time.end;
    });
    return reign == reigns.end() ? "" : reign->leader;
}

Duration
LeaderlessTime(const std::vector<Reign>& reigns, Window within)
{
    auto leaderless = std::max(within.Length(), Duration{0});
    for (const auto& reign : reigns)
    {
        const auto led =
            std::min(reign.time.end, within.end) - std::max(reign.time.start, within.start);
        leaderless -= std::max(led, Duration{0});
    }
    return leaderless;
}

std::vector<Window>
LeaderlessWindows(const std::vector<Reign>& reigns, Window within)
{
    std::vector<Window> windows;
    for (const auto& reign : reigns)
    {
        if (const auto end = std::min(reign.time.start, within.end); end > within.start)
        {
            windows.push_back({within.start, end});
        }
        within.start = std::max(within.start, reign.time.end);
    }
    if (within.end > within.start)
    {
        windows.push_back(within);
    }
    return windows;
}

bool
IsTimeout(const std::string& outcome)
{
    return outcome.find("timed out") != std::string::npos ||
           outcome.find("deadline") != std::string::npos || outcome == NEVER_COMPLETED;
}

} // namespace etcdlab
