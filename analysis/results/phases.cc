// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/phases.h"

#include "analysis/results/measured-requests.h"
#include "model/base/contains.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// @param faults when they were in effect, in the order of their starts
/// @return nullptr if the request belongs to neither phase
const char*
PhaseOf(const RequestRecord& request, const std::vector<Window>& faults, const RunFacts& facts)
{
    if (request.end < faults.front().start)
    {
        return HEALTHY_PHASE;
    }
    const bool isUnderFault = std::ranges::any_of(faults, [&request](const Window& fault) {
        return fault.start <= request.start && request.start < fault.end;
    });
    if (!isUnderFault || !facts.timelines)
    {
        return nullptr;
    }
    const auto own = facts.timelines->apiServers.find(request.client);
    return own == facts.timelines->apiServers.end() ||
                   IsTrueThroughout(own->second, {request.start, request.end})
               ? DEGRADED_PHASE
               : nullptr;
}

} // namespace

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

std::map<std::string, std::map<std::string, std::vector<Duration>>>
LatenciesByPhase(const RunResult& result)
{
    std::vector<Window> faults;
    for (const auto& fault : result.facts.faults)
    {
        if (!fault.record.target.empty())
        {
            // A single action, such as adding a member, ends the healthy phase, but is no state.
            const auto& record = fault.record;
            faults.push_back(TraitsOf(record.type).ending.empty()
                                 ? Window{record.start, record.start}
                                 : TimeInEffect(fault, result.facts));
        }
    }
    faults = JoinedWindows(std::move(faults));
    std::map<std::string, std::map<std::string, std::vector<Duration>>> latencies;
    for (const auto& request : result.requests)
    {
        const bool counts = !faults.empty() && !request.warmup && Succeeded(&request);
        if (const auto* phase = counts ? PhaseOf(request, faults, result.facts) : nullptr)
        {
            latencies[phase][IsWrite(request) ? PHASE_WRITES : PHASE_READS].push_back(
                request.end - request.start);
        }
    }
    return latencies;
}

const LatencyStatistics*
PhaseLatency(const Summary& run, const char* phase, const char* kind)
{
    const auto kinds = run.phases.find(phase);
    return kinds != run.phases.end() && kinds->second.contains(kind) ? &kinds->second.at(kind)
                                                                     : nullptr;
}

} // namespace etcdlab
