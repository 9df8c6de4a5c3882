// SPDX-License-Identifier: GPL-2.0-only
// Every change of a cluster's nodes and pods, as soon as any API server has seen it.
#pragma once

#include "model/kubernetes/api/api-client.h"

#include <map>
#include <memory>

namespace etcdlab::kube
{

class Cacher;

/// For the records of a run, which must not depend on one API server. It costs no time.
class ChangeFeed
{
  public:
    /// Follow a watch cache for as long as it exists.
    void Follow(Cacher& cacher, const ResourceType& type);

    /// etcd has been restored from a snapshot, so lower revisions are news again.
    void ForgetRevisions();

    /// A client that can only list, and watch each type once. The feed must outlive it.
    std::unique_ptr<ApiClient> MakeClient(const ResourceTypes& types);

  private:
    class Client;

    struct Resource
    {
        std::map<ObjectKey, ObjectPtr> objects;
        Revision revision = 0;
        std::weak_ptr<WatchHandlers> watch;
    };

    static void Replace(Resource& resource, const std::vector<ObjectPtr>& objects);
    static void Apply(Resource& resource, const WatchEvent& event);

    std::map<std::string, Resource> m_resources;
};

} // namespace etcdlab::kube
