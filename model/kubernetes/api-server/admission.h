// SPDX-License-Identifier: GPL-2.0-only
// What admission asks of etcd before an object is created.
#pragma once

#include "model/kubernetes/api-server/resource-storage.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::kube
{

/**
 * The plugins LimitRanger and ResourceQuota. They know limits and quotas from watches. If a
 * namespace has none, they ask etcd and believe the answer for 30 s
 * (plugin/pkg/admission/limitranger/admission.go, resourcequota/resource_access.go). Limits apply
 * to pods and claims, quotas to all objects in namespaces except events. Other plugins send nothing
 * to etcd. Whether an object fits its quota is not modelled.
 */
class Admission
{
  public:
    Admission(ResourceStorage& limits, ResourceStorage& quotas);

    /// Check whether an object of this type may be created there.
    Task<Refusal> Admit(const ResourceType& type, std::string nameSpace);

  private:
    Later<Refusal> AskForQuotas(const std::string& nameSpace);
    Task<> ListQuotas(std::string nameSpace);

    ResourceStorage& m_limitRanges;
    ResourceStorage& m_resourceQuotas;
    std::map<std::string, Duration> m_noLimits; //!< until when a namespace is known to have none
    std::map<std::string, Duration> m_noQuotas;
    std::map<std::string, std::vector<Later<Refusal>::Callback>> m_waiting; //!< for quotas
    Tasks m_tasks;
};

} // namespace etcdlab::kube
