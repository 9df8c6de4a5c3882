// SPDX-License-Identifier: GPL-2.0-only
// etcd leases for objects that expire.
#pragma once

#include "model/etcd/store/lessor.h"
#include "model/kubernetes/api-server/store.h"

#include <functional>
#include <optional>
#include <vector>

namespace etcdlab::kube
{

struct EtcdLease
{
    LeaseId id = 0; //!< 0: none
    Refusal error{};
};

/**
 * storage/etcd3/lease_manager.go: one lease serves all writes within a minute, or within 5 % of the
 * time to live if that is shorter. It lives longer by as much. Callers share a grant under way.
 */
class LeaseManager
{
  public:
    /// @param ttl how long objects must be kept  @param most objects under one lease; 0: any number
    LeaseManager(EtcdClient& client, Duration ttl, std::uint64_t most = 0);

    Later<EtcdLease> Get();

  private:
    Task<> Grant();

    EtcdClient& m_client;
    Duration m_ttl;
    std::uint64_t m_most;
    std::uint64_t m_given = 0; //!< callers that have got m_lease
    EtcdLease m_lease;
    Duration m_until{0}; //!< when to grant a new one
    std::vector<Later<EtcdLease>::Callback> m_waiting;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
