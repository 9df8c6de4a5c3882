// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/simulator/leadership.h"

#include "analysis/run/leader-history.h"

#include <algorithm>

namespace etcdlab
{

Leadership
WatchLeadership(const Scenario& scenario, Duration time)
{
    World world(scenario);
    const LeaderHistory history(world);
    world.RunOn(time);
    const auto reigns = history.Reigns(time);
    Leadership seen;
    seen.observed = time;
    seen.first = reigns.empty() ? time : reigns.front().time.start;
    seen.changes = reigns.empty() ? 0 : reigns.size() - 1;
    seen.elections = history.Elections().size();
    seen.ledAtEnd = !reigns.empty() && reigns.back().time.end == time;
    seen.led = time - LeaderlessTime(reigns, {Duration{0}, time});
    for (const auto& reign : reigns)
    {
        seen.longest = std::max(seen.longest, reign.time.Length());
    }
    return seen;
}

} // namespace etcdlab
