// SPDX-License-Identifier: GPL-2.0-only
#include "helper/program/program-world.h"

#include "helper/program/attribute-checks.h"
#include "helper/tcp-proxy-helper.h"
#include "model/base/contains.h"
#include "model/simulator/clock.h"

#include <ns3/rng-seed-manager.h>

#include <algorithm>
#include <tuple>

namespace etcdlab
{

namespace
{

constexpr Duration KUBERNETES_POLL = std::chrono::milliseconds(10); // as PlainWorld::Advance

/// The names of the members among some endpoints.
std::vector<std::string>
MembersAmong(const std::vector<Endpoint>& endpoints)
{
    std::vector<std::string> names;
    for (const auto& endpoint : endpoints)
    {
        if (!endpoint.relays)
        {
            names.push_back(endpoint.name);
        }
    }
    return names;
}

ClientConfig
ClientConfigOf(const ns3::Ptr<ns3::Application>& application)
{
    const auto client = ns3::DynamicCast<KvClient>(application);
    return client ? client->GetClientConfig()
                  : ns3::DynamicCast<ApiServerApplication>(application)->GetConfig().client;
}

Duration
TimeAttribute(const ns3::Application& application, const char* name)
{
    ns3::TimeValue time;
    application.GetAttribute(name, time);
    return ToDuration(time.Get());
}

} // namespace

ProgramWorld::ProgramWorld(Wan& nodes, Network& network, Accounting accounting)
    : World(described, nodes, network, accounting)
{
    described.name = "program";
    described.accounting = accounting;
    described.transport = Scenario::OWN_NETWORK;
    described.topology.apiServers.clear();
}

EtcdClusterHelper&
ProgramWorld::GetHelper()
{
    return m_cluster;
}

const std::vector<ns3::Ptr<EtcdMember>>&
ProgramWorld::InstallMembers(const std::vector<std::string>& names)
{
    described.topology.members = names;
    m_members = m_cluster.Install(m_wan, names);
    for (const auto& member : m_members)
    {
        m_configsAtInstall.push_back(member->GetConfig());
    }
    return m_members;
}

bool
ProgramWorld::HasServer(const ns3::Ptr<ns3::Application>& application) const
{
    const auto is = [&application](const auto& server) {
        return ns3::PeekPointer(server) == ns3::PeekPointer(application);
    };
    return std::ranges::any_of(m_members, is) || std::ranges::any_of(m_proxies, is);
}

void
ProgramWorld::Add(const ns3::Ptr<ns3::Application>& application,
                  const ns3::Ptr<ns3::Node>& node,
                  const std::string& name,
                  const ns3::ApplicationContainer& servers)
{
    if (const auto proxy = ns3::DynamicCast<TcpProxy>(application))
    {
        if (std::ranges::count(m_installedProxies, name, &Installed::name) > 0)
        {
            throw InputError("TcpProxyHelper::Install", "node " + name + " has a proxy already");
        }
        if (MembersAmong(Endpoints(servers)).size() != servers.GetN())
        {
            throw InputError("TcpProxyHelper", Mismatch("members", "a proxy"));
        }
        m_proxies.push_back(proxy);
        m_installedProxies.push_back({application, name, servers});
        node->AddApplication(application);
        return;
    }
    const auto client = ns3::DynamicCast<KvClient>(application);
    if (client ? !m_apiServers.empty() : !m_clients.empty())
    {
        throw InputError("an etcd cluster can have either KvClients or API servers, not both");
    }
    client ? m_clients.push_back(client)
           : m_apiServers.push_back(ns3::DynamicCast<ApiServerApplication>(application));
    auto& names = described.topology.apiServers;
    auto unique = name;
    for (int number = 2; Contains(names, unique); ++number)
    {
        unique = name + "." + std::to_string(number);
    }
    names.push_back(unique);
    m_installedClients.push_back({application, unique, servers});
    node->AddApplication(application);
}

void
ProgramWorld::AddFault(FaultConfig fault)
{
    fault.since = "warmup"; // MakeFaults starts these at once, and Prepare calls it at time 0
    described.faults.push_back(std::move(fault));
}

void
ProgramWorld::OnPrepared(Observers<>::Observer observer)
{
    m_prepared.Add(std::move(observer));
}

void
ProgramWorld::OnLoadEnded(Observers<>::Observer observer)
{
    m_loadEnded.Add(std::move(observer));
}

std::vector<Endpoint>
ProgramWorld::Endpoints(const ns3::ApplicationContainer& servers) const
{
    std::vector<Endpoint> endpoints;
    for (auto server = servers.Begin(); server != servers.End(); ++server)
    {
        const auto node = (*server)->GetNode();
        if (const auto member = ns3::DynamicCast<EtcdMember>(*server))
        {
            const auto port = static_cast<std::uint16_t>(member->GetConfig().clientPort);
            endpoints.push_back({member->GetName(), node, port});
            continue;
        }
        const auto proxy = std::ranges::find(m_installedProxies, *server, &Installed::application);
        endpoints.push_back(
            ProxyEndpoint(ns3::DynamicCast<TcpProxy>(*server)->GetConfig(), proxy->name, node));
    }
    return endpoints;
}

std::vector<Endpoint>
ProgramWorld::EndpointsOf(const std::string& client) const
{
    const auto& [application, name, servers] =
        *std::ranges::find(m_installedClients, client, &Installed::name);
    const auto choice = ClientConfigOf(application).endpoints;
    auto all = Endpoints(servers);
    const auto own = std::ranges::find(all, application->GetNode(), &Endpoint::node);
    const auto attribute = application->GetInstanceTypeId().GetName() + "::Endpoints";
    if (choice == "local" && own == all.end())
    {
        throw InputError(attribute,
                         "\"local\" needs one of the helper's servers on the node of " + name);
    }
    if (choice == "proxy" && !MembersAmong(all).empty())
    {
        throw InputError(attribute, "\"proxy\" needs a helper that was given proxies, not members");
    }
    if (own != all.end() && (choice == "local" || (choice != "all" && own->relays)))
    {
        return {*own};
    }
    return all;
}

void
ProgramWorld::Prepare()
{
    described.seed = ns3::RngSeedManager::GetRun();
    DescribeMembers();
    m_apiServers.empty() ? DescribeClients() : DescribeApiServers();
    m_prepared();
    SetUpProxies();
    m_apiServers.empty() ? SetUpClients() : SetUpApiServers();
    for (auto& fault : described.faults)
    {
        // FaultHelper::Crash names a node, on which a member comes first.
        const auto node = fault.Target();
        if (!Contains(described.topology.members, node) &&
            std::ranges::count(m_installedProxies, node, &Installed::name) > 0)
        {
            fault.Set("target", PROXY_PREFIX + node);
        }
    }
    AddStopsAsFaults();
    try
    {
        MakeFaults();
    }
    catch (const std::invalid_argument& error)
    {
        throw InputError("FaultHelper", error.what());
    }
}

/// So results show them, and the end of another crash does not restart the application.
void
ProgramWorld::AddStopsAsFaults()
{
    m_ownFaults = described.faults.size();
    std::multimap<Duration, std::string> stops;
    for (const auto& member : m_members)
    {
        stops.emplace(TimeAttribute(*member, "StopTime"), member->GetName());
    }
    for (const auto& proxy : m_installedProxies)
    {
        stops.emplace(TimeAttribute(*proxy.application, "StopTime"), PROXY_PREFIX + proxy.name);
    }
    stops.erase(Duration{0}); // no stop time
    for (const auto& [time, process] : stops)
    {
        AddFault({time, {"crash", {{"target", process}}}});
    }
}

void
ProgramWorld::DescribeMembers()
{
    const bool namesLeader = std::ranges::any_of(m_installedClients, [](const Installed& client) {
        return ClientConfigOf(client.application).balancer.name == "leader-aware-responses";
    });
    for (std::size_t i = 0; i < m_members.size(); ++i)
    {
        auto& member = *m_members[i];
        member.SetConfig(WithProfiles(member.GetConfig(), m_configsAtInstall[i]));
        if (member.GetConfig().machine != m_configsAtInstall[i].machine)
        {
            throw InputError("etcdlab::EtcdMember::Machine", "it must be set before Install");
        }
        CheckMemberAttributes(described.topology.members, member.GetConfig());
        described.memberOverrides[member.GetName()] = member.GetConfig();
        if (namesLeader)
        {
            member.NameLeaderInAnswers();
        }
    }
    described.member = m_members.front()->GetConfig();
}

void
ProgramWorld::DescribeClients()
{
    std::optional<std::tuple<std::vector<std::string>, ClientConfig, WorkloadConfig>> checked;
    for (std::size_t i = 0; i < m_clients.size(); ++i)
    {
        const std::tuple settings(MembersAmong(EndpointsOf(m_installedClients[i].name)),
                                  m_clients[i]->GetClientConfig(),
                                  m_clients[i]->GetWorkloadConfig());
        if (std::exchange(checked, settings) != settings)
        {
            std::apply(CheckClientAttributes, settings);
        }
    }
    if (m_clients.empty())
    {
        return;
    }
    described.client = m_clients.front()->GetClientConfig();
    described.workload = m_clients.front()->GetWorkloadConfig();
    for (const auto& client : m_clients)
    {
        auto& watchers = described.workload.watchers;
        watchers = std::max(watchers, client->GetWorkloadConfig().watchers);
    }
}

void
ProgramWorld::DescribeApiServers()
{
    const auto config = m_apiServers.front()->GetConfig();
    if (!std::ranges::all_of(m_apiServers,
                             [&](const auto& each) { return each->GetConfig() == config; }))
    {
        throw InputError("etcdlab::ApiServer",
                         "the API servers of one cluster need the same attributes");
    }
    const auto members = MembersAmong(EndpointsOf(m_installedClients.front().name));
    described.kubernetes = CheckApiServerAttributes(members, config);
    described.client = config.client;
    described.client.tls = config.client.tls.value_or(true);
}

void
ProgramWorld::SetUpProxies()
{
    for (std::size_t i = 0; i < m_proxies.size(); ++i)
    {
        auto& proxy = *m_proxies[i];
        const auto& config = proxy.GetConfig();
        const auto& name = m_installedProxies[i].name;
        const auto members = Endpoints(m_installedProxies[i].servers);
        CheckProxyAttributes(MembersAmong(members), members.front().port, config);
        if (Contains(described.topology.members, name) &&
            config.listenPort == described.Member(name).clientPort)
        {
            throw InputError("etcdlab::TcpProxy::ListenPort",
                             "member " + name + " listens on port " +
                                 std::to_string(config.listenPort) +
                                 " of the same node: expected another port");
        }
        proxy.SetUp(
            {&m_network, ProxyTargets(config, members), described.client.tls.value_or(false)});
        FollowCpu(proxy, name);
        described.proxy = described.proxy.value_or(config);
        described.proxy->listenAddress.resize(i);
        described.proxy->listenAddress.push_back(name);
    }
}

void
ProgramWorld::SetUpClients()
{
    OnRequestBegun([this](const auto&) {
        m_begin = m_begin.value_or(Now());
        ++m_requestsBegun;
    });
    const ns3::Callback<void> finished([this] {
        if (++m_clientsFinished == m_clients.size())
        {
            Finish();
        }
    });
    for (std::size_t i = 0; i < m_clients.size(); ++i)
    {
        const auto& name = m_installedClients[i].name;
        m_clients[i]->SetUp({name, i, &m_network, EndpointsOf(name), true});
        m_clients[i]->TraceConnectWithoutContext("Finished", finished);
    }
    FollowClients();
}

void
ProgramWorld::SetUpApiServers()
{
    m_kubernetes = std::make_unique<KubernetesHelper>(m_network, described);
    for (std::size_t i = 0; i < m_apiServers.size(); ++i)
    {
        auto& application = *m_apiServers[i];
        const auto endpoints = EndpointsOf(m_installedClients[i].name);
        application.SetUp(
            m_kubernetes->Add(application.GetNode(), endpoints, application.GetStreams()));
    }
    BeginKubernetesWhenReady();
}

void
ProgramWorld::BeginKubernetesWhenReady()
{
    if (!m_kubernetes->IsReady())
    {
        RunAt(Now() + KUBERNETES_POLL, [this] { BeginKubernetesWhenReady(); });
        return;
    }
    m_begin = Now();
    BeginLoad();
    m_kubernetes->Begin([this] {
        Finish();
        for (const auto& server : m_apiServers)
        {
            server->NotifyFinished(m_kubernetes->Releases());
        }
    });
    for (const auto& server : m_apiServers)
    {
        server->NotifyBegan();
    }
}

void
ProgramWorld::Finish()
{
    if (!std::exchange(m_hasEnded, true))
    {
        m_end = Now();
        auto& faults = described.faults;
        while (faults.size() > m_ownFaults && faults.back().at >= m_end)
        {
            faults.pop_back(); // a stop after the load is no fault
        }
        m_loadEnded();
    }
}

void
ProgramWorld::EndLoad()
{
    for (std::size_t i = 0; !m_hasEnded && i < m_clients.size(); ++i)
    {
        m_clients[i]->Halt();
    }
    Finish();
}

bool
ProgramWorld::ClientsAreAlike() const
{
    constexpr int PARTS = 20; // start times are often staggered a little
    const auto tolerance = (m_end - m_begin.value_or(m_end)) / PARTS;
    const auto stopOf = [this](const KvClient& client) {
        const auto stop = TimeAttribute(client, "StopTime");
        return stop == Duration{0} ? m_end : std::min(stop, m_end);
    };
    return std::ranges::all_of(m_clients, [&](const auto& client) {
        const auto& first = *m_clients.front();
        return client->GetClientConfig() == first.GetClientConfig() &&
               client->GetWorkloadConfig() == first.GetWorkloadConfig() &&
               abs(TimeAttribute(*client, "StartTime") - TimeAttribute(first, "StartTime")) <=
                   tolerance &&
               abs(stopOf(*client) - stopOf(first)) <= tolerance;
    });
}

bool
ProgramWorld::HasLateServer() const
{
    const auto isLate = [this](const auto& server) {
        const auto start = TimeAttribute(*server, "StartTime");
        return start > m_begin.value_or(m_end) && start < m_end;
    };
    return std::ranges::any_of(m_members, isLate) || std::ranges::any_of(m_proxies, isLate);
}

} // namespace etcdlab
