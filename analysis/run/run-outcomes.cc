// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-outcomes.h"

#include "analysis/check/history.h"
#include "model/etcd/kv-messages.h"

#include <boost/sort/pdqsort/pdqsort.hpp>

#include <algorithm>
#include <utility>
#include <variant>

namespace etcdlab
{

RunOutcomes::RunOutcomes(World& world)
    : m_world(world),
      m_leaders(world)
{
    world.OnRequestEnded(
        [this](auto, const auto& record, const auto& request, const KvReply* answer) {
            if (answer == nullptr)
            {
                return;
            }
            const auto revision = std::visit([](const auto& response) { return response.revision; },
                                             answer->response);
            if (!IsReadOnly(request))
            {
                m_reads.OnWrite(record.end, revision);
            }
            else if (IsSerializable(request) && !record.warmup && !record.isFurther)
            {
                m_reads.OnRead(record.member, record.start, revision);
            }
        });
}

Outcomes
RunOutcomes::Finish(const std::vector<RequestRecord>& requests) const
{
    const auto end = m_world.GetEnd();
    return MakeOutcomes(requests, m_leaders.Elections(), m_leaders.Reigns(end), m_reads, end);
}

void
NumberRequests(std::vector<RequestRecord>& requests)
{
    // Records are expensive to move, so their places are sorted first.
    std::vector<std::pair<Duration, std::size_t>> order;
    order.reserve(requests.size());
    for (const auto& record : requests)
    {
        order.emplace_back(record.start, order.size());
    }
    boost::sort::pdqsort(order.begin(), order.end());
    for (std::size_t first = 0; first < order.size(); ++first)
    {
        if (order[first].second != first) // A cycle of the permutation moves each record once.
        {
            auto displaced = std::move(requests[first]);
            auto place = first;
            while (order[place].second != first)
            {
                requests[place] = std::move(requests[order[place].second]);
                place = std::exchange(order[place].second, place);
            }
            requests[place] = std::move(displaced);
            order[place].second = place;
        }
        requests[first].number = first + 1;
    }
}

Outcomes
MakeOutcomes(const std::vector<RequestRecord>& requests,
             const std::vector<Election>& elections,
             const std::vector<Reign>& reigns,
             const StaleReads& reads,
             Duration end)
{
    Outcomes outcomes;
    for (const auto& request : requests)
    {
        if (request.outcome != "ok")
        {
            ++(check::OutcomeOfError(request.outcome) == check::Outcome::FAILED
                   ? outcomes.failed
                   : outcomes.ambiguous);
        }
    }
    outcomes.all.threshold = DEFAULT_DEADLINE; // AddOutages leaves a run without requests as it is.
    outcomes.writes.threshold = DEFAULT_DEADLINE;
    outcomes.silences = FindSilences(requests);
    const Window load{requests.empty() ? end : requests.front().start, end};
    outcomes.elections = elections;
    outcomes.reigns = reigns;
    outcomes.leaderless = LeaderlessTime(reigns, load);
    outcomes.leaderChanges = static_cast<std::uint64_t>(
        std::count_if(reigns.begin(), reigns.end(), [&load](const auto& reign) {
            return reign.time.start > load.start;
        }));
    outcomes.serializable = reads.Result();
    return outcomes;
}

std::vector<MemberChange>
MemberChangesOf(const FaultLog& faults)
{
    std::vector<MemberChange> changes;
    for (const auto& fault : faults)
    {
        if (FaultRegistry::Make(fault.type)->ChangesMembers())
        {
            changes.push_back({fault.type, fault.target, fault.start, fault.end, fault.result});
        }
    }
    return changes;
}

std::optional<std::string>
FirstLeader(const RunResult& result)
{
    const auto& requests = result.requests;
    const auto first = std::find_if(
        requests.begin(), requests.end(), [](const auto& request) { return !request.warmup; });
    if (first == requests.end())
    {
        return std::nullopt;
    }
    const auto leader = LeaderAt(result.facts.outcomes->reigns, first->start);
    return leader == result.facts.leader ? std::nullopt : std::optional(leader);
}

} // namespace etcdlab
