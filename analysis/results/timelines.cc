// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/timelines.h"

#include "analysis/results/downtime.h"
#include "analysis/results/summary-visitor.h"

#include <algorithm>
#include <array>

namespace etcdlab
{

namespace
{

/// In the order of OutageReason.
constexpr std::array<std::string_view, 6> REASON_NAMES = {
    "no-quorum", "election", "no-space", "dead-endpoint", "cut-off", "not-running"};

Timeline
Overlap(const Timeline& one, const Timeline& other)
{
    Timeline both;
    for (const auto& a : one)
    {
        for (const auto& b : other)
        {
            const Window common{std::max(a.time.start, b.time.start),
                                std::min(a.time.end, b.time.end)};
            const bool downAtEnd = a.downAtEnd && b.downAtEnd;
            if (common.start < common.end || downAtEnd)
            {
                both.push_back({.time = common, .reason = a.reason, .downAtEnd = downAtEnd});
            }
        }
    }
    return both;
}

} // namespace

Timeline
JoinedPeriods(const Timeline& timeline, const PeriodFilter& passes)
{
    Timeline joined;
    Duration longestLocal{-1};
    for (const auto& period : timeline)
    {
        if (passes && !passes(period))
        {
            continue;
        }
        if (joined.empty() || joined.back().time.end < period.time.start)
        {
            joined.push_back(period);
            longestLocal = Duration{-1};
        }
        auto& whole = joined.back();
        whole.time.end = period.time.end;
        whole.downAtEnd = period.downAtEnd;
        if (period.IsLocal() && period.time.Length() > longestLocal)
        {
            whole.reason = period.reason;
            longestLocal = period.time.Length();
        }
    }
    return joined;
}

std::vector<Window>
WindowsOf(const Timeline& timeline)
{
    std::vector<Window> windows;
    std::ranges::transform(timeline, std::back_inserter(windows), &Period::time);
    return windows;
}

bool
IsDownAtEnd(const Timeline& timeline)
{
    return !timeline.empty() && timeline.back().downAtEnd;
}

Timeline
CommonPeriods(const Timelines& timelines, const PeriodFilter& passes)
{
    std::optional<Timeline> common;
    for (const auto& [name, timeline] : timelines.apiServers)
    {
        const auto own = JoinedPeriods(timeline, passes);
        common = common ? Overlap(*common, own) : own;
    }
    return common.value_or(Timeline());
}

Timeline
OwnOutages(const Timeline& timeline)
{
    return JoinedPeriods(timeline, [](const Period& period) {
        return period.share == 0 && period.reason != OutageReason::NOT_RUNNING;
    });
}

bool
IsTrueThroughout(const Timeline& timeline, Window time)
{
    const auto next = std::ranges::partition_point(
        timeline, [&time](const Period& period) { return period.time.end <= time.start; });
    return next == timeline.end() || next->time.start >= time.end;
}

std::string
NameOf(OutageReason reason)
{
    return std::string(REASON_NAMES.at(static_cast<std::size_t>(reason)));
}

void
Describe(SummaryVisitor& v, Period& p)
{
    Describe(v, p.time);
    auto reason = NameOf(p.reason);
    v.Field({"reason",
             "",
             "`no-quorum`, `election`, `no-space`, `dead-endpoint`, `cut-off` or `not-running`"},
            reason);
    const auto named = std::ranges::find(REASON_NAMES, reason);
    p.reason = named == REASON_NAMES.end()
                   ? OutageReason::DEAD_ENDPOINT // of a later release
                   : static_cast<OutageReason>(named - REASON_NAMES.begin());
    v.Field({"share", "", "mean fraction of the connections that led to the leader, if any did"},
            p.share,
            OnlyIf(p.share > 0));
    v.Field({"absent", "", "present if the API server had yet to join the cluster, or had left it"},
            p.isAbsence,
            OnlyIf(p.isAbsence));
    v.Field(
        {"cause", "", "index in `faults` of the fault whose start or end caused it, if one did"},
        p.cause);
    v.Field({"down_at_end", "", "present and true if it did not end"},
            p.downAtEnd,
            OnlyIf(p.downAtEnd));
}

void
Describe(SummaryVisitor& v, Timelines& t, Duration harmEnd)
{
    v.Field({"end_ms", "ms", "the time up to which they were observed"}, t.end);
    v.Field(
        {"inferred",
         "",
         "present and true if they were inferred from the requests, which do not show the quorum"},
        t.isInferred,
        OnlyIf(t.isInferred));
    v.Derived({"no_quorum_ms", "ms", "total time without a quorum until the run had settled"},
              t.isInferred
                  ? std::nullopt
                  : std::optional(TotalLength(WindowsOf(TimelineUntil(t.quorum, harmEnd)))));
    v.Derived({"no_commit_ms", "ms", "total time in which no leader could commit; likewise"},
              TotalLength(WindowsOf(TimelineUntil(t.commit, harmEnd))));
    v.Derived({"cut_off_ms",
               "ms",
               "total time in which a running API server could not reach a leader that commits, as "
               "the mean over them and their connections; likewise"},
              WeightedLength(TimelineUntil(MeanOfApiServers(t), harmEnd)));
    v.Derived({"api_servers_lost", "", "number of API servers that were down at some time"},
              ApiServersLost(t));
    v.Derived({"split_brains", "", "number of periods in `two_clusters`"},
              std::uint64_t{t.twoClusters.size()});
    v.Field({"tolerated_failures",
             "",
             "how many further members may fail at the end; absent unless exactly one leader can "
             "commit then"},
            t.toleratedFailures);
    v.Field(
        {"recovery_ms",
         "ms",
         "longest time from a repair until all voters and API servers could write again; absent "
         "if nothing was repaired, or if they never could"},
        t.recovery);
    v.Field({"quorum", "", "periods in which no quorum could communicate"}, t.quorum);
    v.Field({"commit", "", "periods in which no leader could commit"}, t.commit);
    v.Map("api_servers",
          {"<node>",
           "",
           "periods in which some or all of its connections did not lead to the leader"},
          t.apiServers);
    v.Map("kubelets",
          {"<site>", "", "the same for the kubelets of a site, or `all` without sites"},
          t.kubelets,
          OnlyIf(!t.kubelets.empty()));
    v.Field({"two_clusters",
             "",
             "periods in which two separate clusters could commit, if there were any"},
            t.twoClusters,
            OnlyIf(!t.twoClusters.empty()));
}

} // namespace etcdlab
