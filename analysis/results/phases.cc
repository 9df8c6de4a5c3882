// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/phases.h"

#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

class PhaseClock
{
  public:
    explicit PhaseClock(const RunFacts& facts)
        : m_timelines(facts.timelines.value_or(Timelines()))
    {
        for (const auto& fault : facts.faults)
        {
            if (fault.record.target.empty())
            {
                continue;
            }
            m_healthyUntil = std::min(m_healthyUntil, fault.record.start);
            if (!IsOperation(fault))
            {
                m_inEffect.push_back(TimeInEffect(fault, facts));
            }
        }
        m_inEffect = JoinedWindows(std::move(m_inEffect));
    }

    std::string_view PhaseOf(const RequestRecord& request) const
    {
        const auto overlaps = [&request](const Window& fault) {
            return fault.start <= request.end && request.start < fault.end;
        };
        return request.end < m_healthyUntil                ? HEALTHY_PHASE
               : !ReachesLeader(request)                   ? OUTAGE_PHASE
               : std::ranges::any_of(m_inEffect, overlaps) ? DEGRADED_PHASE
                                                           : CHANGED_PHASE;
    }

  private:
    bool ReachesLeader(const RequestRecord& request) const
    {
        const auto own = m_timelines.apiServers.find(request.client);
        return own == m_timelines.apiServers.end() ||
               IsTrueThroughout(own->second, {request.start, request.end + Duration{1}});
    }

    Timelines m_timelines;
    Duration m_healthyUntil = Duration::max();
    std::vector<Window> m_inEffect;
};

} // namespace

bool
IsRead(const RequestRecord& request)
{
    const std::string_view operation = request.operation;
    return operation.ends_with("izable_range") || operation.starts_with("Range-") ||
           operation == "get" || operation == "list";
}

bool
HadFaults(const RunFacts& facts)
{
    return std::ranges::any_of(
        facts.faults, [](const LoggedFault& fault) { return !fault.record.target.empty(); });
}

bool
IsDisturbed(const RunFacts& facts)
{
    // Without the clients' view the verdict shows it, because only runs with faults are checked.
    return HadFaults(facts) || (facts.clients ? facts.clients->bad > facts.clients->badWhileHealthy
                                              : facts.outcomes && !facts.outcomes->verdict.empty());
}

bool
IsOperation(const LoggedFault& fault)
{
    return TraitsOf(fault.record.type).ending.empty();
}

Window
TimeInEffect(const LoggedFault& fault, const RunFacts& facts)
{
    using enum FaultEffect;
    const auto& record = fault.record;
    Window time{record.start, EndOfEffect(record)};
    if (fault.members.size() != 1 || !HasEffect(record.type, {STOPS_MEMBER, PAUSES_MEMBER}) ||
        HasEffect(record.type, {STOPS_NODE}))
    {
        return time;
    }
    for (const auto& later : facts.faults)
    {
        if (time.start < later.record.start && later.record.start < time.end &&
            Contains(later.members, fault.members.front()) &&
            HasEffect(later.record.type, {RESTARTS_MEMBER, BEGINS_CLUSTER}))
        {
            time.end = later.record.start;
        }
    }
    return time;
}

std::map<std::string, std::map<std::string, RequestList>>
RequestsByPhase(const RunResult& result)
{
    const PhaseClock clock(result.facts);
    std::map<std::string_view, RequestList> byPhase;
    for (const auto& request : result.requests)
    {
        if (!request.warmup)
        {
            byPhase[clock.PhaseOf(request)].push_back(&request);
        }
    }
    std::map<std::string, std::map<std::string, RequestList>> phases;
    for (auto& [phase, all] : byPhase)
    {
        auto& kinds = phases[std::string(phase)];
        for (const auto& [kind, isOfKind] :
             {std::pair{PHASE_WRITES, &IsWrite}, {PHASE_READS, &IsRead}})
        {
            RequestList own;
            std::ranges::copy_if(all, std::back_inserter(own), [isOfKind](const auto* request) {
                return isOfKind(*request);
            });
            if (!own.empty())
            {
                kinds[kind] = std::move(own);
            }
        }
        kinds[PHASE_ALL] = std::move(all);
    }
    return phases;
}

const LatencyStatistics*
PhaseLatency(const Summary& run, const char* phase, const char* kind)
{
    const auto kinds = run.phases.find(phase);
    return kinds != run.phases.end() && kinds->second.contains(kind) &&
                   kinds->second.at(kind).latency.count > 0
               ? &kinds->second.at(kind).latency
               : nullptr;
}

} // namespace etcdlab
