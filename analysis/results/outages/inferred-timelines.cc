// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/outages/inferred-timelines.h"

#include "analysis/results/downtime.h"
#include "analysis/results/outages/outages.h"

#include <algorithm>
#include <set>

namespace etcdlab
{

namespace
{

using TimesByReason = std::vector<std::pair<OutageReason, std::vector<Window>>>;

/// Where the times of several reasons overlap, the first of them counts.
Timeline
TimelineOfReasons(const TimesByReason& reasons, Duration end)
{
    std::set<Duration> edges;
    for (const auto& [reason, times] : reasons)
    {
        for (const auto& time : times)
        {
            edges.insert({time.start, time.end});
        }
    }
    Timeline timeline;
    Duration start{0};
    for (const auto edge : edges)
    {
        const Window piece{std::exchange(start, edge), edge};
        const auto found = std::ranges::find_if(reasons, [&piece](const auto& each) {
            return TotalLength(Intersection(each.second, {piece})) > Duration{0};
        });
        if (found == reasons.end())
        {
            continue;
        }
        if (timeline.empty() || timeline.back().time.end < piece.start ||
            timeline.back().reason != found->first)
        {
            timeline.push_back({.time = piece, .reason = found->first});
        }
        timeline.back().time.end = piece.end;
        timeline.back().downAtEnd = piece.end >= end;
    }
    return timeline;
}

/// The last gap of requests that never succeeded again lasts until the end of the run.
std::vector<Window>
UntilEndIf(bool staysDown, std::vector<Window> gaps, Duration end)
{
    if (staysDown && !gaps.empty())
    {
        gaps.back().end = end;
    }
    return gaps;
}

} // namespace

Timelines
InferTimelines(const RunFacts& facts, const std::map<std::string, std::vector<Window>>& gaps)
{
    const auto& outcomes = facts.outcomes.value();
    const auto& cluster = ClusterOutages(outcomes);
    Timelines timelines;
    timelines.isInferred = true;
    const auto end = timelines.end = facts.simulatedTime;
    auto noCommit = UntilEndIf(cluster.StaysDown(), cluster.windows, end);
    if (outcomes.failover)
    {
        noCommit.push_back(*outcomes.failover);
    }
    timelines.commit = TimelineOfReasons({{OutageReason::ELECTION, noCommit}}, end);
    for (const auto& [name, server] : outcomes.apiServers)
    {
        const auto own = UntilEndIf(server.longestOutage && server.longestOutage->StaysDown(),
                                    gaps.contains(name) ? gaps.at(name) : std::vector<Window>(),
                                    end);
        timelines.apiServers[name] = TimelineOfReasons({{OutageReason::NOT_RUNNING, server.down},
                                                        {OutageReason::ELECTION, noCommit},
                                                        {OutageReason::DEAD_ENDPOINT, own}},
                                                       end);
    }
    timelines.recovery = RecoveryTime(facts.faults, timelines);
    return timelines;
}

} // namespace etcdlab
