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
      m_nodes(world.GetScenario().AllApiServers())
{
    world.OnBegin([this] {
        for (std::size_t i = 0; i < m_world.GetClients().size(); ++i)
        {
            m_world.GetClients()[i]->SetRouter([this, i]() -> KvClient& { return SenderFor(i); });
        }
    });
}

KvClient&
LoadRouter::SenderFor(std::size_t client)
{
    const auto& pool = m_world.GetPool();
    auto& own = *m_world.GetClients()[client];
    if (pool.Has(m_nodes[client]) && m_timelines.OutageSoFar(m_nodes[client]) < MARKED_DOWN_AFTER)
    {
        return own;
    }
    for (std::size_t tried = 0; tried < m_nodes.size(); ++tried)
    {
        const auto& other = m_nodes[m_turn++ % m_nodes.size()];
        if (pool.Has(other) && m_timelines.ShareAt(other, Now()) > 0)
        {
            // Health checks would go on using its connections, so that keepalive finds the dead ones.
            std::ranges::for_each(own.GetChannels(), &GrpcChannel::PingWithoutCalls);
            return *m_world.ClientOn(other);
        }
    }
    return own;
}

} // namespace etcdlab
