// SPDX-License-Identifier: GPL-2.0-only
// From a scenario to a simulated world, and through its run.
#pragma once

#include "helper/etcd-cluster-helper.h"
#include "helper/fault-injector.h"
#include "helper/kubernetes-helper.h"
#include "helper/observers.h"
#include "helper/scenario/scenario.h"
#include "helper/watch-recorder.h"
#include "model/base/errors.h"
#include "model/client/kv-client.h"
#include "model/monitoring/prometheus.h"
#include "model/proxy/tcp-proxy.h"
#include "model/transport/logging-network.h"
#include "model/transport/transport.h"

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * A simulated world: the nodes and applications of a scenario, on ns-3. ns-3 has one simulator, so
 * only one world can exist at a time. A destroyed world leaves nothing behind in ns-3.
 *
 * What happens, in order:
 * 1. The members start at time 0.
 * 2. When all members serve clients, the proxies start.
 * 3. When all proxies know the leader, the clients start and connect to their endpoints.
 * 4. When all clients are connected, they send the requests of the warm-up.
 * 5. With the first request after those the load begins. The times of faults count from here.
 * 6. The run ends with the last request.
 */
class World
{
  public:
    /// @param scenario must have been checked, and must outlive the world
    /// @param log records the messages between nodes; nullptr: no record. Must outlive the world
    explicit World(const Scenario& scenario, MessageLog* log = nullptr);
    ~World();

    World(const World&) = delete;
    World& operator=(const World&) = delete;

    /// Called ten times a simulated second, and every 30 ms where that takes longer, with the numbers of
    /// requests ended so far, and in all (0: unknown). What it throws ends the run.
    using Progress = std::function<void(std::uint64_t, std::uint64_t)>;

    /**
     * Simulate to the end.
     *
     * @throws RunError if the cluster does not become ready, if requests stop ending, or if the
     *         thesis' accounting has lost a committed entry
     * @throws raft::InvariantViolation if Raft breaks a promise; the message names members and seed
     */
    void Run(const Progress& progress = {});

    /// After Run: simulate for this long without new requests, so that unfinished work can settle.
    void RunOn(Duration time);

    // Each function On… adds an observer. Call them before Run.

    using BegunObservers = Observers<const RequestRecord&>;
    /// A client makes a request. Its record has no end yet.
    void OnRequestBegun(BegunObservers::Observer observer);

    using RequestObservers =
        Observers<std::uint64_t, const RequestRecord&, const Request&, const KvReply*>;
    /// A client's request has ended. Arguments: the client's number, from 0; the answer may be nullptr.
    void OnRequestEnded(RequestObservers::Observer observer);

    using WatchObservers = Observers<std::uint64_t, const WatchNews&>;
    /// A client's watch has news. The first argument is the client's number, from 0.
    void OnWatch(WatchObservers::Observer observer);

    using CpuObservers = Observers<const std::string&, const CpuWork&>;
    /// A member, a proxy or an API server has work for a core. The first argument is its node.
    void OnCpuWork(CpuObservers::Observer observer);

    using SyncObservers = Observers<const std::string&, Duration, const std::vector<raft::Entry>&>;
    /// A member starts to sync its log. Arguments: the member, how long it takes, the entries.
    void OnSync(SyncObservers::Observer observer);

    using CommitObservers = Observers<const std::string&, Duration>;
    /// A member's backend has committed. Arguments: the member, how long it took.
    void OnCommit(CommitObservers::Observer observer);

    using TakenObservers = Observers<const std::string&, const MessagePtr&, std::uint64_t>;
    /// A member takes a client's request. Arguments: the member, the body of the call, the member's id for it
    /// (EtcdServer::Handle).
    void OnTaken(TakenObservers::Observer observer);

    using FaultObservers = Observers<const FaultRecord&>;
    /// A fault strikes, or heals.
    void OnFault(FaultObservers::Observer observer);

    using LoadObservers = Observers<>;
    /// The load begins: the next request is the first that counts.
    void OnLoad(LoadObservers::Observer observer);

    using JoinObservers = Observers<const ns3::Ptr<EtcdMember>&>;
    /// A member joins, and is about to start.
    void OnJoined(JoinObservers::Observer observer);

    /// How long each event took to reach a watcher, by client number. Empty without watchers.
    const std::vector<std::vector<Duration>>& GetWatchDelays() const
    {
        return m_watchRecorder.Delays();
    }

    const Scenario& GetScenario() const
    {
        return m_scenario;
    }

    /// The initial members, then those that joined, in the order in which they joined.
    const std::vector<ns3::Ptr<EtcdMember>>& GetMembers() const
    {
        return m_members;
    }

    /// Empty until they start.
    const std::vector<ns3::Ptr<TcpProxy>>& GetProxies() const
    {
        return m_proxies;
    }

    /// Empty until they start.
    const std::vector<ns3::Ptr<KvClient>>& GetClients() const
    {
        return m_clients;
    }

    /// nullptr if the scenario has none.
    const Prometheus* GetPrometheus() const
    {
        return m_prometheus.get();
    }

    /// nullptr without a Kubernetes cluster, or before it starts.
    KubernetesHelper* GetKubernetes()
    {
        return m_kubernetes.get();
    }

    const KubernetesHelper* GetKubernetes() const
    {
        return m_kubernetes.get();
    }

    Wan& GetWan()
    {
        return m_wan;
    }

    Network& GetNetwork()
    {
        return m_network;
    }

    /// nullptr without a log.
    LoggingNetwork* GetLogging()
    {
        return m_logging.get();
    }

    /// nullptr without faults, or before the clients begin.
    const FaultInjector* GetFaults() const
    {
        return m_faults.get();
    }

    /// What faults have struck so far.
    const FaultLog& GetFaultLog() const;

    const raft::InvariantChecker& GetChecker() const
    {
        return m_cluster.GetChecker();
    }

    /// The cluster, and those that operators have begun with its data, by number.
    const EtcdClusterHelper::Clusters& GetClusters() const
    {
        return m_cluster.GetClusters();
    }

    /// When the clients began, in simulated time; empty before.
    std::optional<Duration> GetBegin() const
    {
        return m_begin;
    }

    /// When the first request was made that counts, in simulated time; empty before.
    std::optional<Duration> GetLoadBegin() const
    {
        return m_loadBegin;
    }

    /// When the last request ended, in simulated time.
    Duration GetEnd() const
    {
        return m_end;
    }

  private:
    void BuildNetwork();
    void BuildPrometheus();
    void BuildProxies();
    void BuildClients();
    void BuildKubernetes();
    bool ClientsAreReady() const;
    void RecordWatches(KvClient& client, std::uint64_t number);
    std::vector<Endpoint> EndpointsOf(const std::string& client) const;
    /// Start the next phase if everything in this one is ready; else check again soon.
    void Advance();
    void Begin();
    void MakeFaults();
    void BeginLoad();
    void FollowPower(const FaultRecord& fault);
    /// For faults that restart API servers.
    RestartableApiServers ApiServersToRestart();
    void FollowCpu(ns3::ObjectBase& process, const std::string& node);
    void FollowSyncs(EtcdMember& member);
    void FollowCommits(EtcdMember& member);
    void FollowTaken(EtcdMember& member);
    ns3::Ptr<EtcdMember> Join(const std::string& name);
    std::vector<ns3::Ptr<EtcdMember>> Restore(const std::vector<std::string>& members,
                                              const EtcdClusterHelper::Saved& saved);
    void FollowNewcomer(const ns3::Ptr<EtcdMember>& member);
    void FollowRevisions(const ns3::Ptr<EtcdMember>& member);
    void ReportProgress(const Progress& progress);
    /// End the run if no request has ended since the last call.
    void WatchStall(std::uint64_t endedBefore);
    std::uint64_t RequestsEnded() const;
    std::string WhyNotReady() const;

    const Scenario& m_scenario;
    std::unique_ptr<Transport> m_transport;
    Wan& m_wan;
    std::unique_ptr<LoggingNetwork> m_logging; //!< nullptr without a log
    Network& m_network;
    EtcdClusterHelper m_cluster;
    std::vector<ns3::Ptr<EtcdMember>> m_members;
    std::unique_ptr<Prometheus> m_prometheus;
    std::vector<ns3::Ptr<TcpProxy>> m_proxies;
    std::vector<Endpoint> m_proxyEndpoints; //!< in the order of m_proxies
    std::vector<ns3::Ptr<KvClient>> m_clients;
    std::unique_ptr<KubernetesHelper> m_kubernetes; //!< may be nullptr: see GetKubernetes
    BegunObservers m_requestBegun;
    RequestObservers m_requestEnded;
    WatchObservers m_watchNews;
    CpuObservers m_cpuWork;
    SyncObservers m_synced;
    CommitObservers m_committed;
    TakenObservers m_taken;
    FaultObservers m_faultNews;
    LoadObservers m_loadBegins;
    JoinObservers m_joined;
    WatchRecorder m_watchRecorder;
    std::unique_ptr<FaultInjector> m_faults; //!< nullptr without faults, or before they start
    std::size_t m_clientsDone = 0;
    enum class Phase
    {
        MEMBERS, //!< the members have been started
        PROXIES,
        CLIENTS,
        WORKLOAD
    };

    Phase m_phase = Phase::MEMBERS;
    bool m_stalled = false;
    Duration m_progressInterval{1'000'000};                  //!< simulated
    std::chrono::steady_clock::time_point m_progressed = {}; //!< when progress was last reported
    std::optional<Duration> m_begin;
    std::optional<Duration> m_loadBegin;
    Duration m_end{0};
};

} // namespace etcdlab
