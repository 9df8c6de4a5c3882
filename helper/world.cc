// SPDX-License-Identifier: GPL-2.0-only
#include "helper/world.h"

#include "helper/leader-controller.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <algorithm>

namespace etcdlab
{

World::World(const Scenario& scenario, MessageLog* log)
    : PlainWorld(scenario, log),
      m_conditions(m_wan, scenario.background, SimulatedBulk(*m_transport->network, m_wan))
{
    if (scenario.prometheus)
    {
        BuildPrometheus();
    }
}

World::World(const Scenario& scenario, Wan& wan, Network& network, Accounting accounting)
    : PlainWorld(scenario, wan, network, accounting),
      m_conditions(wan, scenario.background, SimulatedBulk(network, wan))
{
}

World::~World()
{
    m_leaderController.reset();
    m_prometheus.reset();
    m_kubernetes.reset();
    if (m_transport)
    {
        ns3::Simulator::
            Destroy(); // while the observers are there, which applications may still call
    }
}

void
World::BuildPrometheus()
{
    const auto& config = *m_scenario.prometheus;
    m_prometheus = std::make_unique<Prometheus>(config, m_network, m_wan.GetNode(config.node));
    for (const auto& name : m_scenario.topology.members)
    {
        const auto port = m_scenario.Member(name).metricsPort;
        m_prometheus->AddTarget(
            "etcd", name, m_wan.GetNode(name), static_cast<std::uint16_t>(port));
    }
    m_prometheus->Start();
}

bool
World::PlaceLeader()
{
    if (m_scenario.leaderPolicy && !m_leaderController)
    {
        const auto requests = [this](std::size_t client) -> std::uint64_t {
            if (m_kubernetes)
            {
                return m_kubernetes->ApiServers()[client]->Log().Ended();
            }
            return m_clients.empty() ? 0 : m_clients[client]->GetEnded();
        };
        m_leaderController =
            std::make_unique<LeaderController>(*this, *m_scenario.leaderPolicy, requests);
    }
    return !m_leaderController || m_leaderController->HasHadHeadStart();
}

void
World::BuildProxies()
{
    PlainWorld::BuildProxies();
    const auto nodes = m_scenario.ProxyNodes();
    for (std::size_t i = 0; i < nodes.size(); ++i)
    {
        FollowCpu(*m_proxies[i], nodes[i]);
    }
}

void
World::BuildClients()
{
    if (m_scenario.kubernetes)
    {
        BuildKubernetes();
        return;
    }
    PlainWorld::BuildClients();
    FollowClients();
}

void
World::FollowClients()
{
    for (const auto& member : m_members)
    {
        FollowRevisions(member);
    }
    for (std::uint64_t number = 0; number < m_clients.size(); ++number)
    {
        auto& client = *m_clients[number];
        RecordWatches(client, number);
        client.OnLoad([this] { BeginLoad(); });
        if (m_requestBegun.AreThere())
        {
            client.OnBegun([this](const auto& record) { m_requestBegun(record); });
        }
        if (m_requestEnded.AreThere())
        {
            client.OnEnded(
                [this, number](const auto& record, const auto& request, const auto* answer) {
                    m_requestEnded(number, record, request, answer);
                });
        }
    }
}

void
World::BuildKubernetes()
{
    m_kubernetes = std::make_unique<KubernetesHelper>(m_network, m_scenario);
    m_kubernetes->SetLeaderSource([this] { return m_members.front()->GetLeader(); });
    for (const auto& node : m_scenario.ClientNodes())
    {
        m_kubernetes->Install(m_wan, node, EndpointsOf(node));
        if (m_cpuWork.AreThere())
        {
            m_kubernetes->ApiServers().back()->OnCpuWork(
                [this, node](const CpuWork& work) { m_cpuWork(node, work); });
        }
    }
}

bool
World::ClientsAreReady() const
{
    return m_kubernetes ? m_kubernetes->IsReady() : PlainWorld::ClientsAreReady();
}

std::string
World::WhyClientsAreNotReady() const
{
    return m_kubernetes ? m_kubernetes->WhyNotReady() : PlainWorld::WhyClientsAreNotReady();
}

void
World::MakeFaults()
{
    if (m_scenario.faults.empty() && !m_scenario.randomFaults)
    {
        return;
    }
    m_faults =
        std::make_unique<FaultInjector>(m_wan,
                                        m_members,
                                        m_proxies,
                                        Newcomers{m_scenario.topology.joining,
                                                  [this](const auto& name) { return Join(name); },
                                                  [this](const auto& members, const auto& saved) {
                                                      return Restore(members, saved);
                                                  }},
                                        m_scenario.topology.FailureDomains(),
                                        ApiServersToRestart());
    m_faults->OnFault([this](const FaultRecord& record) { m_faultNews(record); });
    for (const auto& fault : m_scenario.faults)
    {
        m_faults->Add(fault);
    }
    if (m_scenario.randomFaults)
    {
        m_faults->SetQuorumRule(m_scenario.Quorum());
        m_faults->AddRandom(*m_scenario.randomFaults);
    }
    m_faults->Start("warmup");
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
        const auto nodes = m_scenario.ClientNodes();
        for (std::size_t i = 0; i < m_clients.size(); ++i)
        {
            if (nodes[i] == node)
            {
                m_clients[i]->SetPower(m_stoppedNodes[node] == 0);
            }
        }
    };
    count(1);
    return [count] { count(-1); };
}

RestartableApiServers
World::ApiServersToRestart()
{
    const auto nodes = m_scenario.ClientNodes();
    const auto numberOf = [nodes](const std::string& node) {
        return static_cast<std::size_t>(std::find(nodes.begin(), nodes.end(), node) -
                                        nodes.begin());
    };
    const auto stop = [this, numberOf](const std::string& node) {
        m_kubernetes ? m_kubernetes->StopApiServer(node) : m_clients[numberOf(node)]->EndProcess();
    };
    const auto start = [this, numberOf](const std::string& node,
                                        const std::vector<std::string>& members) {
        std::vector<Endpoint> endpoints;
        for (const auto& member : members)
        {
            const auto port = static_cast<std::uint16_t>(m_scenario.Member(member).clientPort);
            endpoints.push_back({member, m_wan.GetNode(member), port});
        }
        endpoints = endpoints.empty() ? EndpointsOf(node) : endpoints;
        const auto number = numberOf(node);
        if (!m_kubernetes)
        {
            m_clients[number]->StartProcess(endpoints);
            return;
        }
        m_kubernetes->ApiServers()[number]->SetEndpoints(endpoints);
        m_kubernetes->StartApiServer(node);
    };
    return {nodes, stop, start, std::bind_front(&World::StopNode, this)};
}

/// Called by every client that begins with its load. The first one counts.
void
World::BeginLoad()
{
    if (!m_loadBegin)
    {
        m_loadBegin = Now();
        m_loadBegins();
        m_conditions.BeginLoad();
        if (m_faults)
        {
            m_faults->Start("load");
        }
    }
}

ns3::Ptr<EtcdMember>
World::Join(const std::string& name)
{
    if (std::none_of(
            m_members.begin(), m_members.end(), [](const auto& m) { return m->IsRunning(); }))
    {
        return nullptr;
    }
    const auto member = m_cluster.Join(m_wan, name);
    FollowNewcomer(member);
    return member;
}

std::vector<ns3::Ptr<EtcdMember>>
World::Restore(const std::vector<std::string>& members, const EtcdClusterHelper::Saved& saved)
{
    const auto restored = m_cluster.Restore(m_wan, members, saved);
    if (m_kubernetes)
    {
        m_kubernetes->Data().feed.ForgetRevisions();
    }
    for (const auto& member : restored)
    {
        if (std::find(m_members.begin(), m_members.end(), member) == m_members.end())
        {
            FollowNewcomer(member);
        }
    }
    return restored;
}

void
World::FollowNewcomer(const ns3::Ptr<EtcdMember>& member)
{
    const auto name = member->GetName();
    m_members.push_back(member);
    FollowRevisions(member);
    FollowCpu(*member, name);
    FollowSyncs(*member);
    FollowCommits(*member);
    FollowTaken(*member);
    m_joined(member);
}

const FaultLog&
World::GetFaultLog() const
{
    static const FaultLog none;
    return m_faults ? m_faults->GetLog() : none;
}

void
World::Begin()
{
    m_begins();
    MakeFaults();
    m_conditions.BeginWarmUp();
    if (m_kubernetes)
    {
        BeginLoad();
        m_kubernetes->Begin([this] { End(); });
    }
    PlainWorld::Begin();
}

std::uint64_t
World::RequestsEnded() const
{
    return PlainWorld::RequestsEnded() + (m_kubernetes ? m_kubernetes->RequestsEnded() : 0);
}

} // namespace etcdlab
