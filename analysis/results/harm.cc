// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/harm.h"

#include "analysis/results/downtime.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/results/run-result.h"
#include "analysis/results/summary-visitor.h"

#include <algorithm>

namespace etcdlab
{

bool
IsUnsettled(const RunFacts& facts)
{
    return std::ranges::count(facts.warnings, UNSETTLED_CODE, &Warning::code) > 0;
}

Duration
HarmEnd(const std::optional<Settling>& settling)
{
    return settling ? settling->lastHorizon.end : Duration::max();
}

Timeline
TimelineUntil(Timeline timeline, Duration end)
{
    std::erase_if(timeline, [end](const Period& period) { return period.time.start >= end; });
    if (!timeline.empty() && timeline.back().time.end >= end)
    {
        timeline.back().time.end = end;
        timeline.back().downAtEnd = true;
    }
    return timeline;
}

Harm
HarmWithShare(const Timeline& timeline,
              double lastingShare,
              const std::optional<Settling>& settling)
{
    Harm harm{.lastingShare = SixDecimals(lastingShare)};
    const auto periods = TimelineUntil(timeline, HarmEnd(settling));
    for (const auto& period : periods)
    {
        const double excess = std::max(0.0, SixDecimals(1 - period.share) - harm.lastingShare);
        harm.passing += std::chrono::round<Duration>(excess * period.time.Length());
    }
    const auto asBad = JoinedPeriods(periods, [&harm](const Period& period) {
        return 2 * (1 - period.share) > harm.lastingShare; // A share of requests fluctuates.
    });
    if (harm.lastingShare > 0 && !asBad.empty())
    {
        // A share that is steady began with its last period, and one that recurs with its first.
        const bool isSteady = IsDownAtEnd(asBad) &&
                              (!settling || asBad.back().time.start <= settling->lastHorizon.start);
        harm.since = (isSteady ? asBad.back() : asBad.front()).time.start;
    }
    return harm;
}

Harm
HarmOf(const Timeline& timeline, const std::optional<Settling>& settling)
{
    if (!settling)
    {
        const double share = IsDownAtEnd(timeline) ? 1 - timeline.back().share : 0;
        return HarmWithShare(timeline, share, settling);
    }
    const auto [start, end] = settling->lastHorizon;
    const auto inHorizon = WeightedLength(TimelineUntil(timeline, end)) -
                           WeightedLength(TimelineUntil(timeline, start));
    return HarmWithShare(timeline, ToSeconds(inHorizon) / ToSeconds(end - start), settling);
}

void
Describe(SummaryVisitor& v, HealthyHarm& h)
{
    v.Field({"bad_share", "", "share of the offered load that was bad"}, h.bad);
    v.Field({"no_commit_share", "", "share of the time in which no leader could commit"},
            h.noCommit);
}

void
Describe(SummaryVisitor& v, Settling& s)
{
    v.Field({"start_ms", "ms", "start of the last horizon, which shows the lasting harm"},
            s.lastHorizon.start);
    v.Field({"end_ms", "ms", "its end, up to which bad seconds and totals of outages count"},
            s.lastHorizon.end);
    v.Field({"keeps_changing", "", "whether elections, restarts or outages kept recurring"},
            s.keepsChanging);
    v.Field({"overloaded", "", "whether requests kept queueing up or failing without an outage"},
            s.isOverloaded);
}

} // namespace etcdlab
