// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/downtime.h"

#include "analysis/results/phases.h"

#include <algorithm>
#include <set>
#include <utility>

namespace etcdlab
{

namespace
{

bool
IsNotRunning(const Period& period)
{
    return period.reason == OutageReason::NOT_RUNNING;
}

double
MeanShareAt(const Timelines& timelines, Duration time)
{
    double sum = 0;
    double running = 0;
    for (const auto& [name, timeline] : timelines.apiServers)
    {
        const auto period = std::ranges::partition_point(timeline, [time](const Period& each) {
            return each.time.end <= time && !each.downAtEnd;
        });
        const bool isTrue = period == timeline.end() || period->time.start > time;
        sum += isTrue ? 1 : period->share;
        running += isTrue || !IsNotRunning(*period) ? 1 : 0;
    }
    return running > 0 ? sum / running : 0;
}

/// When the last pod that was evicted in a period ran again. It is unset while any pod still waits.
std::optional<Duration>
LastReplacement(const Availability& seen, const Period& down)
{
    std::optional<Duration> last;
    for (const auto& eviction : seen.history.evictions)
    {
        if (const auto time = seen.begin + eviction.time;
            down.time.start <= time && time <= down.time.end)
        {
            if (!eviction.replaced || seen.history.strandedPods > 0)
            {
                return std::nullopt;
            }
            last = std::max(last.value_or(time), seen.begin + *eviction.replaced);
        }
    }
    return last;
}

} // namespace

Timeline
MeanOfApiServers(const Timelines& timelines)
{
    std::set<Duration> changes;
    for (const auto& [name, timeline] : timelines.apiServers)
    {
        for (const auto& period : timeline)
        {
            changes.insert(
                {period.time.start, period.downAtEnd ? period.time.start : period.time.end});
        }
    }
    Timeline mean;
    for (auto next = changes.begin(); next != changes.end();)
    {
        const auto start = *next++;
        const bool isLast = next == changes.end();
        if (const double share = MeanShareAt(timelines, start); share < 1)
        {
            mean.push_back({.time = {start, isLast ? timelines.end : *next},
                            .share = share,
                            .downAtEnd = isLast});
        }
    }
    return mean;
}

Duration
WeightedLength(const Timeline& timeline)
{
    Duration total{0};
    for (const auto& period : timeline)
    {
        total += std::chrono::round<Duration>((1 - period.share) * period.time.Length());
    }
    return total;
}

std::optional<HealthyHarm>
HarmOfHealthyRun(const RunFacts& facts)
{
    if (!facts.clients || !facts.timelines || facts.clients->end <= facts.loadBegin)
    {
        return std::nullopt;
    }
    const Window load{facts.loadBegin.value_or(Duration{0}), facts.clients->end};
    const auto share = [&load](Duration time) {
        return SixDecimals(std::min(1.0, ToSeconds(time) / ToSeconds(load.Length())));
    };
    const HealthyHarm harm{
        share(facts.clients->badTime),
        share(TotalLength(Intersection(WindowsOf(facts.timelines->commit), {load})))};
    return harm == HealthyHarm() ? std::nullopt : std::optional(harm);
}

namespace
{

/// When failures ended, and when an operator started members again.
std::set<Duration>
RepairTimes(const std::vector<LoggedFault>& faults)
{
    using enum FaultEffect;
    std::set<Duration> repairs;
    for (const auto& fault : faults)
    {
        const auto& record = fault.record;
        if (record.target.empty())
        {
            continue;
        }
        if (HasEffect(record.type, {RESTARTS_MEMBER, BEGINS_CLUSTER}))
        {
            repairs.insert(record.start);
        }
        else if (!IsOperation(fault) && record.end)
        {
            repairs.insert(*record.end);
        }
    }
    return repairs;
}

/// The first time from `start` on that is in no period, or Duration::max(). @param periods by their starts
Duration
FirstTimeOutside(const Timeline& periods, Duration start)
{
    for (const auto& period : periods)
    {
        if (period.time.start <= start)
        {
            start = period.downAtEnd ? Duration::max() : std::max(start, period.time.end);
        }
    }
    return start;
}

} // namespace

std::optional<Duration>
RecoveryTime(const std::vector<LoggedFault>& faults, const Timelines& timelines, Timeline voters)
{
    auto periods = std::move(voters);
    periods.insert(periods.end(), timelines.commit.begin(), timelines.commit.end());
    for (const auto& [name, timeline] : timelines.apiServers)
    {
        std::ranges::remove_copy_if(timeline, std::back_inserter(periods), &Period::isAbsence);
    }
    std::ranges::sort(periods, {}, [](const Period& each) { return each.time.start; });
    const auto repairs = RepairTimes(faults);
    std::optional<Duration> longest;
    for (const auto repair : repairs)
    {
        const auto recovered = FirstTimeOutside(periods, repair);
        if (recovered == Duration::max())
        {
            return std::nullopt;
        }
        const auto next = repairs.upper_bound(repair);
        if (next == repairs.end() || *next > recovered) // Otherwise it was waiting for that one.
        {
            longest = std::max(longest, std::optional(recovered - repair));
        }
    }
    return longest;
}

std::uint64_t
ApiServersLost(const Timelines& timelines)
{
    return std::ranges::count_if(timelines.apiServers, [](const auto& server) {
        return std::ranges::any_of(server.second, [](const Period& period) {
            return IsNotRunning(period) && !period.isAbsence;
        });
    });
}

std::optional<Period>
LongestPodDowntime(const Summary& run)
{
    const auto& cluster = run.kubernetes;
    if (!run.facts.timelines || run.facts.timelines->isInferred || !cluster ||
        !cluster->availability || cluster->pods.empty())
    {
        return std::nullopt;
    }
    Period longest;
    for (const auto& [site, timeline] : run.facts.timelines->kubelets)
    {
        for (auto down :
             TimelineUntil(JoinedPeriods(timeline, IsNotRunning), HarmEnd(run.facts.settling)))
        {
            if (const auto replaced = LastReplacement(*cluster->availability, down))
            {
                down.time.end = *replaced;
                down.downAtEnd = false;
            }
            longest = std::ranges::max(longest, down, {}, [](const Period& period) {
                return std::pair(period.downAtEnd, period.time.Length());
            });
        }
    }
    return longest;
}

} // namespace etcdlab
