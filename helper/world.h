// SPDX-License-Identifier: GPL-2.0-only
// From a scenario to a simulated world, and through its run.
#pragma once

#include "helper/api-server-pool.h"
#include "helper/fault-injector.h"
#include "helper/kubernetes-helper.h"
#include "helper/network-conditions.h"
#include "helper/observers.h"
#include "helper/plain-world.h"
#include "helper/watch-recorder.h"
#include "model/monitoring/prometheus.h"

#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace etcdlab
{

class LeaderController;

/// The world of any scenario: a PlainWorld with a Kubernetes cluster, faults, Prometheus, network
/// conditions, and observers.
class World : public PlainWorld
{
  public:
    /// @param scenario must have been checked, and must outlive the world
    /// @param log records the messages between nodes; nullptr: no record. Must outlive the world
    explicit World(const Scenario& scenario, MessageLog* log = nullptr);
    ~World() override;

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

    using CpuObserver = std::function<ProcessCpu::Handler(const std::string& node)>;
    /// A member, a proxy or an API server is installed on a node. The handler that the observer returns
    /// is called whenever that process has work for a core.
    void OnCpuWork(CpuObserver observer);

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
    /// The clients are about to make their first requests.
    void OnBegin(LoadObservers::Observer observer);
    /// The load begins: the next request is the first that counts.
    void OnLoad(LoadObservers::Observer observer);

    using JoinObservers = Observers<const ns3::Ptr<EtcdMember>&>;
    /// A member joins, and is about to start.
    void OnJoined(JoinObservers::Observer observer);

    /// An API server has exited, has been restarted, or has joined or left the pool.
    void OnApiServersChanged(LoadObservers::Observer observer);

    using WriteObservers =
        Observers<std::uint64_t, const kube::EtcdRequest&, const Request&, const KvReply*>;
    /// A write of a Kubernetes API server has ended. The arguments are like those of OnRequestEnded.
    void OnKubernetesWrite(WriteObservers::Observer observer);

    const ApiServerPool& GetPool() const
    {
        return m_pool;
    }

    /// The client of an initial or joining API server. It is nullptr until that has started.
    KvClient* ClientOn(const std::string& node) const;

    /// How long each event took to reach a watcher, by client number. Empty without watchers.
    const std::vector<std::vector<Duration>>& GetWatchDelays() const
    {
        return m_watchRecorder.Delays();
    }

    const std::vector<WatchRecorder::Delivery>& GetWatchDeliveries() const
    {
        return m_watchRecorder.Deliveries();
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

    /// nullptr without faults, or before the clients begin.
    const FaultInjector* GetFaults() const
    {
        return m_faults.get();
    }

    NetworkConditions& GetConditions()
    {
        return m_conditions;
    }

    /// What faults have struck so far.
    const FaultLog& GetFaultLog() const;

    /// When the first request was made that counts, in simulated time; empty before.
    std::optional<Duration> GetLoadBegin() const
    {
        return m_loadBegin;
    }

  protected:
    /// See PlainWorld.
    World(const Scenario& scenario, Wan& wan, Network& network, Accounting accounting);

    /// Connect the clients to the observers.
    void FollowClients();
    void FollowCpu(ns3::ObjectBase& process, const std::string& node);
    void MakeFaults();
    void BeginLoad();

    std::unique_ptr<KubernetesHelper> m_kubernetes; //!< may be nullptr: see GetKubernetes

  private:
    void BuildPrometheus();
    bool PlaceLeader() override;
    void BuildProxies() override;
    void BuildClients() override;
    void BuildKubernetes();
    bool ClientsAreReady() const override;
    std::string WhyClientsAreNotReady() const override;
    void Begin() override;
    std::uint64_t RequestsEnded() const override;
    void RecordWatches(KvClient& client, std::uint64_t number);
    Undo StopNode(const std::string& node, bool withoutPower);
    /// For faults that restart API servers.
    RestartableApiServers ApiServersToRestart();
    ApiServerPool::Actions PoolActions();
    void StartInPool(const std::string& node);
    std::vector<Endpoint> EndpointsNamed(const std::vector<std::string>& members) const;
    std::vector<Endpoint> EndpointsOfJoining(const std::string& node) const;
    bool AreApiServersHealthy() const;
    void FollowProcess(const ns3::Ptr<EtcdMember>& member);
    void FollowSyncs(EtcdMember& member);
    void FollowCommits(EtcdMember& member);
    void FollowTaken(EtcdMember& member);
    ns3::Ptr<EtcdMember> Join(const std::string& name);
    std::vector<ns3::Ptr<EtcdMember>> Restore(const std::vector<std::string>& members,
                                              const EtcdClusterHelper::Saved& saved);
    void FollowNewcomer(const ns3::Ptr<EtcdMember>& member);
    void FollowRevisions(const ns3::Ptr<EtcdMember>& member);

    std::unique_ptr<Prometheus> m_prometheus;
    std::unique_ptr<LeaderController> m_leaderController;
    BegunObservers m_requestBegun;
    RequestObservers m_requestEnded;
    WatchObservers m_watchNews;
    std::vector<CpuObserver> m_cpuObservers;
    SyncObservers m_synced;
    CommitObservers m_committed;
    TakenObservers m_taken;
    FaultObservers m_faultNews;
    LoadObservers m_begins;
    LoadObservers m_loadBegins;
    JoinObservers m_joined;
    WatchRecorder m_watchRecorder;
    std::unique_ptr<FaultInjector> m_faults;   //!< nullptr without faults, or before they start
    std::map<std::string, int> m_stoppedNodes; //!< by how many faults
    std::optional<Duration> m_loadBegin;
    NetworkConditions m_conditions;
    LoadObservers m_apiServersChanged;
    WriteObservers m_kubernetesWrites;
    ApiServerPool m_pool{m_scenario, PoolActions()};
    std::map<std::string, ns3::Ptr<KvClient>>
        m_joinedClients;                       //!< They only get the load of others.
    std::map<std::string, Undo> m_heldOutside; //!< Each starts the Kubernetes processes of a node.
};

} // namespace etcdlab
