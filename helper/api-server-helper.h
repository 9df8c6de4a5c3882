// SPDX-License-Identifier: GPL-2.0-only
// Puts Kubernetes API servers on nodes.
#pragma once

#include "helper/install-helper.h"
#include "model/kubernetes/api-server/api-server-application.h"

namespace etcdlab
{

/// Makes API servers. Those of one etcd cluster form one Kubernetes cluster, and need the same
/// attributes. Its kubelets, controllers and releases start when all of them are ready.
class ApiServerHelper : public InstallHelper<ApiServerApplication>
{
  public:
    /// @param servers the members of a cluster, some of them, or its proxies
    explicit ApiServerHelper(ns3::ApplicationContainer servers);

    /// Install an API server on each node, before Simulator::Run.
    /// @throws InputError if a node has no TCP, or the servers are not of one cluster
    ns3::ApplicationContainer Install(const ns3::NodeContainer& nodes) const;

  private:
    ns3::ApplicationContainer m_servers;
};

} // namespace etcdlab
