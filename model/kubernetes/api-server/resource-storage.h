// SPDX-License-Identifier: GPL-2.0-only
// The storage of one version of one resource: etcd client, store and watch cache.
#pragma once

#include "model/kubernetes/api-server/cacher.h"
#include "model/kubernetes/api-server/store.h"

#include <memory>

namespace etcdlab::kube
{

/**
 * A registry's Store (registry/generic/registry/store.go) with its own gRPC channel, and so its own
 * connections. It counts its keys every 60 to 132 s, for a metric. Newer versions also compare the
 * watch cache with etcd.
 */
class ResourceStorage
{
  public:
    /// @param primary whether requests go to this version; the others only follow
    ResourceStorage(const EtcdAccess& access,
                    ObjectTable& objects,
                    const ResourceType& type,
                    bool primary);

    /// Connect, and list and watch if the type has a watch cache.
    void Start();

    EtcdClient& Client()
    {
        return m_client;
    }

    Store& GetStore()
    {
        return m_store;
    }

    /// nullptr if the type has no watch cache
    Cacher* GetCacher()
    {
        return m_cacher.get();
    }

    /// All objects that there are now. They come from etcd, or, if the version does so, from the
    /// watch cache, which asks etcd's revision and catches up with it.
    Task<ListResult> List(std::string nameSpace, Context context);

    const ResourceType& Type() const
    {
        return m_type;
    }

    const KubernetesVersion& Version() const
    {
        return *m_access.version;
    }

    /// Connected, and the watch runs.
    bool IsReady() const;

  private:
    bool CacheAnswers() const;
    Task<> CountKeys();
    Task<> CountInCache();
    Task<> CleanSizes();
    Task<> CompareCache();

    const EtcdAccess& m_access;
    const ResourceType& m_type;
    EtcdClient m_client;
    Store m_store;
    std::unique_ptr<Cacher> m_cacher;
    Duration m_counted{0}; //!< when CountInCache last did so
    Tasks m_tasks;
};

/// The resource's path below /registry/, as request logs name it.
std::string_view ResourcePath(const ResourceType& type);

} // namespace etcdlab::kube
