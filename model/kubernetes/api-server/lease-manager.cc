// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/lease-manager.h"

#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

/// Whole seconds (lease_manager.go:getReuseDurationSecondsLocked).
Duration
ReuseFor(Duration ttl)
{
    return std::min<Duration>(60s, std::chrono::floor<std::chrono::seconds>(ttl / 20));
}

} // namespace

LeaseManager::LeaseManager(EtcdClient& client, Duration ttl, std::uint64_t most)
    : m_client(client),
      m_ttl(ttl),
      m_most(most)
{
}

Later<EtcdLease>
LeaseManager::Get()
{
    return Later<EtcdLease>([this](Later<EtcdLease>::Callback done) {
        if (m_waiting.empty() && m_lease.id != 0 && Now() < m_until &&
            (m_most == 0 || m_given < m_most))
        {
            ++m_given;
            done(m_lease);
            return;
        }
        m_waiting.push_back(std::move(done));
        if (m_waiting.size() == 1)
        {
            m_tasks.Start(Grant());
        }
    });
}

Task<>
LeaseManager::Grant()
{
    const auto reuse = ReuseFor(m_ttl);
    const auto until = Now() + reuse;
    const Request grant =
        LeaseGrantRequest{std::chrono::ceil<std::chrono::seconds>(m_ttl + reuse).count(), 0};
    const Context context{ORIGIN_LEASE};
    const EtcdClient::Result result = co_await m_client.Ask(grant, "LeaseGrant", context);
    m_lease = {};
    if (result.Ok())
    {
        m_lease.id = std::get<LeaseGrantResponse>(*result.response).id;
        m_until = until;
    }
    else
    {
        m_lease.error = ErrorOf(result);
    }
    m_given = m_waiting.size();
    for (const auto& each : std::exchange(m_waiting, {}))
    {
        each(m_lease);
    }
}

} // namespace etcdlab::kube
