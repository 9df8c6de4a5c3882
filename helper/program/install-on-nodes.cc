// SPDX-License-Identifier: GPL-2.0-only
// The helpers' functions for a NodeContainer. They are apart from the others because the program
// that quickstart builds first links only those.
#include "helper/api-server-helper.h"
#include "helper/kv-client-helper.h"
#include "helper/program/installation.h"
#include "helper/random-streams.h"
#include "helper/tcp-proxy-helper.h"
#include "model/base/contains.h"
#include "model/base/nearest.h"

namespace etcdlab
{

namespace
{

/// @param create makes an application for the servers' cluster
template <class Create>
ns3::ApplicationContainer
InstallFor(const ns3::ApplicationContainer& servers, const ns3::NodeContainer& nodes, Create create)
{
    auto& installation = Installation::Get();
    const auto world = installation.WorldOf(servers);
    ns3::ApplicationContainer installed;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const auto name = installation.NameOf(*node);
        const auto application = create(installation);
        world->Add(application, *node, name, servers);
        installed.Add(application);
    }
    return installed;
}

} // namespace

ns3::ApplicationContainer
EtcdClusterHelper::Install(const ns3::NodeContainer& nodes) const
{
    auto& installation = Installation::Get();
    const auto names = installation.NameMembers(nodes);
    const auto leader = m_leaderNode ? installation.NameOf(m_leaderNode) : m_leader;
    if (!leader.empty() && !Contains(names, leader))
    {
        throw InputError("EtcdClusterHelper::SetLeader", UnknownName(leader, names, "member"));
    }
    auto& world = installation.AddWorld(m_network, m_accounting);
    auto& own = world.GetHelper();
    static_cast<InstallHelper&>(own) = *this;
    own.m_configs = m_configs;
    own.m_leader = leader;
    own.m_namesLeader = m_namesLeader;
    ns3::ApplicationContainer installed;
    for (const auto& member : world.InstallMembers(names))
    {
        member->AssignStreams(installation.TakeStreams(MEMBER_STREAMS, STREAM_STRIDE));
        installed.Add(member);
    }
    return installed;
}

KvClientHelper::KvClientHelper(ns3::ApplicationContainer servers)
    : m_servers(std::move(servers))
{
}

ns3::ApplicationContainer
KvClientHelper::Install(const ns3::NodeContainer& nodes) const
{
    return InstallFor(m_servers, nodes, [this](Installation& installation) {
        auto client = Create();
        client->AssignStreams(installation.TakeStreams(CLIENT_STREAMS, STREAM_STRIDE));
        return client;
    });
}

TcpProxyHelper::TcpProxyHelper(ns3::ApplicationContainer members)
    : m_servers(std::move(members))
{
}

ns3::ApplicationContainer
TcpProxyHelper::Install(const ns3::NodeContainer& nodes) const
{
    return InstallFor(m_servers, nodes, [this](Installation& installation) {
        auto proxy = Create();
        proxy->AssignStreams(installation.TakeStreams(PROXY_STREAMS, STREAM_STRIDE));
        return proxy;
    });
}

ApiServerHelper::ApiServerHelper(ns3::ApplicationContainer servers)
    : m_servers(std::move(servers))
{
}

ns3::ApplicationContainer
ApiServerHelper::Install(const ns3::NodeContainer& nodes) const
{
    return InstallFor(m_servers, nodes, [this](Installation& installation) {
        auto server = Create();
        server->AssignStreams(installation.TakeStreams(KUBERNETES_STREAMS, KUBERNETES_STRIDE));
        return server;
    });
}

} // namespace etcdlab
