// SPDX-License-Identifier: GPL-2.0-only
// Puts TCP proxies on nodes.
#pragma once

#include "model/proxy/tcp-proxy.h"
#include "model/transport/wan.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// Makes TcpProxies, all with the same settings.
class TcpProxyHelper
{
  public:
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
    Network& m_network;
    ProxyConfig m_config;
    bool m_tls;
    std::vector<Endpoint> m_targets;
    std::int64_t m_installed = 0;
};

} // namespace etcdlab
