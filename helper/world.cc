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
    m_faults->OnFault([this](const FaultRecord& record) {
        m_pool.OnFault(record);
        m_faultNews(record);
    });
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
    FollowProcess(member);
    m_pool.OnJoined(member);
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
