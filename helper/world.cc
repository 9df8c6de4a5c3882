// SPDX-License-Identifier: GPL-2.0-only
#include "helper/world.h"

#include "helper/kv-client-helper.h"
#include "helper/random-streams.h"
#include "helper/tcp-proxy-helper.h"
#include "model/etcd/store/member-id.h"
#include "model/simulator/clock.h"

#include <ns3/rng-seed-manager.h>
#include <ns3/simulator.h>

#include <algorithm>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration READY_POLL = 10ms;
/// The limit for getting ready. With slow links and short timeouts, elections may never end.
constexpr Duration READY_LIMIT = 600s;
/// Real time between reports of progress. The simulated time between them follows from it.
constexpr auto PROGRESS_INTERVAL = 30ms;
constexpr Duration LONGEST_PROGRESS_INTERVAL = 100ms;
/// If no request ends for this long, none will. A megabyte at 10 kbit/s takes a quarter of it.
constexpr Duration STALL_LIMIT = 3600s;

/// Replace members' ids by their names in the message of a violation.
std::string
WithNames(std::string message, const std::vector<std::string>& members)
{
    for (const auto& name : members)
    {
        const auto id = std::to_string(MemberId(name));
        for (auto at = message.find(id); at != std::string::npos; at = message.find(id))
        {
            message.replace(at, id.size(), name);
        }
    }
    return message;
}

} // namespace

World::World(const Scenario& scenario, MessageLog* log)
    : m_scenario(scenario),
      m_transport(TransportRegistry::Make(scenario.transport)),
      m_wan(*m_transport->wan),
      m_logging(log ? std::make_unique<LoggingNetwork>(*m_transport->network, *log) : nullptr),
      m_network(m_logging ? *m_logging : *m_transport->network),
      m_cluster(m_network, scenario.accounting)
{
    EventLoop::Install();
    ns3::RngSeedManager::SetSeed(1);
    ns3::RngSeedManager::SetRun(scenario.seed);
    BuildNetwork();
    for (const auto& name : scenario.topology.members)
    {
        m_cluster.SetConfig(name, scenario.Member(name));
    }
    for (const auto& name : scenario.topology.joining)
    {
        m_cluster.SetConfig(name, scenario.Member(name));
    }
    m_cluster.SetLeader(scenario.leader);
    if (scenario.client.balancer.name == "leader-aware-responses")
    {
        m_cluster.NameLeaderInAnswers();
    }
    m_members = m_cluster.Install(m_wan, scenario.topology.members);
    if (scenario.prometheus)
    {
        BuildPrometheus();
    }
}

World::~World()
{
    m_prometheus.reset();
    m_kubernetes.reset();
    ns3::Simulator::Destroy();
}

void
World::BuildNetwork()
{
    for (const auto& name : m_scenario.Nodes())
    {
        m_wan.AddNode(name);
    }
    for (const auto& [ends, link] : m_scenario.AllLinks())
    {
        m_wan.AddLink(ends.first, ends.second, link);
    }
    m_wan.Install();
    m_wan.AssignStreams(LINK_STREAMS);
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

void
World::BuildProxies()
{
    const auto& config = *m_scenario.proxy;
    TcpProxyHelper helper(
        m_network, config, m_cluster.GetEndpoints(), m_scenario.client.tls.value_or(false));
    for (const auto& node : m_scenario.ProxyNodes())
    {
        m_proxies.push_back(helper.Install(m_wan, node));
        FollowCpu(*m_proxies.back(), node);
        m_proxyEndpoints.push_back(helper.GetEndpoint(m_wan, node));
    }
}

void
World::BuildClients()
{
    KvClientHelper helper(m_network, m_scenario.client, m_scenario.workload);
    for (const auto& member : m_members)
    {
        FollowRevisions(member);
    }
    for (const auto& node : m_scenario.ClientNodes())
    {
        const auto number = m_clients.size();
        m_clients.push_back(helper.Install(m_wan, node, EndpointsOf(node)));
        RecordWatches(*m_clients.back(), number);
        if (m_requestBegun.AreThere())
        {
            m_clients.back()->OnBegun([this](const auto& record) { m_requestBegun(record); });
        }
        if (m_requestEnded.AreThere())
        {
            m_clients.back()->OnEnded(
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
    return m_kubernetes ? m_kubernetes->IsReady()
                        : std::all_of(m_clients.begin(), m_clients.end(), [](const auto& client) {
                              return client->IsConnected();
                          });
}

std::vector<Endpoint>
World::EndpointsOf(const std::string& client) const
{
    const auto node = m_wan.GetNode(client);
    const auto onNode = [&](const std::vector<Endpoint>& endpoints) {
        return std::find_if(endpoints.begin(), endpoints.end(), [&](const Endpoint& endpoint) {
            return endpoint.node == node;
        });
    };
    const auto begin = m_cluster.GetEndpoints().begin();
    const std::vector<Endpoint> members( // without those that have joined
        begin,
        begin + static_cast<std::ptrdiff_t>(m_scenario.topology.members.size()));
    const auto choice = m_scenario.Endpoints();
    if (choice == "proxy")
    {
        const auto own = onNode(m_proxyEndpoints);
        return own == m_proxyEndpoints.end() ? m_proxyEndpoints : std::vector{*own};
    }
    if (choice == "local")
    {
        return {*onNode(members)};
    }
    return members;
}

void
World::Advance()
{
    const auto all = [](const auto& things, auto ready) {
        return std::all_of(things.begin(), things.end(), ready);
    };
    if (m_phase == Phase::MEMBERS && all(m_members, [](const auto& m) { return m->IsReady(); }))
    {
        m_phase = Phase::PROXIES;
        if (m_scenario.proxy)
        {
            BuildProxies();
        }
    }
    if (m_phase == Phase::PROXIES && all(m_proxies, [](const auto& p) { return p->IsReady(); }))
    {
        m_phase = Phase::CLIENTS;
        m_scenario.kubernetes ? BuildKubernetes() : BuildClients();
    }
    if (m_phase == Phase::CLIENTS && ClientsAreReady())
    {
        m_phase = Phase::WORKLOAD;
        Begin();
    }
    else if (Now() < READY_LIMIT)
    {
        ns3::Simulator::Schedule(ToTime(READY_POLL), &World::Advance, this);
    }
    else
    {
        ns3::Simulator::Stop();
    }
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
                                        m_scenario.topology.sites,
                                        ApiServersToRestart());
    m_faults->OnFault([this](const FaultRecord& record) {
        FollowPower(record);
        m_faultNews(record);
    });
    for (const auto& fault : m_scenario.faults)
    {
        m_faults->Add(fault);
    }
    if (m_scenario.randomFaults)
    {
        m_faults->AddRandom(*m_scenario.randomFaults);
    }
    m_faults->Start("warmup");
}

/// Faults strike members and proxies. The clients of a site without power are told here.
void
World::FollowPower(const FaultRecord& fault)
{
    if (fault.type != "site-loss")
    {
        return;
    }
    const auto nodes = m_scenario.ClientNodes();
    for (std::size_t i = 0; i < m_clients.size(); ++i)
    {
        if (m_scenario.topology.SiteOf(nodes[i]) == fault.target)
        {
            m_clients[i]->SetPower(fault.end.has_value());
        }
    }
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
        const auto number = numberOf(node);
        m_kubernetes ? m_kubernetes->ApiServers()[number]->Stop() : m_clients[number]->EndProcess();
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
        m_kubernetes->ApiServers()[number]->Start();
    };
    return {nodes, stop, start};
}

/// Called by every client that begins with its load. The first one counts.
void
World::BeginLoad()
{
    if (!m_loadBegin)
    {
        m_loadBegin = Now();
        m_loadBegins();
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
    m_begin = Now();
    MakeFaults();
    if (m_kubernetes)
    {
        BeginLoad();
        m_kubernetes->Begin([this] {
            m_end = Now();
            ns3::Simulator::Stop();
        });
    }
    for (const auto& client : m_clients)
    {
        client->OnLoad([this] { BeginLoad(); });
        client->Begin([this] {
            if (++m_clientsDone == m_clients.size())
            {
                m_end = Now();
                ns3::Simulator::Stop();
            }
        });
    }
}

std::uint64_t
World::RequestsEnded() const
{
    std::uint64_t ended = m_kubernetes ? m_kubernetes->RequestsEnded() : 0;
    for (const auto& client : m_clients)
    {
        ended += client->GetCompleted();
    }
    return ended;
}

void
World::WatchStall(std::uint64_t endedBefore)
{
    const auto ended = RequestsEnded();
    if (m_phase == Phase::WORKLOAD && ended == endedBefore)
    {
        m_stalled = true;
        ns3::Simulator::Stop();
        return;
    }
    const auto& workload = m_scenario.workload;
    constexpr double LONGEST_RANDOM_GAP = 25; // times the mean: one gap in 10^11 is longer
    const auto gaps = static_cast<double>(workload.burst) *
                      (workload.arrivals == "even" ? 1 : LONGEST_RANDOM_GAP);
    const auto pause =
        workload.rate > 0
            ? Duration(static_cast<std::int64_t>(std::min(1e17, gaps * 1e9 / workload.rate)))
            : workload.thinkTime;
    ns3::Simulator::Schedule(ToTime(STALL_LIMIT + pause), &World::WatchStall, this, ended);
}

void
World::ReportProgress(const Progress& progress)
{
    std::uint64_t total = 0;
    for (const auto& client : m_clients)
    {
        total += client->GetTotal();
    }
    const auto took = std::chrono::steady_clock::now() - m_progressed;
    m_progressInterval = took < PROGRESS_INTERVAL
                             ? std::min(2 * m_progressInterval, LONGEST_PROGRESS_INTERVAL)
                             : std::max(m_progressInterval / 2, Duration(1us));
    progress(RequestsEnded(), total);
    m_progressed = std::chrono::steady_clock::now();
    ns3::Simulator::Schedule(ToTime(m_progressInterval), &World::ReportProgress, this, progress);
}

void
World::Run(const Progress& progress)
{
    ns3::Simulator::ScheduleNow(&World::Advance, this);
    ns3::Simulator::ScheduleNow(&World::WatchStall, this, 0);
    if (progress)
    {
        m_progressed = std::chrono::steady_clock::now();
        ns3::Simulator::ScheduleNow(&World::ReportProgress, this, progress);
    }
    try
    {
        ns3::Simulator::Run();
    }
    catch (const raft::InvariantViolation& violation)
    {
        const auto message = WithNames(violation.what(), m_scenario.AllMembers()) + " (seed " +
                             std::to_string(m_scenario.seed) + ")";
        if (m_scenario.accounting == Accounting::THESIS)
        {
            throw RunError(
                "the thesis' accounting counts a forward as an acknowledgement, so a change of "
                "leader "
                "can lose what was committed, as it did here; use accounting \"etcd\", or lose no "
                "messages. " +
                message);
        }
        throw raft::InvariantViolation(message);
    }
    if (m_phase != Phase::WORKLOAD)
    {
        throw RunError(WhyNotReady());
    }
    if (m_stalled)
    {
        throw RunError(std::to_string(RequestsEnded()) + " requests have ended, and in " +
                       Format(STALL_LIMIT) +
                       " of simulated time no other one did: without client.timeout, requests "
                       "may wait for ever");
    }
}

void
World::RunOn(Duration time)
{
    ns3::Simulator::Stop(ToTime(time));
    ns3::Simulator::Run();
}

std::string
World::WhyNotReady() const
{
    const auto limit = Format(READY_LIMIT);
    for (const auto& member : m_members)
    {
        if (!member->IsReady())
        {
            const auto timeout = Format(member->GetConfig().electionTimeout);
            return "after " + limit + " of simulated time member " + member->GetName() +
                   " does not serve clients yet: " +
                   (member->GetLeader().empty()
                        ? "it knows no leader; elections need election timeouts (here " + timeout +
                              ") well above the round-trip times, and links that lose little"
                        : "its leader is " + member->GetLeader() +
                              ", which has had nothing committed; a leader steps down unless a "
                              "majority "
                              "answers it within an election timeout (here " +
                              timeout + ")");
        }
    }
    for (const auto& proxy : m_proxies)
    {
        if (!proxy->IsReady())
        {
            return "after " + limit + " of simulated time a proxy has not heard who leads";
        }
    }
    if (m_kubernetes)
    {
        return "after " + limit + " of simulated time " + m_kubernetes->WhyNotReady();
    }
    return "after " + limit + " of simulated time a client is not connected to all its endpoints";
}

} // namespace etcdlab
