// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/client-state.h"

#include "analysis/results/numbers/statistics.h"
#include "model/kubernetes/api-server/component-client.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

/// What is left of a member's or an API server's reach behind a connection to it.
Reach
Behind(Flow flow, const Reach& target)
{
    if (flow == Flow::WORKS)
    {
        return target;
    }
    const bool isDead = target.share == 0 && target.reason == OutageReason::DEAD_ENDPOINT;
    return {.share = 0,
            .reason = isDead || flow == Flow::CLOSED ? OutageReason::DEAD_ENDPOINT
                                                     : OutageReason::CUT_OFF,
            .mayRecover = flow != Flow::NO_PATH && (target.share > 0 || target.mayRecover),
            .isStalled = flow == Flow::STALLED};
}

} // namespace

ClientState::ClientState(const World& world,
                         const ClusterState& cluster,
                         ConnectionState& connections,
                         std::function<void()> changed)
    : m_world(world),
      m_cluster(cluster),
      m_connections(connections),
      m_changed(std::move(changed)),
      m_names(world.GetScenario().AllApiServers())
{
}

Reach
ClientState::Along(const ns3::Node& from, GrpcChannel::Choice choice)
{
    const auto& to = *choice.endpoint->node;
    const auto flow = m_connections.FlowOf(choice.stream, from, to);
    if (!choice.endpoint->relays)
    {
        return Behind(flow, m_cluster.Through(choice.endpoint->name));
    }
    const auto relay =
        m_relays.find(choice.stream == nullptr ? 0 : choice.stream->GetProgress().otherEnd);
    return Behind(flow,
                  relay == m_relays.end()
                      ? Reach{.share = 0, .reason = OutageReason::DEAD_ENDPOINT, .mayRecover = true}
                      : Along(to, relay->second));
}

Reach
ClientState::OfChannel(const ns3::Node& from, GrpcChannel& channel)
{
    if (const auto known = m_known.find(&channel);
        known != m_known.end() && !known->second.isStalled)
    {
        return known->second;
    }
    channel.OnChoices(m_life.Guard([this, &channel, &from] {
        m_steady.erase(&from);
        m_known.erase(&channel);
        m_changed();
    }));
    const auto pick = channel.LatestPick();
    std::vector<Reach> ofChoices;
    std::optional<double> ofPick;
    for (const auto& choice : channel.Choices())
    {
        ofChoices.push_back(Along(from, choice));
        ofPick = pick && pick->endpoint == choice.endpoint ? ofChoices.back().share : ofPick;
    }
    auto reach = Reach::MeanOf(ofChoices);
    if (pick && reach.share > 0 && reach.share < 1)
    {
        reach.share = ofPick.value_or(reach.share);
        reach.sampledAt = pick->time;
    }
    // A client may yet leave a dead endpoint for one that works, as when its keepalive fails.
    const auto works = [&](const Endpoint& each) {
        return m_connections.HasPath(from, *each.node) &&
               (each.relays || m_cluster.Through(each.name).share > 0);
    };
    reach.mayRecover |= reach.share < 1 && std::ranges::any_of(channel.Endpoints(), works);
    return m_known[&channel] = reach;
}

Reach
ClientState::OverChannels(const ns3::Node& from, const std::vector<GrpcChannel*>& channels)
{
    std::vector<Reach> ofChannels(channels.size());
    std::ranges::transform(
        channels, ofChannels.begin(), [&](auto* channel) { return OfChannel(from, *channel); });
    return Reach::MeanOf(ofChannels);
}

/// A Kubernetes API server has a channel for each resource, and most of them never write.
Reach
ClientState::OverWrites(const ns3::Node& from, const std::vector<GrpcChannel*>& channels)
{
    const auto writesOf = [&atStart = m_writesAtStart[&from]](const GrpcChannel* channel) {
        const auto before = atStart.find(channel);
        const auto all = channel->Writes();
        return before == atStart.end() || before->second > all ? all : all - before->second;
    };
    auto used = channels;
    std::erase_if(used, [&writesOf](const auto* channel) { return writesOf(channel) == 0; });
    if (used.empty())
    {
        return OverChannels(from, channels);
    }
    double reaching = 0;
    double all = 0;
    for (auto* channel : used)
    {
        const auto writes = static_cast<double>(writesOf(channel));
        reaching += writes * OfChannel(from, *channel).share;
        all += writes;
    }
    auto reach = OverChannels(from, used);
    reach.share = SixDecimals(reaching / all);
    return reach;
}

Reach
ClientState::OfApiServer(const kube::ApiServer& server)
{
    const auto& node = *server.Setup().node;
    const auto own = m_steady.contains(&node) ? Reach() : OverWrites(node, server.GetChannels());
    if (!server.AcceptsConnections() &&
        own.share > 0) // It listens as soon as its storages are connected.
    {
        return {0, OutageReason::DEAD_ENDPOINT, true, true};
    }
    if (own.share == 1 && !own.sampledAt)
    {
        m_steady.insert(&node);
    }
    return own;
}

/// The reason for an outage is the first timeline that is false.
Reach
ClientState::AfterCluster(Reach own) const
{
    const auto writes = m_cluster.Writes();
    return writes.share < 1 ? writes : own;
}

void
ClientState::BeginLoad()
{
    if (const auto* kubernetes = m_world.GetKubernetes())
    {
        for (const auto& server : kubernetes->ApiServers())
        {
            for (const auto* channel : server->GetChannels())
            {
                m_writesAtStart[ns3::PeekPointer(server->Setup().node)][channel] =
                    channel->Writes();
            }
        }
    }
}

void
ClientState::Update(bool allChanged)
{
    if (allChanged || !m_world.GetProxies().empty()) // A channel does not see its proxy reconnect.
    {
        m_known.clear();
        m_steady.clear();
    }
    m_relays.clear();
    for (const auto& proxy : m_world.GetProxies())
    {
        m_relays.merge(proxy->GetRelays());
    }
    const auto* kubernetes = m_world.GetKubernetes();
    for (std::size_t i = 0; i < m_names.size(); ++i)
    {
        auto& reach = m_apiServers[m_names[i]] = {0, OutageReason::NOT_RUNNING};
        if (!m_world.GetPool().Has(m_names[i]))
        {
            continue;
        }
        if (kubernetes == nullptr)
        {
            if (const auto& client = *m_world.ClientOn(m_names[i]); client.IsRunning())
            {
                reach = AfterCluster(OverChannels(*client.GetNode(), client.GetChannels()));
            }
        }
        else if (const auto& server = *kubernetes->ApiServers()[i]; !server.IsRunning())
        {
            m_writesAtStart.erase(ns3::PeekPointer(server.Setup().node)); // Its channels are gone.
            // Whether it is between two attempts makes no difference.
            if (kubernetes->WaitsForEtcd(m_names[i]))
            {
                reach = AfterCluster({0, OutageReason::DEAD_ENDPOINT});
            }
        }
        else if (!kubernetes->IsNodeStopped(m_names[i]) || server.IsShuttingDown())
        {
            reach = AfterCluster(OfApiServer(server));
        }
    }
}

Reach
ClientState::OfKubelet(const kube::ComponentClient& client)
{
    const auto* connection = client.GetConnection();
    const auto* server = connection == nullptr ? nullptr : connection->GetServer();
    const auto& from = client.GetRoute().from;
    const auto& servers = m_world.GetKubernetes()->ApiServers();
    for (std::size_t i = 0; i < servers.size(); ++i)
    {
        if (servers[i].get() == server)
        {
            const auto& to = *servers[i]->Setup().node;
            auto reach = m_apiServers.at(m_names[i]);
            reach.reason = reach.reason == OutageReason::NOT_RUNNING ? OutageReason::DEAD_ENDPOINT
                                                                     : reach.reason;
            // Kubelets without a site are not on the network.
            return Behind(m_connections.FlowOf(connection->GetStream(), from ? *from : to, to),
                          reach);
        }
    }
    const bool hasPath = !from || std::ranges::any_of(servers, [&](const auto& each) {
        return m_connections.HasPath(*from, *each->Setup().node);
    });
    return {0, hasPath ? OutageReason::DEAD_ENDPOINT : OutageReason::CUT_OFF};
}

ClientState::ByName
ClientState::Kubelets()
{
    std::map<const ns3::Node*, std::vector<Reach>> byNode;
    for (const auto* client : m_world.GetKubernetes()->ApiServers().front()->Data().kubelets)
    {
        byNode[ns3::PeekPointer(client->GetRoute().from)].push_back(OfKubelet(*client));
    }
    ByName groups;
    for (const auto& [node, kubelets] : byNode)
    {
        const auto site =
            node == nullptr ? UNPLACED_KUBELETS
                            : m_world.GetScenario().topology.SiteOf(m_connections.NodeName(*node));
        groups[site] = AfterCluster(Reach::MeanOf(kubelets));
    }
    return groups;
}

} // namespace etcdlab
