// SPDX-License-Identifier: GPL-2.0-only
// Puts TCP proxies on nodes.
#pragma once

#include "helper/install-helper.h"
#include "model/proxy/tcp-proxy.h"
#include "model/transport/wan.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// Makes TcpProxies.
class TcpProxyHelper : public InstallHelper<TcpProxy>
{
  public:
    /// @param members of one cluster. The attribute Targets chooses among them
    explicit TcpProxyHelper(ns3::ApplicationContainer members);

    /// Install a proxy on each node, before Simulator::Run.
    /// @throws InputError if a node has no TCP or has a proxy already, or the members are not of one cluster
    ns3::ApplicationContainer Install(const ns3::NodeContainer& nodes) const;

    /// For Install on a named node.
    /// @param members the members' endpoints. The setting `targets` chooses among them; empty: all
    /// @param tls whether the members speak it, which health checks then have to
    TcpProxyHelper(Network& network,
                   const ProxyConfig& config,
                   std::vector<Endpoint> members,
                   bool tls = false);

    /// @throws std::invalid_argument for an unknown node or target policy
    ns3::Ptr<TcpProxy> Install(const Wan& wan, const std::string& node);

    /// Where clients reach the proxy on a node.
    Endpoint GetEndpoint(const Wan& wan, const std::string& node) const;

  private:
    ns3::ApplicationContainer m_servers;
    Network* m_network = nullptr;
    ProxyConfig m_config;
    bool m_tls = false;
    std::vector<Endpoint> m_members;
    std::int64_t m_installed = 0;
};

/// Those of the members that a proxy's `targets` name, in that order; all if it names none.
std::vector<Endpoint> ProxyTargets(const ProxyConfig& config, const std::vector<Endpoint>& members);

/// Where clients reach a proxy. @param name of its node
Endpoint ProxyEndpoint(const ProxyConfig& config,
                       const std::string& name,
                       const ns3::Ptr<ns3::Node>& node);

} // namespace etcdlab
