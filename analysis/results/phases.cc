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
        : m_timelines(facts.timelines)
    {
        bool hasAction = false;
        Duration last{0};
        for (const auto& fault : facts.faults)
        {
            const auto& record = fault.record;
            if (record.target.empty())
            {
                continue;
            }
            m_healthyUntil = std::min(m_healthyUntil, record.start);
            last = std::max(last, record.end.value_or(record.start));
            if (TraitsOf(record.type).ending.empty())
            {
                hasAction = true;
            }
            else
            {
                m_inEffect.push_back(TimeInEffect(fault, facts));
            }
        }
        m_inEffect = JoinedWindows(std::move(m_inEffect));
        m_changedFrom = hasAction ? last : Duration::max();
    }

    /// nullptr if the request belongs to no phase.
    const char* PhaseOf(const RequestRecord& request) const
    {
        if (request.end < m_healthyUntil)
        {
            return HEALTHY_PHASE;
        }
        if (!ReachesLeader(request))
        {
            return nullptr;
        }
        if (std::ranges::any_of(m_inEffect, [&request](const Window& fault) {
                return fault.start <= request.start && request.start < fault.end;
            }))
        {
            return DEGRADED_PHASE;
        }
        return request.start >= m_changedFrom ? CHANGED_PHASE : nullptr;
    }

  private:
    bool ReachesLeader(const RequestRecord& request) const
    {
        if (!m_timelines)
        {
            return false;
        }
        const auto own = m_timelines->apiServers.find(request.client);
        return own == m_timelines->apiServers.end() ||
               IsTrueThroughout(own->second, {request.start, request.end + Duration{1}});
    }

    const std::optional<Timelines>& m_timelines;
    Duration m_healthyUntil = Duration::max();
    std::vector<Window> m_inEffect;
    Duration m_changedFrom{0};
};

/// Whether a fault stays in effect for good. So does an action that changes who leads or votes,
/// unless it starts a member, whose catch-up ends.
bool
Lasts(const LoggedFault& fault, const RunFacts& facts)
{
    using enum FaultEffect;
    return HasEffect(fault.record.type, {MOVES_LEADER, PROMOTES_MEMBER, REMOVES_MEMBER}) ||
           TimeInEffect(fault, facts).end == Duration::max();
}

} // namespace

bool
IsRead(const RequestRecord& request)
{
    const auto& operation = request.operation;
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
HasOnlyLastingFaults(const RunFacts& facts)
{
    return HadFaults(facts) && std::ranges::all_of(facts.faults, [&facts](const auto& fault) {
               return fault.record.target.empty() || Lasts(fault, facts);
           });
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
    std::map<std::string, std::map<std::string, RequestList>> phases;
    for (const auto& request : result.requests)
    {
        if (const auto* phase = request.warmup ? nullptr : clock.PhaseOf(request))
        {
            auto& kinds = phases[phase];
            kinds[PHASE_ALL].push_back(&request);
            if (const bool isWrite = IsWrite(request); isWrite || IsRead(request))
            {
                kinds[isWrite ? PHASE_WRITES : PHASE_READS].push_back(&request);
            }
        }
    }
    return phases;
}

const LatencyStatistics*
PhaseLatency(const Summary& run, const char* phase, const char* kind)
{
    const auto kinds = run.phases.find(phase);
    return kinds != run.phases.end() && kinds->second.contains(kind)
               ? &kinds->second.at(kind).latency
               : nullptr;
}

} // namespace etcdlab
