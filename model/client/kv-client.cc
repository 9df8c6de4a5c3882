// SPDX-License-Identifier: GPL-2.0-only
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

/// Between two requests of a closed loop while the client's machine has no power, or its process is
/// down.
constexpr Duration DOWN_PAUSE = std::chrono::seconds(1);
constexpr Duration CONNECT_POLL = std::chrono::milliseconds(10);
/// A client that begins itself waits this long for all its endpoints, and then uses those it has.
constexpr Duration CONNECT_LIMIT = std::chrono::seconds(10);
/// When a client stops, a request is overdue if it has waited twice as long as the slowest success took,
/// within these bounds. The upper one exceeds etcd's own timeout (MemberConfig::RequestTimeout).
constexpr Duration OVERDUE_AT_LEAST = std::chrono::seconds(1);
constexpr Duration OVERDUE_AT_MOST = std::chrono::seconds(10);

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
    const auto isReady = [](const Connection& each) { return each.channel->AllReady(); };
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
KvClient::OnLoad(std::function<void()> handler)
{
    m_load = std::move(handler);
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

void
KvClient::OnBegun(std::function<void(const RequestRecord&)> handler)
{
    m_begun = std::move(handler);
}

void
KvClient::OnEnded(EndedHandler handler)
{
    m_ended = std::move(handler);
}

const std::vector<RequestRecord>&
KvClient::Records() const
{
    return m_records;
}

std::vector<RequestRecord>
KvClient::TakeRecords()
{
    return std::exchange(m_records, {});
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
KvClient::Halt()
{
    if (m_overdue)
    {
        return;
    }
    Duration slowest{0};
    for (const auto& record : m_records)
    {
        slowest = record.outcome == "ok" ? std::max(slowest, record.end - record.start) : slowest;
    }
    m_overdue = Now() - std::clamp(2 * slowest, OVERDUE_AT_LEAST, OVERDUE_AT_MOST);
    m_abandoned = Now();
    m_next.Cancel();
    m_last.Cancel();
    EndProcess();
    Finish();
}

void
KvClient::Finish()
{
    if (m_done)
    {
        m_done();
    }
    if (!std::exchange(m_hasFinished, true))
    {
        m_finishedTrace();
    }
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

std::uint64_t
KvClient::GetTotal() const
{
    const auto* script = m_workload ? m_workload->GetScript() : nullptr;
    return script ? script->preload + script->requests
                  : m_workloadConfig.warmup + m_workloadConfig.count;
}

std::uint64_t
KvClient::GetMeasuredSoFar() const
{
    return m_issued - std::min(m_issued, m_workloadConfig.warmup);
}

void
KvClient::EndAfter(std::uint64_t count)
{
    if (count >= m_workloadConfig.count)
    {
        return;
    }
    m_workloadConfig.count = count;
    if (m_issued == GetTotal())
    {
        m_next.Cancel();
    }
    if (m_completed == GetTotal())
    {
        Finish();
    }
}

void
KvClient::Abandon(Duration end)
{
    m_abandoned = end;
    EndAfter(GetMeasuredSoFar());
    EndProcess();
}

void
KvClient::Begin(std::function<void()> done)
{
    m_done = std::move(done);
    if (std::exchange(m_hasBegun, true) && m_setup.beginsItself)
    {
        return;
    }
    m_begin = Now();
    if (m_workloadConfig.duration > Duration{0})
    {
        m_workloadConfig.count = static_cast<std::uint64_t>(WorkloadConfig::MOST_REQUESTS);
    }
    else
    {
        // A program may ask for many more than it makes before its stop time.
        m_records.reserve(m_setup.beginsItself ? 0 : GetTotal());
    }
    if (m_workload->GetScript())
    {
        NextOfScript(0);
        return;
    }
    if (m_workloadConfig.rate > 0)
    {
        m_arrivals.emplace(m_workloadConfig,
                           [random = m_random] { return random->GetValue(0, 1); });
        IssueAtRate();
        return;
    }
    const auto first = std::min(m_workloadConfig.concurrency, GetTotal());
    for (std::uint64_t i = 0; i < first; ++i)
    {
        Issue(m_issued++, i);
    }
}

void
KvClient::IssueAtRate()
{
    const auto number = m_issued++;
    Issue(number, number);
    if (m_issued < GetTotal())
    {
        const auto when = m_begin + m_arrivals->Next();
        m_next = ns3::Simulator::Schedule(ToTime(when - Now()), &KvClient::IssueAtRate, this);
    }
}

void
KvClient::Issue(std::uint64_t number, std::uint64_t chain)
{
    if (number == m_workloadConfig.warmup && m_workloadConfig.duration > Duration{0})
    {
        m_last = ns3::Simulator::Schedule(ToTime(m_workloadConfig.duration),
                                          [this] { EndAfter(GetMeasuredSoFar()); });
    }
    Send(m_workload->Next(), number < m_workloadConfig.warmup, chain);
}

/// @param chain of a script, or of a closed loop. It keeps to one connection
void
KvClient::Send(Operation operation, bool warmup, std::uint64_t chain)
{
    if (m_overdue)
    {
        return;
    }
    if (!warmup && m_load)
    {
        std::exchange(m_load, nullptr)();
    }
    if (!m_power || !m_runs)
    {
        ns3::Simulator::ScheduleNow(&KvClient::GoOn, this, chain);
        return;
    }
    if (m_leases)
    {
        m_leases->Attach(operation.request);
    }
    RequestRecord record;
    record.start = Now();
    record.operation = operation.name;
    record.client = m_setup.name;
    record.warmup = warmup;
    auto call = MakeCall(std::move(operation.request));
    record.requestBytes = call.bytes;
    record.method = call.method;
    record.call = call.body.get();
    if (m_begun)
    {
        m_begun(record);
    }
    const auto body = call.body;
    const bool repeatable = // clientv3/retry.go
        std::holds_alternative<RangeRequest>(static_cast<const KvCall&>(*body).request);
    m_connections[chain % m_connections.size()].interceptor->Call(
        std::move(call), repeatable, [this, record, body, chain](const RpcResult& result) {
            Ended(record, static_cast<const KvCall&>(*body), result, chain);
        });
}

void
KvClient::Ended(RequestRecord record,
                const KvCall& call,
                const RpcResult& result,
                std::uint64_t chain)
{
    record.end = m_abandoned.value_or(Now());
    record.responseBytes = result.response.bytes;
    const auto* reply = dynamic_cast<const KvReply*>(result.response.body.get());
    if (reply != nullptr)
    {
        record.member = reply->member;
        m_workload->OnResponse(call.request, reply->response);
    }
    else
    {
        record.member = call.sentTo;
        record.outcome = m_abandoned ? NEVER_COMPLETED
                         : result.response.error.empty()
                             ? std::string(GrpcCodeName(result.response.code))
                             : result.response.error;
    }
    NS_LOG_INFO(record.client << ": " << record.operation << " took "
                              << Milliseconds(record.end - record.start) << " ms, "
                              << record.outcome << (record.member.empty() ? "" : " via ")
                              << record.member);
    const bool counts = !m_overdue || record.start < *m_overdue;
    if (counts)
    {
        m_requestTrace(record);
    }
    if (m_ended)
    {
        m_ended(record, call.request, reply);
    }
    if (!m_power)
    {
        record.end = m_powerSince;
        record.outcome = "the API server lost power";
    }
    // The requests that are lost with the power show an outage only if they were overdue.
    if (counts && (m_power || record.end - record.start >= OVERDUE_AT_LEAST))
    {
        m_records.push_back(std::move(record));
    }
    if (!m_overdue)
    {
        GoOn(chain);
    }
}

void
KvClient::GoOn(std::uint64_t chain)
{
    ++m_completed;
    if (m_workload->GetScript())
    {
        if (m_completed < GetTotal())
        {
            NextOfScript(chain);
        }
        else
        {
            Finish();
        }
        return;
    }
    if (m_workloadConfig.rate == 0 && m_issued < GetTotal())
    {
        // A time without power or process must not use up all requests that there are to make.
        const auto pause = m_power && m_runs ? m_workloadConfig.thinkTime : DOWN_PAUSE;
        ns3::Simulator::Schedule(ToTime(pause), &KvClient::Issue, this, m_issued++, chain);
    }
    else if (m_completed == GetTotal())
    {
        Finish();
    }
}

/// Makes the preload's requests one by one. After them, starts all chains, or the requests that
/// have logged times. Later makes the chain's next request.
void
KvClient::NextOfScript(std::uint64_t chain)
{
    const auto& script = *m_workload->GetScript();
    if (m_issued < script.preload)
    {
        ++m_issued;
        Send(m_workload->Next(), true, 0);
        return;
    }
    if (m_completed == script.preload)
    {
        m_begin = Now();
        for (std::uint64_t i = 0; i < script.chains; ++i)
        {
            IssueOfChain(i);
        }
        if (script.chains == 0)
        {
            IssueAsLogged();
        }
    }
    else if (script.chains > 0 && m_workload->HasNext(chain))
    {
        ns3::Simulator::Schedule(
            ToTime(m_workloadConfig.thinkTime), &KvClient::IssueOfChain, this, chain);
    }
}

void
KvClient::IssueAsLogged()
{
    const auto wait = m_begin + m_workload->NextAt() - Now();
    if (wait > Duration(0))
    {
        m_next = ns3::Simulator::Schedule(ToTime(wait), &KvClient::IssueAsLogged, this);
        return;
    }
    ++m_issued;
    Send(m_workload->Next(), false, 0);
    if (m_issued < GetTotal())
    {
        m_next = ns3::Simulator::ScheduleNow(&KvClient::IssueAsLogged, this);
    }
}

void
KvClient::IssueOfChain(std::uint64_t chain)
{
    ++m_issued;
    Send(m_workload->NextOf(chain), false, chain);
}

} // namespace etcdlab
