// SPDX-License-Identifier: GPL-2.0-only
// Elects the one copy of a component that works (client-go tools/leaderelection).
#pragma once

#include "model/kubernetes/cluster/informer.h"

#include <functional>
#include <string>

namespace etcdlab::kube
{

/// Where the lock is kept (tools/leaderelection/resourcelock).
enum class LockType
{
    LEASES,          //!< 1.20: GET and PUT of a lease
    ENDPOINTS_LEASES //!< 1.17 to 1.19: GET endpoints, GET lease, PUT endpoints, GET and PUT lease
};

struct ElectionConfig
{
    LockType lock = LockType::LEASES;
    std::string name;      //!< of the lock, in kube-system
    std::string identity;  //!< of this copy
    bool readsLock = true; //!< before each renewal; unset since 1.30 or so
    Duration leaseDuration = std::chrono::seconds(15);
    Duration renewDeadline = std::chrono::seconds(10);
    Duration retryPeriod = std::chrono::seconds(2);
    Duration headStart{0}; //!< the first renewal comes this much earlier
};

/**
 * Tries to get the lock at random intervals of 1 to 2.2 `retryPeriod`. The leader renews it a
 * `retryPeriod` after the last renewal ended: with a latency L to etcd every 2 s + 5 L in endpoints
 * and leases, every 2 s + 2 L in leases, and every 2 s + L if it does not read the lock. It exits
 * `renewDeadline` after the first try of a renewal, however long a request hangs.
 */
class LeaderElector
{
  public:
    struct Callbacks
    {
        std::function<void()> started;
        /// The process must exit: in an event of its own, not in this call.
        std::function<void()> lost;
    };

    LeaderElector(ApiClient& client, ElectionConfig config, Random random, Callbacks callbacks);

    void Start();

    bool Leads() const
    {
        return m_leads;
    }

    /// When the last renewal began.
    Duration RenewalStart() const
    {
        return m_deadline - m_config.renewDeadline;
    }

  private:
    Task<> Run();
    Task<> Acquire();
    Task<> Renew();
    ApiReply Ask(ApiCall call);
    ApiReply Read(const ResourceType& type, const ObjectKey& key);
    Task<bool> TryAcquireOrRenew();
    Task<bool> RenewUnread();
    Task<bool> Write(Object lock, bool exists);
    bool MayTake(const std::string& holder, Revision version, Duration asked);

    ApiClient& m_client;
    ElectionConfig m_config;
    Random m_random;
    Callbacks m_callbacks;
    bool m_leads = false;
    Duration m_deadline = Duration::max(); //!< of the renewal under way
    Revision m_observed = 0; //!< the version of the record last seen
    Duration m_observedTime{0};
    ObjectPtr m_held; //!< the lock as this copy last wrote it
    Tasks m_tasks;
};

} // namespace etcdlab::kube
