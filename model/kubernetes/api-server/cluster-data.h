// SPDX-License-Identifier: GPL-2.0-only
// What the API servers of one cluster share, apart from etcd.
#pragma once

#include "model/etcd/kv-messages.h"
#include "model/kubernetes/api-server/change-feed.h"
#include "model/kubernetes/api/cluster-history.h"
#include "model/kubernetes/api/object.h"
#include "model/kubernetes/api/request-log.h"
#include "model/kubernetes/api/service-ip-range.h"
#include "model/kubernetes/kubernetes-config.h"

#include <cstdint>
#include <functional>

namespace etcdlab::kube
{

class ComponentClient;

/// The served types, the objects behind the values in etcd, and the service addresses in use.
struct ClusterData
{
    explicit ClusterData(const ApiServerConfig& config)
        : serviceIps(config.serviceRangeBits)
    {
    }

    /// Add the type that a definition defines, if it is new.
    void AddCustomType(const DefinitionBody& definition)
    {
        ResourceType type;
        type.resource = definition.resource;
        type.group = definition.group;
        type.kind = definition.kind;
        type.prefix = "/registry/" + definition.group + "/" + definition.resource + "/";
        type.custom = true;
        type.storages = type.stableStorages = static_cast<int>(definition.versions.size());
        types.Add(std::move(type));
    }

    ResourceTypes types;
    ObjectTable objects;
    ServiceIpRange serviceIps;
    std::uint64_t nextUid = 1;
    ChangeFeed feed;
    std::map<std::string, QueuedRequests> priorityLevels;
    std::vector<const ComponentClient*> kubelets; //!< The clients of those that run.
    /// Called when an API server has started or ended.
    std::function<void()> onProcessChange = [] {};
    /// Called when a write to etcd has ended, with the number of its API server. It may be unset.
    std::function<void(std::uint64_t, const EtcdRequest&, const Request&, const KvReply*)> onWrite;
};

} // namespace etcdlab::kube
