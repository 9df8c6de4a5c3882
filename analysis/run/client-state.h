// SPDX-License-Identifier: GPL-2.0-only
// How many connections of each API server, and of each group of kubelets, lead to the leader now.
#pragma once

#include "analysis/run/cluster-state.h"
#include "model/base/lifetime.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <unordered_map>

namespace etcdlab
{

/// It follows each connection through proxies and load balancers. The arguments must outlive it.
class ClientState
{
  public:
    using ByName = std::map<std::string, Reach>;

    /// @param changed is called when an API server's balancer or one of its connections has changed
    ClientState(const World& world,
                const ClusterState& cluster,
                ConnectionState& connections,
                std::function<void()> changed);

    /// The writes of the start-up say nothing about which channels the load uses.
    void BeginLoad();

    /// Look at the API servers again, after ClusterState::Update.
    /// @param allChanged whether a member or a path has changed, which may affect every channel
    void Update(bool allChanged);

    /// As of the last Update.
    const ByName& ApiServers() const
    {
        return m_apiServers;
    }

    /// By site, with the API servers as of the last Update. A site is missing if none of its kubelets runs.
    ByName Kubelets();

  private:
    Reach Along(const ns3::Node& from, GrpcChannel::Choice choice);
    Reach OfChannel(const ns3::Node& from, GrpcChannel& channel);
    Reach OverChannels(const ns3::Node& from, const std::vector<GrpcChannel*>& channels);
    Reach OverWrites(const ns3::Node& from, const std::vector<GrpcChannel*>& channels);
    Reach OfApiServer(const kube::ApiServer& server);
    Reach OfKubelet(const kube::ComponentClient& client);
    Reach AfterCluster(Reach own) const;

    const World& m_world;
    const ClusterState& m_cluster;
    ConnectionState& m_connections;
    std::function<void()> m_changed;
    std::vector<std::string> m_names;                      //!< Of the API servers.
    std::map<std::uint64_t, GrpcChannel::Choice> m_relays; //!< Of all proxies.
    ByName m_apiServers;
    /// The channels that have not changed since their last look. A Kubernetes API server has about 70,
    /// which reconnect one by one.
    std::unordered_map<const GrpcChannel*, Reach> m_known;
    /// Kubernetes API servers whose channels all work, and have not changed.
    std::set<const ns3::Node*> m_steady;
    /// By the node of an API server, and then by channel.
    std::map<const ns3::Node*, std::unordered_map<const GrpcChannel*, std::uint64_t>>
        m_writesAtStart;
    Lifetime m_life;
};

} // namespace etcdlab
