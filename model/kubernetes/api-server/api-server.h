// SPDX-License-Identifier: GPL-2.0-only
// A kube-apiserver: it answers components and keeps their objects in etcd.
#pragma once

#include "model/base/cpu.h"
#include "model/kubernetes/api-server/registry-store.h"
#include "model/kubernetes/connection/api-backend.h"
#include "model/kubernetes/connection/api-frames.h"
#include "model/simulator/random-stream.h"

#include <ns3/log.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::kube
{

class ApiServerLoops;
class Bootstrap;
class DefinitionControllers;
class LoadBalancer;

/// What an API server needs to start.
struct ApiServerSetup
{
    KubernetesConfig config;
    ClientConfig client; //!< how its etcd clients spread their calls
    Network* network = nullptr;
    ns3::Ptr<ns3::Node> node;
    std::vector<Endpoint> endpoints;
    std::uint64_t number = 0; //!< of this API server, from 0
    std::uint64_t count = 1;  //!< number of API servers
    std::int64_t streams = 0; //!< first random stream it may use
    bool listens = false;     //!< for clients on the network, at API_PORT
};

/// A component's connection to an API server.
struct ComponentOptions
{
    std::string component;           //!< its name in api-requests.csv
    std::string origin;              //!< its name in etcd-requests.csv; empty: as component
    std::optional<Duration> latency; //!< one way; unset: as in the scenario
    UserKind user = UserKind::EXEMPT;
    LoadBalancer* balancer = nullptr; //!< if set, the server is only the first choice
    ns3::Ptr<ns3::Node> from = {};    //!< if set, it connects over the network from there
};

/**
 * kube-apiserver with its default flags. Each version of each resource has a storage with its own
 * etcd client. The server keeps watch caches, answers components, does background work
 * (ApiServerLoops) and serves custom resources (DefinitionControllers). Its requests to etcd are
 * real network traffic, and so are those of clients that have a node. Requests wait for a seat
 * (PriorityLevels), and share its CPU cores.
 *
 * It can be stopped and started again, as when its flags change. Its machine, log and clients stay.
 * It exits if it starts without etcd or keeps failing /livez, and its kubelet then restarts it.
 *
 * Not modelled: authentication, webhooks.
 */
class ApiServer : public ApiBackend
{
  public:
    /// @param data must outlive it
    ApiServer(ApiServerSetup setup, ClusterData& data);
    ~ApiServer() override;
    ApiServer(const ApiServer&) = delete;
    ApiServer& operator=(const ApiServer&) = delete;

    /// Connect to etcd, fill the watch caches and create the objects that every cluster has.
    void Start();

    /// End the process. Components get no answer until the next Start, and their watches end.
    /// Its kubelet does not restart it. It need not be running.
    void Stop();

    /// Use these etcd members after the next Start. Call it between Stop and Start.
    void SetEndpoints(std::vector<Endpoint> endpoints);

    bool IsRunning() const
    {
        return m_process != nullptr;
    }

    /// True if it is connected, all its watches run and its own objects exist.
    bool IsReady() const;

    /// While it shuts down, it fails /readyz.
    void SetShuttingDown(bool is)
    {
        m_isShuttingDown = is;
    }

    bool IsShuttingDown() const
    {
        return m_isShuttingDown;
    }

    /// To cut the power, call this before Stop.
    void SetPower(bool on)
    {
        m_hasPower = on;
    }

    bool HasPower() const override
    {
        return m_hasPower;
    }

    bool AcceptsConnections() const override;
    bool PassesReadyz() const override;
    bool Accept(ByteStreamPtr stream) override;
    void Dial(const ns3::Ptr<ns3::Node>& from, Network::ConnectHandler connected) override;

    /// The times from each exit until the restart.
    const std::vector<NodeOutage>& Exits() const
    {
        return m_exits;
    }

    /// If it waits for its kubelet to restart it: when it was last started.
    std::optional<Duration> LastFailedStart() const
    {
        return m_restart.IsExpired() ? std::nullopt : std::optional(m_started);
    }

    /// The sum of all CPU time that it has used.
    Duration CpuTime() const
    {
        return m_cpuTime;
    }

    /// Make a client for a component. The server must outlive it.
    std::unique_ptr<ApiClient> Connect(ComponentOptions options);

    RequestLog& Log()
    {
        return m_log;
    }

    void OnCpuWork(ProcessCpu::Handler handler)
    {
        m_cpu.OnWork(std::move(handler));
    }

    ClusterData& Data()
    {
        return m_data;
    }

    const ApiServerSetup& Setup() const
    {
        return m_setup;
    }

    const EtcdAccess& Access() const
    {
        return m_access;
    }

    /// The number of etcd clients (each connects to each endpoint), and of running watches.
    std::size_t EtcdClients() const;
    std::size_t EtcdWatches() const;

    /// The gRPC channels of its storages. There are none while it is stopped.
    std::vector<GrpcChannel*> GetChannels() const;

    /// All storages of a type, empty if it has none yet. Requests go to the first one.
    std::vector<ResourceStorage*> Storages(const ResourceType& type);

    RangeAllocator& ServiceIps();
    RangeAllocator& NodePorts();

    // --- For ComponentClient and the server's own parts ---

    /// Handle a request: it takes processor time, then the type's registry does it. `done` gets 404
    /// if the type is not served, 504 after the time limit, and no answer if the process ends.
    void Handle(ApiCall call, std::string_view origin, ApiClient::Done done);

    /// Likewise, after it has got a seat. `done` gets 429 if it does not.
    void Serve(std::shared_ptr<const ApiCall> call, const Caller& caller, ApiClient::Done done);

    /// The process ends in an event of its own, and its kubelet restarts it after a back-off.
    void Exit();

    /// The type's registry; nullptr if it is not served. The first call for a custom type makes it.
    RegistryStore* RegistryOf(const ResourceType& type);

    /// Take processor time. @return when the work will be done
    /// @param what a name for the work: a literal
    Duration Spend(Duration work, const char* what);

    double Random()
    {
        return m_random->GetValue(0, 1);
    }

  private:
    struct Resource
    {
        std::vector<std::unique_ptr<ResourceStorage>> storages;
        std::unique_ptr<RegistryStore> registry;
    };

    /// What ends with the process.
    struct Process;

    /// A component's request that has no answer yet.
    struct OpenCall
    {
        ApiClient::Done done;
        ns3::EventId timeout;
        std::optional<std::size_t> seat; //!< the priority level in which it holds one
    };

    void Assemble();
    Task<> Run();
    void EndProcess();
    void EndWaiting();
    Task<> ExitUnless(Duration limit, std::function<bool()> hasSucceeded);
    Resource& Build(const ResourceType& type);
    void MakeRegistry(Resource& resource);
    void Execute(std::shared_ptr<const ApiCall> call, Context context, std::uint64_t number);
    Task<> Work(std::shared_ptr<const ApiCall> call, Context context, std::uint64_t number);
    void Answer(std::uint64_t number, const ApiResult& result);
    bool IsServed(const ResourceType& type);
    int StoragesOf(const ResourceType& type) const;

    ApiServerSetup m_setup;
    ClusterData& m_data;
    ProcessCpu m_cpu;
    RequestLog m_log;
    ns3::Ptr<RandomStream> m_random;
    std::int64_t m_nextStream;
    EtcdAccess m_access;
    std::map<std::uint64_t, OpenCall> m_calls; //!< by number
    std::uint64_t m_lastCall = 0;
    bool m_hasPower = true;
    bool m_isShuttingDown = false;
    std::vector<NodeOutage> m_exits; //!< They do not name the node.
    Duration m_started{0};
    Duration m_backOff{0}; //!< Of its kubelet, for the next restart.
    ns3::EventId m_restart;
    Duration m_cpuTime{0};
    std::unique_ptr<Process> m_process; //!< null while it is stopped
    static ns3::LogComponent g_log;     //!< NS_LOG=ApiServer
};

} // namespace etcdlab::kube
