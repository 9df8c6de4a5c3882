// SPDX-License-Identifier: GPL-2.0-only
#include "helper/tcp-proxy-helper.h"

#include "helper/random-streams.h"

#include <algorithm>

namespace etcdlab
{

TcpProxyHelper::TcpProxyHelper(Network& network,
                               const ProxyConfig& config,
                               std::vector<Endpoint> members,
                               bool tls)
    : m_network(&network),
      m_config(config),
      m_tls(tls),
      m_members(std::move(members))
{
}

ns3::Ptr<TcpProxy>
TcpProxyHelper::Install(const Wan& wan, const std::string& node)
{
    if (m_network == nullptr)
    {
        throw std::logic_error("a helper without a Network installs only on a NodeContainer");
    }
    auto proxy = Create(m_config);
    wan.GetNode(node)->AddApplication(proxy);
    proxy->SetUp({m_network, ProxyTargets(proxy->GetConfig(), m_members), m_tls});
    proxy->AssignStreams(PROXY_STREAMS + m_installed++ * STREAM_STRIDE);
    return proxy;
}

Endpoint
TcpProxyHelper::GetEndpoint(const Wan& wan, const std::string& node) const
{
    return ProxyEndpoint(Create(m_config)->GetConfig(), node, wan.GetNode(node));
}

std::vector<Endpoint>
ProxyTargets(const ProxyConfig& config, const std::vector<Endpoint>& members)
{
    std::vector<Endpoint> targets;
    for (const auto& target : config.targets)
    {
        const auto found = std::ranges::find(members, target, &Endpoint::name);
        if (found != members.end())
        {
            targets.push_back(*found);
        }
    }
    return config.targets.empty() ? members : targets;
}

Endpoint
ProxyEndpoint(const ProxyConfig& config, const std::string& name, const ns3::Ptr<ns3::Node>& node)
{
    return {.name = "proxy@" + name,
            .node = node,
            .port = static_cast<std::uint16_t>(config.listenPort),
            .relays = true};
}

} // namespace etcdlab
