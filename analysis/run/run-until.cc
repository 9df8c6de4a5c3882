// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/run-until.h"

#include "analysis/results/length/ending-early.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

/// Requests that met no loss tell nothing of losses. So there must be enough to meet some: of 3 / p
/// packets, one is lost in 95 of 100 runs.
UntilConfig
WithRoomForLosses(const Scenario& scenario)
{
    auto until = *scenario.until;
    for (const auto& [ends, link] : scenario.AllLinks())
    {
        if (link.loss.value > 0)
        {
            const auto enough = std::min(1e9, std::ceil(3 * link.lossBurst / link.loss.value));
            until.atLeast = std::max(until.atLeast, static_cast<std::uint64_t>(enough));
        }
    }
    return until;
}

} // namespace

RunUntil::RunUntil(World& world, Needed needed)
    : m_world(world),
      m_needed(std::move(needed)),
      m_round(RequestsInRound(world.GetScenario())),
      m_none(WithRoomForLosses(world.GetScenario()),
             m_round,
             world.GetScenario().LeavesLatencyToChance())
{
    const auto& scenario = world.GetScenario();
    m_facts = {
        .metric = scenario.until->metric, .within = scenario.until->within.value, .requests = 0};
    std::map<std::string, KnownLatency> awaited; // also rare ones
    for (const auto& operation : MixedOperations(scenario.workload))
    {
        awaited.emplace(operation, m_none);
    }
    m_latencies.assign(scenario.ClientNodes().size(), awaited);
    world.OnRequestEnded([this](auto client, const auto& record, const auto&, const auto*) {
        Take(client, record);
    });
}

void
RunUntil::Take(std::size_t client, const RequestRecord& record)
{
    if (record.isFurther)
    {
        return;
    }
    m_facts.requests = std::max(m_facts.requests, m_world.GetClients()[client]->GetMeasuredSoFar());
    m_failed = m_failed || record.outcome != "ok";
    if (record.warmup || m_failed || m_facts.met)
    {
        return;
    }
    auto& latency = m_latencies[client].try_emplace(record.operation, m_none).first->second;
    latency.Add(Milliseconds(record.end - record.start));
    if (m_facts.requests >= m_notBefore && AllIsKnown())
    {
        End();
    }
}

bool
RunUntil::AllIsKnown() const
{
    return std::all_of(m_latencies.begin(), m_latencies.end(), [](const auto& operations) {
        return !operations.empty() &&
               std::all_of(operations.begin(), operations.end(), [](const auto& each) {
                   return each.second.IsKnown();
               });
    });
}

void
RunUntil::End()
{
    std::uint64_t most = 0;
    for (const auto& client : m_world.GetClients())
    {
        most = std::max(most, client->GetMeasuredSoFar());
    }
    m_notBefore = m_needed(most);
    if (m_notBefore > most)
    {
        return;
    }
    m_facts.met = true;
    const auto rounds = (most + m_round - 1) / m_round * m_round;
    for (const auto& client : m_world.GetClients())
    {
        client->EndAfter(rounds);
    }
}

} // namespace etcdlab
