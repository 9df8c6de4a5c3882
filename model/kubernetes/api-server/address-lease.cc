// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/address-lease.h"

#include "model/kubernetes/api-server/cluster-data.h"

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration LEASE_TTL = 15s; // pkg/master/master.go: DefaultEndpointReconcilerTTL
constexpr std::uint32_t MASTER_LEASE_BYTES = 60; // as measured

ResourceType
LeasesType(const std::string& resource)
{
    ResourceType type;
    type.resource = resource;
    type.kind = "Endpoints";
    type.prefix = "/registry/" + resource + "/";
    type.namespaced = false;
    type.watchCached = false;
    return type;
}

} // namespace

AddressLease::AddressLease(const EtcdAccess& access,
                           ClusterData& data,
                           const std::string& resource,
                           std::uint64_t number)
    : m_type(LeasesType(resource)),
      m_key{"", "10.0.0." + std::to_string(number + 1)},
      m_client(access, resource),
      m_store(m_client, data.objects, m_type),
      m_leases(m_client, LEASE_TTL)
{
}

Task<>
AddressLease::Renew(Context context)
{
    const StoreResult read = co_await m_store.Get(m_key, context);
    const EtcdLease lease = co_await m_leases.Get();
    if (lease.error)
    {
        co_return;
    }
    if (!read.Ok())
    {
        const auto address = NewObject(m_type, m_key, MASTER_LEASE_BYTES);
        co_await m_store.Create(address, lease.id, context);
        co_return;
    }
    const Store::Update renew = [this](const Object& old) {
        auto renewed = old;
        renewed.body = OpaqueBody{++m_renewals};
        return renewed;
    };
    co_await m_store.GuaranteedUpdate(m_key, read.object, lease.id, context, renew);
}

} // namespace etcdlab::kube
