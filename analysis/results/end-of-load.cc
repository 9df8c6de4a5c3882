// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/end-of-load.h"

#include "analysis/results/downtime.h"
#include "analysis/results/phases.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Requests count as bad for good if this share of them is, in the last quarter of the time since the
/// cluster recovered from the last fault. Both are our own conventions.
constexpr double STILL_BAD = 0.05;
constexpr int LAST_PART = 4;
/// The longest of Kubernetes' reactions to a fault: the default toleration of a node that is not ready.
constexpr Duration KUBERNETES_REACTS_WITHIN = std::chrono::minutes(5);

/// In Kubernetes, these are the kubelets that still run, which can move to another API server.
Timeline
MeanOfSenders(Timelines timelines, bool isKubernetes)
{
    if (isKubernetes)
    {
        timelines.apiServers = timelines.kubelets;
        std::erase_if(timelines.apiServers, [](const auto& group) {
            return IsDownAtEnd(group.second) &&
                   group.second.back().reason == OutageReason::NOT_RUNNING;
        });
    }
    return MeanOfApiServers(timelines);
}

/// When the last fault began, or the load if there is none.
Duration
LastFaultStart(const RunFacts& facts)
{
    auto last = facts.loadBegin.value_or(Duration{0});
    for (const auto& fault : facts.faults)
    {
        last = fault.record.target.empty() ? last : std::max(last, fault.record.start);
    }
    return last;
}

Duration
LastChange(const Period& period)
{
    return period.downAtEnd ? period.time.start : period.time.end;
}

/// When the first outage after a fault's start ended, or became one that never ends.
Duration
RecoveryFrom(Duration fault, const Timeline& timeline)
{
    for (const auto& outage : JoinedPeriods(timeline))
    {
        if (outage.downAtEnd || outage.time.end > fault)
        {
            return std::max(fault, LastChange(outage.downAtEnd ? timeline.back() : outage));
        }
    }
    return fault;
}

/// Whether the time since the last bad request is longer than any earlier gap between them.
bool
HaveStopped(const ClientView& clients)
{
    auto longest = clients.deadline;
    for (std::size_t i = 1; i < clients.periods.size(); ++i)
    {
        longest =
            std::max(longest, clients.periods[i].time.start - clients.periods[i - 1].time.end);
    }
    return clients.periods.empty() || clients.end - clients.periods.back().time.end > longest;
}

double
BadShareIn(Window time, const ClientView& clients)
{
    double seconds = 0;
    for (const auto& period : clients.periods)
    {
        seconds += period.share * ToSeconds(TotalLength(Intersection({period.time}, {time})));
    }
    return time.Length() > Duration{0} ? seconds / ToSeconds(time.Length()) : 0;
}

bool
HasWarning(const RunFacts& facts, const std::string& code)
{
    return std::ranges::count(facts.warnings, code, &Warning::code) > 0;
}

bool
IsAllDownAtEnd(const Timeline& timeline)
{
    return IsDownAtEnd(timeline) && timeline.back().share == 0;
}

} // namespace

EndOfLoad
JudgeEndOfLoad(const RunFacts& facts, bool isKubernetes)
{
    const auto& clients = facts.clients.value();
    const auto timelines = facts.timelines.value_or(Timelines());
    const auto servers = MeanOfApiServers(timelines);
    const auto fault = LastFaultStart(facts);
    if (OutageAfterLoad(facts) > Duration{0})
    {
        return {.isTooEarly = true};
    }

    EndOfLoad end;
    const auto senders = MeanOfSenders(timelines, isKubernetes);
    if (!clients.periods.empty() && IsDownAtEnd(senders))
    {
        end.cutOff = senders;
    }
    const bool causeRemains =
        end.NeverEnds() || clients.badWhileHealthy > 0 || HasOnlyLastingFaults(facts);

    // Bad time is recorded in steps, so a shorter part may contain the requests of the outage itself.
    const auto recovery = RecoveryFrom(fault, servers);
    const Window last{clients.end - (clients.end - recovery) / LAST_PART, clients.end};
    const bool canTell = causeRemains && (recovery == fault || last.Length() >= BadTimeStep(facts));
    const double further =
        BadShareIn(last, clients) - (end.cutOff.empty() ? 0 : 1 - end.cutOff.back().share);
    if (canTell && !HaveStopped(clients) && further > STILL_BAD)
    {
        end.furtherShare = further;
    }

    // Kubernetes is not followed beyond its run, and its clients can move while any API server works.
    if ((end.NeverEnds() || IsDownAtEnd(senders)) && isKubernetes && HadFaults(facts) &&
        !IsAllDownAtEnd(servers) && clients.end - fault < KUBERNETES_REACTS_WITHIN)
    {
        return {.isTooEarly = true};
    }

    const bool missedChange =
        clients.end < std::max(fault, servers.empty() ? fault : LastChange(servers.back()));
    const bool endsBad = !clients.periods.empty() && clients.periods.back().time.end > clients.end;
    end.isTooEarly =
        !end.NeverEnds() && (missedChange || (HadFaults(facts) && endsBad && !canTell));
    return end;
}

bool
LoadEndedTooEarly(const RunFacts& facts)
{
    return HasWarning(facts, "load-ended");
}

bool
MayStillEvict(const Summary& run)
{
    if (HasWarning(run.facts, "ended-too-early") || HasWarning(run.facts, "fault-not-reached"))
    {
        return true;
    }
    // Without an API server, no controller can act.
    const auto timelines = run.facts.timelines.value_or(Timelines());
    if (IsAllDownAtEnd(MeanOfApiServers(timelines)))
    {
        return false;
    }
    // Those warnings come only after two missed heartbeats.
    const auto& seen = run.kubernetes.value().availability.value();
    const auto mayStayDown = LoadEndedTooEarly(run.facts) ? IsDownAtEnd : IsAllDownAtEnd;
    const auto isUnnoticed = [&](const auto& group) {
        return mayStayDown(group.second) &&
               std::ranges::none_of(seen.history.notReady, [&](const auto& outage) {
                   return seen.begin + outage.start >=
                          JoinedPeriods(group.second).back().time.start;
               });
    };
    return std::ranges::any_of(timelines.kubelets, isUnnoticed);
}

} // namespace etcdlab
