// SPDX-License-Identifier: GPL-2.0-only
// An API server's address in etcd, for the other API servers.
#pragma once

#include "model/kubernetes/api-server/lease-manager.h"

#include <string>

namespace etcdlab::kube
{

struct ClusterData;

/**
 * Expires 15 s after it was last renewed (reconcilers/lease.go, peer_endpoint_lease.go). Each
 * renewal reads the key, asks for a new etcd lease, and writes.
 */
class AddressLease
{
  public:
    /// @param resource below /registry/
    /// @param number of the API server
    AddressLease(const EtcdAccess& access,
                 ClusterData& data,
                 const std::string& resource,
                 std::uint64_t number);

    Task<> Renew(Context context);

    EtcdClient& Client()
    {
        return m_client;
    }

    Store& GetStore()
    {
        return m_store;
    }

  private:
    ResourceType m_type;
    ObjectKey m_key;
    EtcdClient m_client;
    Store m_store;
    LeaseManager m_leases;
    std::uint64_t m_renewals = 0;
};

} // namespace etcdlab::kube
