// SPDX-License-Identifier: GPL-2.0-only
#include "helper/plain-world.h"

#include "helper/build-network.h"
#include "helper/kv-client-helper.h"
#include "helper/tcp-proxy-helper.h"
#include "helper/unreachable-members.h"
#include "model/base/contains.h"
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

/// Whether every member serves clients, except those that cannot connect to the leader.
bool
MembersAreReady(const Wan& wan, const std::vector<ns3::Ptr<EtcdMember>>& members)
{
    const auto ready = static_cast<std::size_t>(
        std::ranges::count_if(members, [](const auto& member) { return member->IsReady(); }));
    return ready == members.size() ||
           (ready > 0 &&
            ready + FindUnreachable(wan.CurrentRoutes(), members).members.size() == members.size());
}

/// Watches, leases and Kubernetes' API servers start only when all their endpoints are connected.
bool
NeedsAllEndpoints(const Scenario& scenario)
{
    return scenario.kubernetes || scenario.workload.watchers > 0 || scenario.workload.leases > 0;
}

/// Enough time for the TCP, TLS and HTTP/2 handshakes of every client with every member.
Duration
TimeToConnect(const Scenario& scenario, const Wan& wan)
{
    constexpr int ONE_WAY_TRIPS = 10;
    const auto& routes = wan.CurrentRoutes();
    Duration longest{0};
    for (const auto& client : scenario.ClientNodes())
    {
        for (const auto& member : scenario.topology.members)
        {
            longest = std::max(longest, routes.Delay(client, member).value_or(Duration{0}));
        }
    }
    return 1s + ONE_WAY_TRIPS * longest;
}

} // namespace

PlainWorld::PlainWorld(const Scenario& scenario, MessageLog* log)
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
    BuildNetwork(scenario, m_wan);
    for (const auto& name : scenario.AllMembers())
    {
        auto config = scenario.Member(name);
        config.peerTls = config.peerTls ? config.peerTls : scenario.client.tls;
        config.quorum = scenario.Quorum();
        m_cluster.SetConfig(name, config);
    }
    m_cluster.SetLeader(scenario.leader);
    if (scenario.client.balancer.name == "leader-aware-responses")
    {
        m_cluster.NameLeaderInAnswers();
    }
    m_members = m_cluster.Install(m_wan, scenario.topology.members);
}

PlainWorld::PlainWorld(const Scenario& scenario, Wan& wan, Network& network, Accounting accounting)
    : m_scenario(scenario),
      m_wan(wan),
      m_network(network),
      m_cluster(network, accounting)
{
}

PlainWorld::~PlainWorld()
{
    if (m_transport)
    {
        ns3::Simulator::Destroy();
    }
}

void
PlainWorld::BuildProxies()
{
    const auto& config = *m_scenario.proxy;
    TcpProxyHelper helper(
        m_network, config, m_cluster.GetEndpoints(), m_scenario.client.tls.value_or(false));
    for (const auto& node : m_scenario.ProxyNodes())
    {
        m_proxies.push_back(helper.Install(m_wan, node));
        m_proxyEndpoints.push_back(helper.GetEndpoint(m_wan, node));
    }
}

void
PlainWorld::BuildClients()
{
    KvClientHelper helper(m_network, m_scenario.client, m_scenario.workload);
    for (const auto& node : m_scenario.ClientNodes())
    {
        m_clients.push_back(helper.Install(m_wan, node, EndpointsOf(node)));
    }
}

bool
PlainWorld::ClientsAreReady() const
{
    return std::all_of(m_clients.begin(), m_clients.end(), [](const auto& client) {
        return client->IsConnected();
    });
}

std::vector<Endpoint>
PlainWorld::EndpointsOf(const std::string& client) const
{
    const auto node = m_wan.GetNode(client);
    const auto onNode = [&](const std::vector<Endpoint>& endpoints) {
        return std::find_if(endpoints.begin(), endpoints.end(), [&](const Endpoint& endpoint) {
            return endpoint.node == node;
        });
    };
    const auto begin = m_cluster.GetEndpoints().begin();
    std::vector<Endpoint> members( // without those that have joined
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
    if (NeedsAllEndpoints(m_scenario))
    {
        const auto unreachable = FindUnreachable(m_wan.ComputeRoutes(), m_members).members;
        std::erase_if(members, [&](const auto& each) { return Contains(unreachable, each.name); });
    }
    return members;
}

void
PlainWorld::Advance()
{
    const auto all = [](const auto& things, auto ready) {
        return std::all_of(things.begin(), things.end(), ready);
    };
    const auto begin = [this] {
        m_phase = Phase::WORKLOAD;
        m_begin = Now();
        Begin();
    };
    if (m_phase == Phase::MEMBERS && MembersAreReady(m_wan, m_members) && PlaceLeader())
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
        BuildClients();
        if (!all(m_members, [](const auto& m) { return m->IsReady(); }) &&
            m_scenario.Endpoints() != "proxy" && !NeedsAllEndpoints(m_scenario))
        {
            // As etcd's client does, they use the endpoints that accept and keep dialling the rest.
            ns3::Simulator::Schedule(ToTime(TimeToConnect(m_scenario, m_wan)), begin);
            return;
        }
    }
    if (m_phase == Phase::CLIENTS && ClientsAreReady())
    {
        begin();
    }
    else if (Now() < READY_LIMIT)
    {
        ns3::Simulator::Schedule(ToTime(READY_POLL), &PlainWorld::Advance, this);
    }
    else
    {
        ns3::Simulator::Stop();
    }
}

void
PlainWorld::Begin()
{
    for (const auto& client : m_clients)
    {
        client->Begin([this] {
            if (++m_clientsDone == m_clients.size())
            {
                End();
            }
        });
    }
}

void
PlainWorld::End()
{
    m_end = Now();
    ns3::Simulator::Stop();
}

std::uint64_t
PlainWorld::RequestsEnded() const
{
    std::uint64_t ended = 0;
    for (const auto& client : m_clients)
    {
        ended += client->GetCompleted();
    }
    return ended;
}

void
PlainWorld::WatchStall(std::uint64_t endedBefore)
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
    ns3::Simulator::Schedule(ToTime(STALL_LIMIT + pause), &PlainWorld::WatchStall, this, ended);
}

void
PlainWorld::ReportProgress(const Progress& progress)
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
    const bool isOpenEnded = m_scenario.workload.duration > Duration{0} ||
                             static_cast<double>(total) >= WorkloadConfig::MOST_REQUESTS;
    progress(RequestsEnded(), isOpenEnded ? 0 : total);
    m_progressed = std::chrono::steady_clock::now();
    RunAfter(m_progressInterval, [this, progress] { ReportProgress(progress); });
}

void
PlainWorld::Simulate()
{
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
                "accounting \"thesis\" counts a forwarded proposal as the follower's "
                "acknowledgement, so a leader change can lose committed entries, as it did in this "
                "run. Use accounting \"etcd\", or a scenario without message loss. " +
                message);
        }
        throw raft::InvariantViolation(message);
    }
}

void
PlainWorld::Run(const Progress& progress)
{
    ns3::Simulator::ScheduleNow(&PlainWorld::Advance, this);
    ns3::Simulator::ScheduleNow(&PlainWorld::WatchStall, this, 0);
    if (progress)
    {
        m_progressed = std::chrono::steady_clock::now();
        ns3::Simulator::ScheduleNow(&PlainWorld::ReportProgress, this, progress);
    }
    Simulate();
    if (m_phase != Phase::WORKLOAD)
    {
        throw RunError(WhyNotReady());
    }
    if (m_stalled)
    {
        throw RunError(std::to_string(RequestsEnded()) + " requests completed, and then none for " +
                       Format(STALL_LIMIT) +
                       " of simulated time: without client.timeout, a request can wait forever");
    }
}

void
PlainWorld::Abandon(Duration end)
{
    for (const auto& client : m_clients)
    {
        client->Abandon(end);
    }
    End();
    m_end = end;
}

void
PlainWorld::RunOn(Duration time)
{
    ns3::Simulator::Stop(ToTime(time));
    Simulate();
}

std::string
PlainWorld::WhyNotReady() const
{
    const auto limit = Format(READY_LIMIT);
    for (const auto& member : m_members)
    {
        if (!member->IsReady())
        {
            const auto timeout = Format(member->GetConfig().electionTimeout);
            return "after " + limit + " of simulated time, member " + member->GetName() +
                   " is still not serving clients: " +
                   (member->GetLeader().empty()
                        ? "it has no leader. An election needs an election timeout (here " +
                              timeout +
                              ") well above the RTTs between members, and little packet loss"
                        : "its leader is " + member->GetLeader() +
                              ", which has not committed any entry. A leader steps down unless a "
                              "quorum responds within the election timeout (here " +
                              timeout + ")");
        }
    }
    for (const auto& proxy : m_proxies)
    {
        if (!proxy->IsReady())
        {
            return "after " + limit +
                   " of simulated time, a proxy has still not discovered the leader";
        }
    }
    return "after " + limit + " of simulated time, " + WhyClientsAreNotReady();
}

std::string
PlainWorld::WhyClientsAreNotReady() const
{
    return "a client is not connected to all its endpoints";
}

} // namespace etcdlab
