// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/load-router.h"

#include "model/client/kv-client.h"
#include "model/simulator/clock.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Three health checks of 2 s, as in the HAProxy configuration of kubeadm's docs/ha-considerations.md.
constexpr Duration MARKED_DOWN_AFTER = std::chrono::seconds(6);

} // namespace

bool
LoadRouter::AppliesTo(const Scenario& scenario)
{
    return scenario.HasScheduledEvents() && scenario.HasOpenLoop() && !scenario.workload.tied;
}

LoadRouter::LoadRouter(World& world, const TimelineObserver& timelines)
    : m_world(world),
      m_timelines(timelines),
      m_nodes(world.GetScenario().ClientNodes())
{
    world.OnBegin([this] {
        for (std::size_t i = 0; i < m_nodes.size(); ++i)
        {
            m_world.GetClients()[i]->SetRouter([this, i]() -> KvClient& { return SenderFor(i); });
        }
    });
}

KvClient&
LoadRouter::SenderFor(std::size_t client)
{
    const auto& clients = m_world.GetClients();
    auto& own = *clients[client];
    if (m_timelines.OutageSoFar(m_nodes[client]) < MARKED_DOWN_AFTER)
    {
        return own;
    }
    for (std::size_t tried = 0; tried < clients.size(); ++tried)
    {
        const auto other = m_turn++ % clients.size();
        if (m_timelines.ShareAt(m_nodes[other], Now()) > 0)
        {
            // Health checks would go on using its connections, so that keepalive finds the dead ones.
            std::ranges::for_each(own.GetChannels(), &GrpcChannel::PingWithoutCalls);
            return *clients[other];
        }
    }
    return own;
}

} // namespace etcdlab
