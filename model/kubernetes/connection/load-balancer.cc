// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/connection/load-balancer.h"

#include <algorithm>

namespace etcdlab::kube
{

namespace
{

bool
CanHoldAddress(const LoadBalancer::Backend& backend)
{
    return backend.isConfigured && backend.server->PassesReadyz();
}

} // namespace

LoadBalancer::LoadBalancer(LoadBalancerConfig config,
                           std::vector<Backend> backends,
                           const std::function<double()>& random)
    : m_config(std::move(config)),
      m_backends(std::move(backends))
{
    std::ranges::transform(m_backends, std::back_inserter(m_up), &Backend::isConfigured);
    if (m_config.IsVirtualIp())
    {
        m_tasks.Start(HoldAddress());
        return;
    }
    for (std::size_t backend = 0; backend < m_backends.size(); ++backend)
    {
        const auto first = std::chrono::round<Duration>(m_config.checkInterval * random());
        m_tasks.Start(CheckHealth(backend, first));
    }
}

ApiBackend*
LoadBalancer::Pick(ApiBackend* preferred, const ApiBackend* failed)
{
    if (m_config.IsVirtualIp())
    {
        return m_backends[m_next].server;
    }
    if (preferred != nullptr && IsUp(preferred))
    {
        return preferred;
    }
    for (std::size_t tries = 0; tries < m_backends.size(); ++tries)
    {
        const auto backend = std::exchange(m_next, (m_next + 1) % m_backends.size());
        if (m_up[backend] && m_backends[backend].server != failed)
        {
            return m_backends[backend].server;
        }
    }
    return nullptr;
}

std::size_t
LoadBalancer::IndexOf(const ApiBackend* server) const
{
    return static_cast<std::size_t>(std::ranges::find(m_backends, server, &Backend::server) -
                                    m_backends.begin());
}

bool
LoadBalancer::IsUp(const ApiBackend* server) const
{
    return m_up.at(IndexOf(server));
}

void
LoadBalancer::SetConfigured(const ApiBackend* server, bool isConfigured)
{
    const auto backend = IndexOf(server);
    m_backends[backend].isConfigured = isConfigured;
    m_up[backend] = isConfigured;
    if (isConfigured)
    {
        return;
    }
    const auto next = std::ranges::find_if(m_backends, CanHoldAddress);
    if (m_config.IsVirtualIp() && m_next == backend && next != m_backends.end())
    {
        MoveAddress(IndexOf(next->server));
    }
    DropConnections(server);
}

std::uint64_t
LoadBalancer::Track(const ApiBackend* server, std::function<void()> drop)
{
    m_connections[++m_tracked] = {server, std::move(drop)};
    return m_tracked;
}

void
LoadBalancer::Forget(std::uint64_t connection)
{
    m_connections.erase(connection);
}

Task<>
LoadBalancer::CheckHealth(std::size_t backend, Duration first)
{
    const auto* server = m_backends[backend].server;
    std::uint64_t contrary = 0; // Consecutive checks that contradict the state.
    std::size_t outage = 0;
    co_await Sleep(first);
    while (true)
    {
        const bool passes = server->PassesReadyz();
        if (!server->HasPower())
        {
            co_await Sleep(std::min(m_config.checkInterval, LoadBalancerConfig::CONNECT_TIMEOUT));
        }
        else if (!passes && m_config.checksEtcd && server->AcceptsConnections() &&
                 (contrary > 0 || !m_up[backend]))
        {
            // The check waits for etcd. The first failure has already taken this long to show.
            co_await Sleep(m_backends[backend].etcdCheckTimeout);
        }
        const bool contradicts = m_backends[backend].isConfigured && passes != m_up[backend];
        contrary = contradicts ? contrary + 1 : 0;
        if (contrary == (passes ? m_config.rise : m_config.fall))
        {
            contrary = 0;
            m_up[backend] = passes;
            if (passes)
            {
                m_markedDown[outage].end = Now();
            }
            else
            {
                outage = m_markedDown.size();
                m_markedDown.push_back({m_backends[backend].node, "", Now()});
                if (m_config.closeConnections)
                {
                    DropConnections(server);
                }
            }
        }
        co_await Sleep(m_config.checkInterval);
    }
}

/// The first node has the highest priority.
Task<>
LoadBalancer::HoldAddress()
{
    constexpr Duration POLL = std::chrono::milliseconds(100);

    auto healthy = Now();
    auto firstFailed = Now();
    while (true)
    {
        co_await Sleep(POLL);
        const auto holder = m_next;
        healthy = CanHoldAddress(m_backends[holder]) ? Now() : healthy;
        const auto next = std::ranges::find_if(m_backends, CanHoldAddress);
        firstFailed = next == m_backends.begin() ? firstFailed : Now();
        const bool returns = holder != 0 && m_config.preempt.value_or(true) &&
                             Now() - firstFailed >= m_config.takeover;
        if ((returns || Now() - healthy >= m_config.takeover) && next != m_backends.end())
        {
            healthy = Now();
            MoveAddress(IndexOf(next->server));
        }
    }
}

void
LoadBalancer::MoveAddress(std::size_t backend)
{
    const auto& holder = m_backends[std::exchange(m_next, backend)];
    m_markedDown.push_back({holder.node, "", Now(), Now()});
    DropConnections(holder.server);
}

void
LoadBalancer::DropConnections(const ApiBackend* server)
{
    std::vector<std::function<void()>> drops;
    for (const auto& [number, connection] : m_connections)
    {
        if (connection.first == server)
        {
            drops.push_back(connection.second);
        }
    }
    for (const auto& drop : drops)
    {
        drop();
    }
}

} // namespace etcdlab::kube
