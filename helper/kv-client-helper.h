// SPDX-License-Identifier: GPL-2.0-only
// Puts clients on nodes.
#pragma once

#include "helper/install-helper.h"
#include "model/client/kv-client.h"
#include "model/transport/wan.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// Makes KvClients.
class KvClientHelper : public InstallHelper<KvClient>
{
  public:
    /// @param servers the members of a cluster, some of them, or its proxies
    explicit KvClientHelper(ns3::ApplicationContainer servers);

    /// Install a client on each node, before Simulator::Run. Its load begins when it has started and
    /// is connected. @throws InputError if a node has no TCP, or the servers are not of one cluster
    ns3::ApplicationContainer Install(const ns3::NodeContainer& nodes) const;

    /// For Install on a named node.
    KvClientHelper(Network& network, const ClientConfig& client, const WorkloadConfig& workload);

    /// Install a client whose load begins with KvClient::Begin.
    /// @param node the client's node
    /// @param endpoints where it sends its requests
    /// @throws std::invalid_argument for an unknown node, balancer or workload
    ns3::Ptr<KvClient> Install(const Wan& wan,
                               const std::string& node,
                               const std::vector<Endpoint>& endpoints);

  private:
    ns3::ApplicationContainer m_servers;
    Network* m_network = nullptr;
    ClientConfig m_client;
    WorkloadConfig m_workload;
    std::uint64_t m_installed = 0;
};

} // namespace etcdlab
