// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/api-server-process.h"
#include "model/kubernetes/api-server/component-client.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab::kube
{

namespace
{

// How long a new process waits for etcd. Both were measured with kube-apiserver 1.34.3.
constexpr Duration CONNECT_LIMIT = std::chrono::seconds(20);
constexpr Duration FIRST_LIST_LIMIT =
    std::chrono::seconds(60); // The hook that repairs service IPs.

// A kubelet restarts a container at once, and after that with a back-off (pkg/kubelet/kubelet.go).
constexpr Duration FIRST_BACK_OFF = std::chrono::seconds(10);
constexpr Duration MAX_BACK_OFF = std::chrono::seconds(300);
constexpr Duration BACK_OFF_RESET = std::chrono::seconds(600);
/// To stop the container and to start the process. It is an assumption.
constexpr Duration MIN_RESTART_TIME = std::chrono::seconds(10);

} // namespace

ns3::LogComponent ApiServer::g_log("ApiServer", __FILE__);

ApiServer::ApiServer(ApiServerSetup setup, ClusterData& data)
    : m_setup(std::move(setup)),
      m_data(data),
      m_cpu(std::make_shared<Cpu>(m_setup.config.apiServer.cores)),
      m_random(ns3::Create<RandomStream>()),
      m_nextStream(m_setup.streams),
      m_access{m_setup.network,
               m_setup.node,
               m_setup.endpoints,
               m_setup.client,
               &m_setup.config.Version(),
               &m_log,
               [this] { return Random(); },
               [this] { return m_nextStream++; },
               [this] { return m_process->loops->ProgressWhenSynced(); },
               data.onWrite ? std::bind_front(data.onWrite, m_setup.number)
                            : decltype(m_access.onWrite)(),
               m_setup.config.apiServer.etcdRetries}
{
    SetEndpoints(m_setup.endpoints);
    m_process = std::make_unique<Process>(m_access, data);
    m_random->SetStream(m_nextStream++);
    Assemble();
}

ApiServer::~ApiServer()
{
    m_restart.Cancel();
    for (auto& [number, call] : m_calls)
    {
        call.timeout.Cancel();
    }
}

void
ApiServer::Assemble()
{
    for (const auto* type : m_data.types.All())
    {
        if (!type->custom && StoragesOf(*type) > 0)
        {
            Build(*type);
        }
    }
    const auto storage = [this](const char* resource) -> ResourceStorage& {
        return *m_process->resources.at(&m_data.types.Get(resource)).storages.front();
    };
    m_process->admission =
        std::make_unique<Admission>(storage("limitranges"), storage("resourcequotas"));
    m_process->eventLeases =
        std::make_unique<LeaseManager>(storage("events").Client(),
                                       m_setup.config.apiServer.eventTtl,
                                       m_setup.config.Version().eventsPerLease);
    for (auto& [type, resource] : m_process->resources)
    {
        MakeRegistry(resource);
    }
    m_process->loops = std::make_unique<ApiServerLoops>(*this);
    m_process->definitions = std::make_unique<DefinitionControllers>(*this);
    m_process->bootstrap = std::make_unique<Bootstrap>(*this);
}

int
ApiServer::StoragesOf(const ResourceType& type) const
{
    const auto& version = m_setup.config.Version();
    const auto others = version.storages;
    const auto found = std::find_if(others.begin(), others.end(), [&type](const auto& other) {
        return other.resource == type.resource;
    });
    return found != others.end()    ? found->storages
           : version.stableApisOnly ? type.stableStorages
                                    : type.storages;
}

ApiServer::Resource&
ApiServer::Build(const ResourceType& type)
{
    auto& resource = m_process->resources[&type];
    for (int i = 0; i < StoragesOf(type); ++i)
    {
        resource.storages.push_back(
            std::make_unique<ResourceStorage>(m_access, m_data.objects, type, i == 0));
    }
    m_process->built.push_back(&type);
    return resource;
}

void
ApiServer::MakeRegistry(Resource& resource)
{
    const auto addresses = Storages(m_data.types.Get("ipaddresses"));
    resource.registry = std::make_unique<RegistryStore>(
        *resource.storages.front(),
        RegistryParts{m_data,
                      *m_process->admission,
                      *m_process->eventLeases,
                      m_process->serviceIps,
                      *Storages(m_data.types.Get("pods")).front(),
                      addresses.empty() ? nullptr : addresses.front(),
                      m_access.random});
}

void
ApiServer::Start()
{
    if (!m_process)
    {
        m_process = std::make_unique<Process>(m_access, m_data);
        Assemble();
    }
    m_process->started = true;
    m_started = Now();
    EndWaiting();
    if (const auto& version = *m_access.version; version.limitsConcurrency)
    {
        m_process->levels = std::make_unique<PriorityLevels>(
            m_setup.config.apiServer.seats, version.borrowsSeats, m_data.priorityLevels);
    }
    for (const auto* resource : {"nodes", "pods"})
    {
        const auto& type = m_data.types.Get(resource);
        m_data.feed.Follow(*Storages(type).front()->GetCacher(), type);
    }
    m_process->tasks.Start(Run());
    m_data.onProcessChange();
}

void
ApiServer::Stop()
{
    EndWaiting();
    m_backOff = Duration{0};
    if (m_process)
    {
        EndProcess();
    }
}

void
ApiServer::EndProcess()
{
    m_process->listener.reset();
    for (const auto& [number, call] : std::exchange(m_calls, {}))
    {
        auto timeout = call.timeout;
        timeout.Cancel();
        ApiResult none;
        none.status = 0;
        call.done(none);
    }
    for (const auto* type : m_process->built)
    {
        for (const auto& storage : m_process->resources.at(type).storages)
        {
            if (storage->GetCacher() != nullptr)
            {
                storage->GetCacher()->Close();
            }
        }
    }
    m_process.reset();
    m_data.onProcessChange();
}

void
ApiServer::SetEndpoints(std::vector<Endpoint> endpoints)
{
    const auto local = std::ranges::find(endpoints, m_setup.node, &Endpoint::node);
    if (m_setup.config.apiServer.localEndpoint && local != endpoints.end() && endpoints.size() > 1)
    {
        endpoints.push_back(Endpoint(*local));
    }
    m_setup.endpoints = endpoints;
    m_access.endpoints = std::move(endpoints);
}

Task<>
ApiServer::Run()
{
    auto& process = *m_process;
    const auto& version = *m_access.version;
    if (!version.addressObjects)
    {
        process.serviceIps.Start();
    }
    process.nodePorts.Start();
    const auto types = process.built;
    const auto& first = process.resources.at(types.front()).storages.front()->Client();
    process.tasks.Start(ExitUnless(
        CONNECT_LIMIT, [&process, &first] { return process.listener || first.IsConnected(); }));
    for (const auto* type : types)
    {
        for (const auto& storage : process.resources.at(type).storages)
        {
            storage->Start();
            if (version.startsInSeries)
            {
                co_await storage->Client().Connected();
            }
        }
    }
    process.listener = std::make_unique<ApiListener>(*this);
    const auto* pods = Storages(m_data.types.Get("pods")).front()->GetCacher();
    process.tasks.Start(ExitUnless(FIRST_LIST_LIMIT, [pods] { return pods->Cache().IsReady(); }));
    process.loops->Connect();
    process.bootstrap->Start([&process] {
        process.definitions->Start();
        process.loops->Start();
    });
}

bool
ApiServer::IsReady() const
{
    if (!m_process || !m_process->started || !m_process->bootstrap->IsDone() ||
        !m_process->loops->IsConnected() || !m_process->definitions->IsFollowing())
    {
        return false;
    }
    const auto& resources = m_process->resources;
    return std::all_of(resources.begin(), resources.end(), [](const auto& each) {
        const auto& storages = each.second.storages;
        return std::all_of(storages.begin(), storages.end(), [](const auto& storage) {
            return storage->IsReady();
        });
    });
}

bool
ApiServer::AcceptsConnections() const
{
    return m_process && m_process->listener;
}

bool
ApiServer::PassesReadyz() const
{
    return m_process && !m_isShuttingDown && m_process->bootstrap->IsDone() &&
           (m_process->loops->EtcdResponds() || !m_setup.config.loadBalancer.checksEtcd);
}

bool
ApiServer::Accept(ByteStreamPtr stream)
{
    if (!AcceptsConnections())
    {
        return false;
    }
    m_process->listener->Accept(std::move(stream));
    return true;
}

void
ApiServer::Dial(const ns3::Ptr<ns3::Node>& from, Network::ConnectHandler connected)
{
    m_setup.network->Connect(from, m_setup.node, API_PORT, {}, std::move(connected));
}

Task<>
ApiServer::ExitUnless(Duration limit, std::function<bool()> hasSucceeded)
{
    co_await Sleep(limit);
    if (!hasSucceeded())
    {
        Exit();
    }
}

void
ApiServer::Exit()
{
    ns3::Simulator::ScheduleNow(m_process->life.Guard([this] {
        if (Now() - m_started > BACK_OFF_RESET)
        {
            m_backOff = Duration{0};
        }
        const auto delay = std::max(m_backOff, MIN_RESTART_TIME);
        m_backOff = std::clamp(2 * m_backOff, FIRST_BACK_OFF, MAX_BACK_OFF);
        m_exits.push_back({.node = "", .site = "", .start = Now()});
        m_restart = ns3::Simulator::Schedule(ToTime(delay), &ApiServer::Start, this);
        EndProcess();
    }));
}

/// It no longer waits for its kubelet, if it did.
void
ApiServer::EndWaiting()
{
    m_restart.Cancel();
    if (!m_exits.empty() && !m_exits.back().end)
    {
        m_exits.back().end = Now();
    }
}

RangeAllocator&
ApiServer::ServiceIps()
{
    return m_process->serviceIps;
}

RangeAllocator&
ApiServer::NodePorts()
{
    return m_process->nodePorts;
}

std::unique_ptr<ApiClient>
// NOLINTNEXTLINE(performance-unnecessary-value-param): The signature is released.
ApiServer::Connect(ComponentOptions options)
{
    return std::make_unique<ComponentClient>(*this, options);
}

std::size_t
ApiServer::EtcdClients() const
{
    if (!m_process)
    {
        return 0;
    }
    // Node ports, and service addresses if they are one value.
    std::size_t count =
        (m_access.version->addressObjects ? 1 : 2) + m_process->loops->EtcdClients();
    for (const auto& [type, resource] : m_process->resources)
    {
        count += resource.storages.size();
    }
    return count;
}

std::size_t
ApiServer::EtcdWatches() const
{
    if (!m_process)
    {
        return 0;
    }
    std::size_t count = 0;
    for (const auto& [type, resource] : m_process->resources)
    {
        for (const auto& storage : resource.storages)
        {
            count += storage->GetCacher() != nullptr && storage->GetCacher()->IsWatching() ? 1 : 0;
        }
    }
    return count;
}

std::vector<GrpcChannel*>
ApiServer::GetChannels() const
{
    std::vector<GrpcChannel*> channels;
    for (const auto* type : m_process ? m_process->built : std::vector<const ResourceType*>())
    {
        for (const auto& storage : m_process->resources.at(type).storages)
        {
            channels.push_back(&storage->Client().Channel());
        }
    }
    return channels;
}

std::vector<ResourceStorage*>
ApiServer::Storages(const ResourceType& type)
{
    std::vector<ResourceStorage*> all;
    const auto found = m_process->resources.find(&type);
    if (found != m_process->resources.end())
    {
        for (const auto& storage : found->second.storages)
        {
            all.push_back(storage.get());
        }
    }
    return all;
}

} // namespace etcdlab::kube
