// SPDX-License-Identifier: GPL-2.0-only
// The API's verbs on one resource, as operations on its storage.
#pragma once

#include "model/kubernetes/api-server/admission.h"
#include "model/kubernetes/api-server/cluster-data.h"
#include "model/kubernetes/api-server/lease-manager.h"
#include "model/kubernetes/api-server/range-allocator.h"

#include <functional>
#include <string>

namespace etcdlab::kube
{

/// What the verbs need besides their resource's storage. All of it must outlive them.
struct RegistryParts
{
    ClusterData& data;
    Admission& admission;
    LeaseManager& eventLeases;
    RangeAllocator& serviceIps;
    ResourceStorage& pods;
    ResourceStorage* addresses; //!< of service addresses, if they are objects
    std::function<double()> random;
};

/**
 * registry/generic/registry/store.go of Kubernetes 1.20, with what single resources add: addresses
 * of services, graceful deletion of pods, leases of events. Updates begin with the cached version.
 *
 * Not modelled: that a namespace must exist, and the numbers in quotas.
 */
class RegistryStore
{
  public:
    RegistryStore(ResourceStorage& storage, RegistryParts parts);

    /// Do what a component asks for.
    Task<ApiResult> Handle(const ApiCall& call, const Context& context);

    Task<ApiResult> Get(ObjectKey key, ReadFrom from, Context context);
    Task<ApiResult> Create(Object object, Context context);
    Task<ApiResult> Patch(const ObjectKey& key,
                          ApiClient::Mutation mutation,
                          const Context& context);

    ResourceStorage& Storage()
    {
        return m_storage;
    }

  private:
    Task<ApiResult> IssueToken(ApiCall call, Context context);
    Task<ApiResult> List(ObjectKey key, std::string node, ReadFrom from, Context context);
    Task<ApiResult> Insert(Object object, Context context);
    Task<ApiResult> InsertService(Object service, Context context);
    Task<ApiResult> Update(Object object, const Context& context);
    Task<ApiResult> Change(ObjectKey key, Context context, Store::Update update);
    Store::Update Checked(Store::Update update) const;
    Task<ApiResult> Delete(ObjectKey key, ApiClient::DeleteOptions options, Context context);
    Task<> Release(Object service, Context context);
    Object AddressOf(std::uint32_t number) const;
    const WatchCache* CacheFor(ReadFrom from) const;
    ObjectPtr Cached(const ObjectKey& key) const;
    ObjectPtr CachedForDeletion(const ObjectKey& key) const;

    ResourceStorage& m_storage;
    const ResourceType& m_type;
    RegistryParts m_parts;
};

/// What the API answers. @param status on success
ApiResult ResultOf(const StoreResult& result, int status = 200);
ApiResult ResultOf(const ApiError& error);

} // namespace etcdlab::kube
