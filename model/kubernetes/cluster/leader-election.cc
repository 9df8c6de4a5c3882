// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/cluster/leader-election.h"

#include "model/kubernetes/control-plane-config.h"

#include <algorithm>

namespace etcdlab::kube
{

namespace
{

// Measured sizes in etcd.
constexpr std::uint32_t LEASE_BYTES = 450;
constexpr std::uint32_t ENDPOINTS_BYTES = 530;

/// Write the holder into a lock.
void
Sign(Object& lock, const std::string& holder)
{
    if (auto* lease = std::get_if<LeaseBody>(&lock.body))
    {
        lease->holder = holder;
        ++lease->renewals;
        return;
    }
    auto& endpoints = std::get<EndpointsBody>(lock.body);
    endpoints.leader = holder;
    ++endpoints.renewals;
}

std::string
HolderOf(const Object& lock)
{
    if (const auto* lease = std::get_if<LeaseBody>(&lock.body))
    {
        return lease->holder;
    }
    const auto* endpoints = std::get_if<EndpointsBody>(&lock.body);
    return endpoints == nullptr ? "" : endpoints->leader;
}

} // namespace

LeaderElector::LeaderElector(ApiClient& client,
                             ElectionConfig config,
                             Random random,
                             Callbacks callbacks)
    : m_client(client),
      m_config(std::move(config)),
      m_random(std::move(random)),
      m_callbacks(std::move(callbacks))
{
}

void
LeaderElector::Start()
{
    m_tasks.Start(Run());
}

Task<>
LeaderElector::Run()
{
    co_await Acquire();
    m_leads = true;
    m_callbacks.started();
    co_await Renew();
    m_leads = false;
    m_callbacks.lost();
}

Task<>
LeaderElector::Acquire()
{
    while (true)
    {
        const bool acquired = co_await TryAcquireOrRenew();
        if (acquired)
        {
            co_return;
        }
        const auto wait = m_config.retryPeriod.count() * (1 + ELECTION_JITTER * m_random());
        co_await Sleep(Duration(static_cast<Duration::rep>(wait)));
    }
}

Task<>
LeaderElector::Renew()
{
    while (true)
    {
        co_await Sleep(m_config.retryPeriod - std::exchange(m_config.headStart, Duration(0)));
        m_deadline = Now() + m_config.renewDeadline;
        while (true)
        {
            const auto next = Now() + m_config.retryPeriod;
            const bool kept = co_await TryAcquireOrRenew();
            if (kept)
            {
                break;
            }
            co_await Sleep(std::min(next, m_deadline) - Now());
            if (Now() >= m_deadline)
            {
                co_return;
            }
        }
    }
}

/// Make a request. It has no answer if none comes within its own limit and before the deadline.
ApiReply
LeaderElector::Ask(ApiCall call)
{
    // resourcelock/interface.go: NewFromKubeconfig
    const auto limit = std::min(m_config.renewDeadline / 2, m_deadline - Now());
    call.timeout = limit;
    return ApiReply([this, limit, call = std::move(call)](const ApiReply::Callback& done) {
        ApiResult none;
        none.status = 0;
        if (limit <= Duration(0))
        {
            done(none);
            return;
        }
        const auto late = ns3::Simulator::Schedule(ToTime(limit), [done, none] { done(none); });
        m_client.Send(call, [done, late](const ApiResult& result) {
            if (!late.IsExpired())
            {
                ns3::Simulator::Cancel(late);
                done(result);
            }
        });
    });
}

ApiReply
LeaderElector::Read(const ResourceType& type, const ObjectKey& key)
{
    return Ask({"GET", &type, key});
}

Task<bool>
LeaderElector::TryAcquireOrRenew()
{
    const auto start = Now();
    const bool renewed = co_await RenewUnread();
    if (renewed)
    {
        co_return true;
    }
    const auto& leases = m_client.Types().Get("leases");
    const auto& endpoints = m_client.Types().Get("endpoints");
    const bool both = m_config.lock == LockType::ENDPOINTS_LEASES;
    const ObjectKey key{"kube-system", m_config.name};
    const ApiResult primary = co_await Read(both ? endpoints : leases, key);
    if (!primary.Ok() && primary.status != 404)
    {
        co_return false;
    }
    if (both)
    {
        const ApiResult secondary = co_await Read(leases, key);
        if (!secondary.Ok() && secondary.status != 404)
        {
            co_return false;
        }
    }
    auto lock = primary.Ok() ? *primary.object
                : both       ? NewObject(endpoints, key, ENDPOINTS_BYTES, EndpointsBody{})
                             : NewObject(leases, key, LEASE_BYTES, LeaseBody{});
    if (primary.Ok() && !MayTake(HolderOf(lock), lock.resourceVersion, start))
    {
        co_return false;
    }
    const bool written = co_await Write(lock, primary.Ok());
    if (!written || !both)
    {
        co_return written;
    }
    // multilock.go: the secondary follows the primary
    const ApiResult secondary = co_await Read(leases, key);
    const auto lease =
        secondary.Ok() ? *secondary.object : NewObject(leases, key, LEASE_BYTES, LeaseBody{});
    const bool followed = co_await Write(lease, secondary.Ok());
    co_return followed;
}

/// Write the lock as it was last written. If another copy has it by now, that is a conflict.
Task<bool>
LeaderElector::RenewUnread()
{
    if (m_config.readsLock || !m_leads || !m_held)
    {
        co_return false;
    }
    const auto lock = *m_held;
    const bool written = co_await Write(lock, true);
    co_return written;
}

Task<bool>
LeaderElector::Write(Object lock, bool exists)
{
    Sign(lock, m_config.identity);
    auto answer = Ask({exists ? "PUT" : "POST", lock.type, lock.key, ReadFrom::ETCD, lock});
    const ApiResult written = co_await answer;
    m_held = written.object;
    co_return written.Ok();
}

/// Another copy's lock is free if it has not changed for a `leaseDuration`, by this copy's clock.
bool
LeaderElector::MayTake(const std::string& holder, Revision version, Duration asked)
{
    if (version != m_observed)
    {
        m_observed = version;
        m_observedTime = Now();
    }
    return holder.empty() || holder == m_config.identity ||
           m_observedTime + m_config.leaseDuration <= asked;
}

} // namespace etcdlab::kube
