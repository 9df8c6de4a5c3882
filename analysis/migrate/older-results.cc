// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/migrate/older-results.h"

#include "analysis/results/outages/inferred-timelines.h"
#include "analysis/results/phases.h"
#include "model/base/contains.h"

#include <algorithm>
#include <map>

namespace etcdlab
{

namespace
{

/// Without faults, an operation that is alone in its kind has the latency of that kind.
void
AddHealthyPhase(Summary& run)
{
    std::map<std::string, std::vector<std::string>> operations;
    for (const auto& [operation, byMember] : run.latency)
    {
        RequestRecord request;
        request.operation = operation;
        if (IsWrite(request) || IsRead(request))
        {
            operations[IsWrite(request) ? PHASE_WRITES : PHASE_READS].push_back(operation);
        }
    }
    for (const auto& [kind, names] : operations)
    {
        if (names.size() == 1)
        {
            run.phases[HEALTHY_PHASE][kind] = {run.latency[names[0]][ALL_MEMBERS], run.failed};
            if (auto& known = run.facts.intervals; known && known->latency.contains(names[0]))
            {
                known->phases[HEALTHY_PHASE][kind] = known->latency.at(names[0]);
            }
        }
    }
}

/// What a run would have recorded of a fault that began at `start`.
LoggedFault
LoggedAsPlanned(const FaultConfig& planned,
                Duration start,
                const RunFacts& facts,
                const Scenario& scenario)
{
    const auto outcomes = facts.outcomes.value_or(Outcomes());
    auto target = planned.Target() + planned.Link();
    if (target.empty())
    {
        target = "the cluster";
    }
    else if (const auto leader = LeaderAt(outcomes.reigns, start);
             target == "leader" && !leader.empty())
    {
        target = leader;
    }
    const bool ended = planned.Lasts() && start + *planned.Lasts() < facts.simulatedTime;
    LoggedFault fault;
    fault.record = {planned.type.name,
                    target,
                    start,
                    ended ? std::optional(start + *planned.Lasts()) : std::nullopt};
    if (Contains(scenario.AllMembers(), target))
    {
        fault.members = {target};
    }
    for (const auto& change : outcomes.memberChanges)
    {
        if (change.change == planned.type.name && change.start == start)
        {
            fault.record = {change.change, change.member, start, change.end, change.result};
        }
    }
    return fault;
}

} // namespace

void
UpgradeSummary(Summary& run, const std::optional<Scenario>& scenario)
{
    if (run.phases.empty() && !IsDisturbed(run.facts))
    {
        AddHealthyPhase(run);
    }
    AddInferredTimelines(run.facts);
    if (!run.facts.conditions && scenario)
    {
        run.facts.conditions = ConditionsOf(*scenario);
    }
}

void
AddLoadBegin(RunFacts& facts, const std::vector<RequestRecord>& requests)
{
    const auto first = std::ranges::find(requests, false, &RequestRecord::warmup);
    if (!facts.loadBegin && first != requests.end())
    {
        facts.loadBegin = first->start;
    }
}

void
AddInferredTimelines(RunFacts& facts)
{
    if (facts.timelines || !facts.outcomes)
    {
        return;
    }
    std::map<std::string, std::vector<Window>> gaps; // A summary has only the longest of each.
    for (const auto& [name, server] : facts.outcomes->apiServers)
    {
        if (server.longestOutage)
        {
            gaps[name] = {server.longestOutage->time};
        }
    }
    facts.timelines = InferTimelines(facts, gaps);
}

void
AddPlannedFaults(RunFacts& facts,
                 const Scenario& scenario,
                 const std::vector<RequestRecord>& requests)
{
    if (!facts.faults.empty())
    {
        return;
    }
    const auto begin = requests.empty() ? Duration{0} : requests.front().start;
    const auto load = std::ranges::find(requests, false, &RequestRecord::warmup);
    for (const auto& planned : scenario.faults)
    {
        const auto start =
            planned.at +
            (planned.since == "warmup" || load == requests.end() ? begin : load->start);
        if (start < facts.simulatedTime)
        {
            facts.faults.push_back(LoggedAsPlanned(planned, start, facts, scenario));
        }
    }
    std::ranges::stable_sort(
        facts.faults, {}, [](const auto& fault) { return fault.record.start; });
}

bool
HasTrafficAndLeaderChanges(const RunFacts& facts)
{
    return facts.version != "0.1.0";
}

} // namespace etcdlab
