// SPDX-License-Identifier: GPL-2.0-only
// The part of World that builds, stops and starts API servers.
#include "helper/kv-client-helper.h"
#include "helper/random-streams.h"
#include "helper/world.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

void
World::BuildKubernetes()
{
    m_kubernetes = std::make_unique<KubernetesHelper>(m_network, m_scenario);
    m_kubernetes->SetLeaderSource([this] { return m_members.front()->GetLeader(); });
    m_kubernetes->Data().onProcessChange = [this] { m_apiServersChanged(); };
    if (m_kubernetesWrites.AreThere())
    {
        m_kubernetes->Data().onWrite =
            [this](auto number, const auto& record, const auto& request, const auto* reply) {
                m_kubernetesWrites(number, record, request, reply);
            };
    }
    for (const auto& node : m_scenario.AllApiServers())
    {
        const bool joins = !m_pool.Has(node);
        if (joins)
        {
            m_kubernetes->SetInCluster(node, false);
            m_heldOutside[node] = m_kubernetes->HoldProcesses(node);
        }
        m_kubernetes->Install(m_wan, node, joins ? EndpointsOfJoining(node) : EndpointsOf(node));
        Observers<const CpuWork&> handlers;
        for (const auto& observer : m_cpuObservers)
        {
            handlers.Add(observer(node));
        }
        m_kubernetes->ApiServers().back()->OnCpuWork(handlers);
    }
    for (const auto& member : m_members)
    {
        FollowProcess(member);
    }
}

void
World::FollowProcess(const ns3::Ptr<EtcdMember>& member)
{
    if (!m_kubernetes)
    {
        return;
    }
    m_kubernetes->FollowMember(member, [this, member]() -> Undo {
        if (m_faults)
        {
            return m_faults->GetSite().Crash(member->GetName());
        }
        member->Crash();
        return [member] { member->Restart(); };
    });
}

KvClient*
World::ClientOn(const std::string& node) const
{
    if (const auto joined = m_joinedClients.find(node); joined != m_joinedClients.end())
    {
        return ns3::PeekPointer(joined->second);
    }
    const auto nodes = m_scenario.ClientNodes();
    const auto number = static_cast<std::size_t>(std::ranges::find(nodes, node) - nodes.begin());
    return number < m_clients.size() ? ns3::PeekPointer(m_clients[number]) : nullptr;
}

std::vector<Endpoint>
World::EndpointsNamed(const std::vector<std::string>& members) const
{
    std::vector<Endpoint> endpoints;
    for (const auto& member : members)
    {
        const auto port = static_cast<std::uint16_t>(m_scenario.Member(member).clientPort);
        endpoints.push_back({member, m_wan.GetNode(member), port});
    }
    return endpoints;
}

/// Its own member, and unless it uses only that, the other voters that run now.
std::vector<Endpoint>
World::EndpointsOfJoining(const std::string& node) const
{
    std::vector members = {node};
    for (const auto& member : m_members)
    {
        if (m_scenario.Endpoints() != "local" && member->GetName() != node && member->IsReady() &&
            !member->IsLearner())
        {
            members.push_back(member->GetName());
        }
    }
    return EndpointsNamed(members);
}

Undo
World::StopNode(const std::string& node, bool withoutPower)
{
    if (m_kubernetes)
    {
        return m_kubernetes->StopNode(node, withoutPower);
    }
    const auto count = [this, node](int change) {
        m_stoppedNodes[node] += change;
        if (auto* client = ClientOn(node))
        {
            client->SetPower(m_stoppedNodes[node] == 0);
        }
    };
    count(1);
    return [count] { count(-1); };
}

RestartableApiServers
World::ApiServersToRestart()
{
    const auto stop = [this](const std::string& node) {
        m_kubernetes ? m_kubernetes->StopApiServer(node) : ClientOn(node)->EndProcess();
    };
    const auto start = [this](const std::string& node, const std::vector<std::string>& members) {
        const auto endpoints = members.empty() ? EndpointsOf(node) : EndpointsNamed(members);
        if (!m_kubernetes)
        {
            ClientOn(node)->StartProcess(endpoints);
            return;
        }
        m_kubernetes->ServerOn(node)->SetEndpoints(endpoints);
        m_kubernetes->StartApiServer(node);
    };
    return {m_scenario.ClientNodes(), stop, start, std::bind_front(&World::StopNode, this), [this] {
                return AreApiServersHealthy();
            }};
}

/// One whose node or own member is down cannot work, and does not count.
bool
World::AreApiServersHealthy() const
{
    if (m_pool.IsAnyStarting())
    {
        return false;
    }
    const auto isHealthy = [this](const std::string& node) {
        const bool lacksMember = std::ranges::any_of(m_members, [&node](const auto& member) {
            return member->GetName() == node && (!member->IsRunning() || member->IsPaused());
        });
        return !m_pool.Has(node) || lacksMember || m_kubernetes->IsNodeStopped(node) ||
               m_kubernetes->IsServing(node);
    };
    return !m_kubernetes || (std::ranges::all_of(m_scenario.AllApiServers(), isHealthy) &&
                             m_kubernetes->GetCluster()->AreComponentsWorking());
}

/// Without Kubernetes, a withdrawn API server goes on running, so that its last requests can end.
ApiServerPool::Actions
World::PoolActions()
{
    const auto isReady = [this](const std::string& node) {
        return m_kubernetes ? m_kubernetes->ServerOn(node)->PassesReadyz()
                            : ClientOn(node)->IsConnected();
    };
    const auto admit = [this](const std::string& node) {
        if (m_kubernetes)
        {
            m_kubernetes->SetInCluster(node, true);
        }
        m_apiServersChanged();
    };
    const auto withdraw = [this](const std::string& node) {
        if (m_kubernetes)
        {
            m_kubernetes->SetInCluster(node, false);
            m_heldOutside[node] = m_kubernetes->HoldProcesses(node);
        }
    };
    return {std::bind_front(&World::StartInPool, this), isReady, admit, withdraw};
}

void
World::StartInPool(const std::string& node)
{
    if (m_kubernetes)
    {
        m_kubernetes->ServerOn(node)->SetEndpoints(EndpointsOfJoining(node));
        std::exchange(m_heldOutside.at(node), nullptr)();
    }
    else if (ClientOn(node) == nullptr)
    {
        const auto number = std::ssize(m_clients) + std::ssize(m_joinedClients);
        auto workload = m_scenario.workload;
        workload.watchers = workload.leases = 0;
        const auto client = KvClientHelper(m_network, m_scenario.client, workload)
                                .Install(m_wan, node, EndpointsOfJoining(node));
        client->AssignStreams(CLIENT_STREAMS + number * STREAM_STRIDE);
        m_joinedClients[node] = client;
    }
}

} // namespace etcdlab
