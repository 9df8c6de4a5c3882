// SPDX-License-Identifier: GPL-2.0-only
// The life cycle of a KvClient: its connections, watches and leases, its process and its power.
#include "model/client/kv-client.h"

#include "model/client/lease-load.h"
#include "model/client/watch-load.h"
#include "model/simulator/clock.h"
#include "model/simulator/config-attributes.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

constexpr Duration CONNECT_POLL = std::chrono::milliseconds(10);
/// A client that begins itself waits this long for all its endpoints, and then uses those it has.
constexpr Duration CONNECT_LIMIT = std::chrono::seconds(10);

} // namespace

NS_OBJECT_ENSURE_REGISTERED(KvClient);
ns3::LogComponent KvClient::g_log("KvClient", __FILE__);

ns3::TypeId
KvClient::GetTypeId()
{
    static ns3::TypeId tid = [] {
        auto type = ns3::TypeId("etcdlab::KvClient")
                        .SetParent<ns3::Application>()
                        .SetGroupName("etcdlab")
                        .AddConstructor<KvClient>()
                        .AddTraceSource("Request",
                                        "A request has ended. Argument: its record.",
                                        ns3::MakeTraceSourceAccessor(&KvClient::m_requestTrace),
                                        "etcdlab::RequestRecord::TracedCallback")
                        .AddTraceSource(
                            "Finished",
                            "The last request has ended, or the client was stopped before that.",
                            ns3::MakeTraceSourceAccessor(&KvClient::m_finishedTrace),
                            "etcdlab::KvClient::FinishedTracedCallback");
        AttributeDeclarer(type, &KvClient::m_clientConfig);
        AttributeDeclarer(type, &KvClient::m_workloadConfig);
        return type;
    }();
    return tid;
}

KvClient::KvClient()
    : m_random(ns3::Create<RandomStream>()),
      m_retryRandom(ns3::Create<RandomStream>())
{
}

KvClient::~KvClient() = default;

void
KvClient::SetConfig(const ClientConfig& client, const WorkloadConfig& workload)
{
    m_clientConfig = client;
    m_workloadConfig = workload;
}

void
KvClient::SetUp(ClientSetup setup)
{
    m_setup = std::move(setup);
    m_name = m_setup.name;
    SetUpChannels();
    AssignChannelStreams();
    const WorkloadContext context{
        m_workloadConfig, m_setup.number, [random = m_random] { return random->GetValue(0, 1); }};
    m_workload = WorkloadRegistry::Make(m_workloadConfig.type, context);
    SetUpLoads();
}

void
KvClient::SetUpChannels()
{
    m_connections.clear();
    m_connections.resize(m_workloadConfig.connections);
    auto endpoints = m_setup.endpoints;
    for (auto& [channel, interceptor] : m_connections)
    {
        channel = std::make_unique<GrpcChannel>(*m_setup.network,
                                                GetNode(),
                                                endpoints,
                                                MakeBalancer(m_clientConfig, endpoints),
                                                OptionsOf(m_clientConfig));
        // etcd's clients shuffle their endpoints, so they do not all turn to one member at a time.
        if (m_clientConfig.balancer.name == "round-robin" && !endpoints.empty())
        {
            std::rotate(endpoints.begin(), endpoints.begin() + 1, endpoints.end());
        }
        std::optional<RetryPolicy> retry;
        if (m_clientConfig.retry == "clientv3")
        {
            retry.emplace(m_setup.endpoints.size(),
                          [random = m_retryRandom] { return random->GetValue(0, 1); });
        }
        interceptor =
            std::make_unique<UnaryInterceptor>(*channel, std::move(retry), m_clientConfig.timeout);
    }
}

GrpcChannel&
KvClient::FirstChannel() const
{
    return *m_connections.front().channel;
}

void
KvClient::SetUpLeases()
{
    const auto& workload = m_workloadConfig;
    if (workload.leases > 0)
    {
        const auto seconds = std::chrono::ceil<std::chrono::seconds>(workload.leaseTtl).count();
        m_leases = std::make_unique<LeaseLoad>(FirstChannel(), workload.leases, seconds);
    }
}

/// Watches and leases start when all endpoints are connected.
void
KvClient::SetUpLoads()
{
    const auto& workload = m_workloadConfig;
    if (workload.watchers > 0)
    {
        const std::string prefix = "/"; // all workloads' keys have it
        m_watches = std::make_unique<WatchLoad>(
            FirstChannel(), workload.watchers, prefix, PrefixEnd(prefix));
        OnWatch(m_watchNews);
    }
    SetUpLeases();
    if (m_watches || m_leases)
    {
        FirstChannel().OnChange([this, started = false]() mutable {
            if (!FirstChannel().AllReady() || std::exchange(started, true))
            {
                return;
            }
            if (m_watches)
            {
                m_watches->Start();
            }
            if (m_leases)
            {
                m_leases->Start();
            }
        });
    }
}

bool
KvClient::IsConnected() const
{
    const auto isReady = [](const Connection& each) {
        return each.channel->AllReady() && each.channel->HasBalancerActed();
    };
    return std::all_of(m_connections.begin(), m_connections.end(), isReady) &&
           (!m_watches || m_watches->IsReady()) && (!m_leases || m_leases->IsReady());
}

void
KvClient::OnWatch(std::function<void(const WatchNews&)> handler)
{
    m_watchNews = std::move(handler);
    if (m_watches && m_watchNews)
    {
        m_watches->OnNews(m_watchNews);
    }
}

void
KvClient::SetPower(bool on)
{
    if (on == m_power)
    {
        return;
    }
    if (on && m_runs && m_hasBegun) // a real API server is a new process now
    {
        EndProcess();
        StartProcess(m_setup.endpoints);
    }
    m_power = on;
    m_powerSince = Now();
}

void
KvClient::EndProcess()
{
    m_runs = false;
    if (m_watches)
    {
        m_watches->Stop();
    }
    m_leases.reset(); // they run out
    for (auto& [channel, interceptor] : m_connections)
    {
        interceptor->Shutdown();
        channel->Shutdown();
    }
}

void
KvClient::StartProcess(std::vector<Endpoint> endpoints)
{
    m_runs = true;
    m_setup.endpoints = std::move(endpoints);
    SetUpChannels();
    AssignChannelStreams();
    StartApplication();
    if (m_watches)
    {
        m_watches->GoOn(FirstChannel());
    }
    SetUpLeases();
    if (m_leases)
    {
        m_leases->Start();
    }
}

bool
KvClient::IsRunning() const
{
    return m_power && m_runs;
}

std::vector<GrpcChannel*>
KvClient::GetChannels() const
{
    std::vector<GrpcChannel*> channels;
    for (const auto& connection : m_connections)
    {
        channels.push_back(connection.channel.get());
    }
    return channels;
}

std::int64_t
KvClient::AssignStreams(std::int64_t stream)
{
    m_streams = stream;
    m_random->SetStream(stream);
    m_retryRandom->SetStream(stream + 2);
    AssignChannelStreams();
    return 2 + static_cast<std::int64_t>(m_workloadConfig.connections);
}

/// The first channel's stream comes before that of the retries, and the others' after it. Helpers
/// leave 100 streams to each client, so further channels use a distant block of their own.
void
KvClient::AssignChannelStreams()
{
    constexpr std::int64_t ADJACENT = 98;
    for (std::size_t i = 0; m_streams && i < m_connections.size(); ++i)
    {
        const auto number = static_cast<std::int64_t>(i);
        const auto first = number < ADJACENT ? *m_streams : (*m_streams + 1) << 32;
        m_connections[i].channel->AssignStreams(first + (i == 0 ? 1 : 2 + number));
    }
}

void
KvClient::DoDispose()
{
    Disconnect();
    m_watches.reset();
    m_leases.reset();
    m_connections.clear();
    m_workload.reset();
    m_done = nullptr;
    ns3::Application::DoDispose();
}

void
KvClient::StartApplication()
{
    for (auto& connection : m_connections)
    {
        connection.channel->Start();
    }
    if (m_setup.beginsItself)
    {
        BeginWhenConnected(Now() + CONNECT_LIMIT);
    }
}

void
KvClient::BeginWhenConnected(Duration deadline)
{
    if (m_hasBegun || m_overdue)
    {
        return;
    }
    if (IsConnected() || Now() >= deadline)
    {
        Begin(nullptr);
        return;
    }
    ns3::Simulator::Schedule(ToTime(CONNECT_POLL), &KvClient::BeginWhenConnected, this, deadline);
}

void
KvClient::StopApplication()
{
    m_setup.beginsItself ? Halt() : Disconnect();
}

void
KvClient::Disconnect()
{
    m_next.Cancel();
    m_last.Cancel();
    if (m_watches)
    {
        m_watches->Stop();
    }
    if (m_leases)
    {
        m_leases->Stop();
    }
    for (auto& [channel, interceptor] : m_connections)
    {
        interceptor->Abort();
        channel->Abort();
    }
}

} // namespace etcdlab
