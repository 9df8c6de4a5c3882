// SPDX-License-Identifier: GPL-2.0-only
#include "model/kubernetes/api-server/api-server-loops.h"

#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/api-server/origins.h"
#include "model/simulator/clock.h"
#include "model/workload/request-record.h"

#include <algorithm>
#include <array>
#include <utility>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

// storagebackend/factory/etcd3.go: dbMetricsMonitorJitter
constexpr Duration SIZE_INTERVAL = 30s;
constexpr double SIZE_JITTER = 0.5;
constexpr Duration PRIORITIES_INTERVAL = 60s; // registry/flowcontrol/rest/storage_flowcontrol.go
constexpr Duration REPAIR_INTERVAL = 180s;    // pkg/master/controller.go: ServiceClusterIPInterval
constexpr Duration LEASE_INTERVAL =
    10s; // pkg/controlplane: of its own lease, and its peers' address
constexpr std::uint32_t IDENTITY_BYTES = 450;
constexpr Context IDENTITY{ORIGIN_IDENTITY};
constexpr Context PEERS{ORIGIN_PEERS};
constexpr Context PRIORITY{ORIGIN_PRIORITY};
constexpr Context REPAIR{ORIGIN_REPAIR};

/// The objects that priority and fairness reads, in order.
constexpr std::array<std::pair<const char*, const char*>, 4> PRIORITIES = {
    {{"flowschemas", "exempt"},
     {"flowschemas", "catch-all"},
     {"prioritylevelconfigurations", "catch-all"},
     {"prioritylevelconfigurations", "exempt"}}};

} // namespace

ApiServerLoops::ApiServerLoops(ApiServer& server)
    : m_server(server),
      m_health(server.Access(), "health"),
      m_reconciler(server),
      m_compactor(server.Access(), server.Setup().config.apiServer.compactionInterval)
{
    const auto& version = *server.Access().version;
    if (version.informed)
    {
        m_readiness.emplace(server.Access(), "health");
    }
    if (version.peerEndpoints)
    {
        m_peerAddress.emplace(
            server.Access(), server.Data(), "peerserverleases", server.Setup().number);
    }
}

ApiServerLoops::~ApiServerLoops()
{
    m_life.End();
}

void
ApiServerLoops::Connect()
{
    m_health.Start();
    m_reconciler.Connect();
    m_compactor.Connect();
    if (m_readiness)
    {
        m_readiness->Start();
    }
    if (m_peerAddress)
    {
        m_peerAddress->Client().Start();
    }
    if (m_server.Access().version->listsFromCache)
    {
        for (std::size_t i = 0; i < m_server.Setup().endpoints.size(); ++i)
        {
            AskStatus(i);
        }
    }
}

/// storage/feature/feature_support_checker.go
bool
ApiServerLoops::ProgressWhenSynced() const
{
    return m_progressWhenSynced.size() == m_server.Setup().endpoints.size() &&
           std::all_of(m_progressWhenSynced.begin(),
                       m_progressWhenSynced.end(),
                       [](const auto& endpoint) { return endpoint.second; });
}

bool
ApiServerLoops::IsConnected() const
{
    auto& self = const_cast<ApiServerLoops&>(*this);
    return self.m_health.Channel().AllReady() && self.m_reconciler.Client().Channel().AllReady() &&
           self.m_compactor.Client().Channel().AllReady();
}

void
ApiServerLoops::Start()
{
    const auto& config = m_server.Setup().config;
    m_reconciler.Start();
    m_compactor.Start();
    std::vector<EtcdClient*> ready = {&m_health};
    if (m_readiness)
    {
        ready.push_back(&*m_readiness);
    }
    const bool onlyBalancerProbes = config.apiServer.readyzInterval == Duration(0) &&
                                    m_server.Setup().count > 1 && config.loadBalancer.checksEtcd;
    m_tasks.Start(ProbeReadiness(onlyBalancerProbes ? config.loadBalancer.checkInterval
                                                    : config.apiServer.readyzInterval,
                                 ready));
    m_tasks.Start(ProbeLiveness(config.apiServer.livezInterval));
    if (config.Version().informed)
    {
        m_tasks.Start(RenewIdentity());
    }
    if (m_peerAddress)
    {
        m_tasks.Start(
            Every(LEASE_INTERVAL, [this] { m_tasks.Start(m_peerAddress->Renew(PEERS)); }));
    }
    const auto polled = config.Version().pollsDatabaseSize ? m_server.Setup().endpoints.size() : 0;
    for (std::size_t i = 0; i < polled; ++i)
    {
        m_tasks.Start(AskSizes(i));
    }
    if (config.Version().readsPriorities)
    {
        m_tasks.Start(Every(PRIORITIES_INTERVAL, [this] { m_tasks.Start(ReadPriorities()); }));
    }
    m_tasks.Start(RepairNumbers());
}

Task<>
ApiServerLoops::Probe(std::vector<EtcdClient*> checks)
{
    RangeRequest range;
    range.key = "/registry/health";
    const Request read = range;
    const auto timeout = m_server.Setup().config.apiServer.EtcdCheckTimeout();
    for (auto* check : checks)
    {
        // Newer versions repeat the last answer for half the timeout.
        const auto last = m_probed.find(check);
        if (m_readiness && last != m_probed.end() && Now() - last->second < timeout / 2)
        {
            continue;
        }
        m_probed[check] = Now();
        const Context context{ORIGIN_PROBE, Now() + timeout};
        const EtcdClient::Result result = co_await check->Ask(read, "Range-get", context);
        m_etcdResponds = result.Ok();
    }
}

/// The next probe comes `interval` after the answer, as measured. A kubelet does not wait for it.
Task<>
ApiServerLoops::ProbeReadiness(Duration interval, std::vector<EtcdClient*> checks)
{
    while (interval > Duration(0))
    {
        co_await Probe(checks);
        co_await Sleep(interval);
    }
}

Task<>
ApiServerLoops::ProbeLiveness(Duration interval)
{
    constexpr int FAILURE_THRESHOLD = 8; // kubeadm app/util/staticpod/utils.go:LivenessProbe
    const std::vector<EtcdClient*> checks = {&m_health};
    int failures = 0;
    while (interval > Duration(0))
    {
        const auto start = Now();
        co_await Probe(checks);
        failures = m_etcdResponds ? 0 : failures + 1;
        if (failures == FAILURE_THRESHOLD)
        {
            m_server.Exit();
        }
        co_await Sleep(m_etcdResponds ? interval : start + interval - Now());
    }
}

/// The Lease that says that this API server lives (pkg/controlplane/apiserver/server.go).
Task<>
ApiServerLoops::RenewIdentity()
{
    const auto& type = m_server.Data().types.Get("leases");
    const ObjectKey key{"kube-system", "apiserver-" + std::to_string(m_server.Setup().number)};
    auto& leases = *m_server.RegistryOf(type);
    const auto lease = NewObject(type, key, IDENTITY_BYTES, LeaseBody{});
    co_await leases.Create(lease, IDENTITY);
    const ApiClient::Mutation renew = [](const Object& current) {
        auto next = current;
        ++std::get<LeaseBody>(next.body).renewals;
        return std::optional(next);
    };
    while (true)
    {
        co_await Sleep(LEASE_INTERVAL);
        m_tasks.Start(leases.Patch(key, renew, IDENTITY));
    }
}

/// clientv3/maintenance.go:Status dials the endpoint for each question.
void
ApiServerLoops::AskStatus(std::size_t endpoint)
{
    const auto& access = m_server.Access();
    auto& channel = m_statusChannels[endpoint];
    channel = std::make_unique<GrpcChannel>(*access.network,
                                            access.node,
                                            std::vector<Endpoint>{access.endpoints[endpoint]},
                                            MakeBalancer({}, {access.endpoints[endpoint]}),
                                            OptionsOf(access.config));
    EtcdRequest record;
    record.start = Now();
    record.rpc = record.kind = "Status";
    record.origin = ORIGIN_SIZE;
    record.count = -1;
    const auto body = std::make_shared<CallBody>(); // empty: its address identifies the call
    record.method = STATUS_METHOD;
    record.call = body.get();
    channel->Start();
    channel->Call({STATUS_METHOD, 0, body, false},
                  m_life.Guard([this, endpoint, record, body](const RpcResult& result) mutable {
                      record.end = Now();
                      record.responseBytes = result.response.bytes;
                      record.member = Symbol(body->sentTo);
                      record.outcome = result.Ok() ? OUTCOME_OK : Symbol(result.response.error);
                      if (const auto* reply =
                              dynamic_cast<const StatusReply*>(result.response.body.get()))
                      {
                          m_progressWhenSynced[endpoint] = reply->version.progressWhenSynced;
                      }
                      m_server.Log().Add(record);
                      m_statusChannels[endpoint]->Shutdown();
                  }));
}

Task<>
ApiServerLoops::AskSizes(std::size_t endpoint)
{
    while (true)
    {
        AskStatus(endpoint);
        const auto longer =
            m_server.Random() * SIZE_JITTER * static_cast<double>(SIZE_INTERVAL.count());
        co_await Sleep(SIZE_INTERVAL + Duration(static_cast<Duration::rep>(longer)));
    }
}

Task<>
ApiServerLoops::ReadPriorities()
{
    for (const auto& [resource, name] : PRIORITIES)
    {
        const ObjectKey key{"", name};
        auto* storage = m_server.Storages(m_server.Data().types.Get(resource)).front();
        co_await storage->GetStore().Get(key, PRIORITY);
    }
}

Task<>
ApiServerLoops::RepairNumbers()
{
    while (true)
    {
        co_await Sleep(REPAIR_INTERVAL);
        if (!m_server.Access().version->addressObjects)
        {
            m_tasks.Start(Repair(m_server.ServiceIps()));
        }
        m_tasks.Start(Repair(m_server.NodePorts()));
    }
}

/// registry/core/service/ipallocator/controller/repair.go and portallocator's: read all services,
/// then write the numbers in use.
Task<>
ApiServerLoops::Repair(RangeAllocator& numbers)
{
    const std::string everywhere;
    auto* services = m_server.Storages(m_server.Data().types.Get("services")).front();
    co_await services->List(everywhere, REPAIR);
    const std::function<bool()> all = [] { return true; };
    co_await numbers.Change(REPAIR, all);
}

} // namespace etcdlab::kube
