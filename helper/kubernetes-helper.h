// SPDX-License-Identifier: GPL-2.0-only
// Puts the API servers of a Kubernetes cluster on nodes, and runs its other components.
#pragma once

#include "helper/scenario/scenario.h"
#include "model/base/lifetime.h"
#include "model/etcd/member/etcd-member.h"
#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/cluster/cluster.h"
#include "model/kubernetes/connection/load-balancer.h"
#include "model/kubernetes/release/release-run.h"
#include "model/simulator/random-stream.h"
#include "model/transport/wan.h"

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * The Kubernetes part of a world. Each client node has one API server; all have the same settings.
 * When all API servers are ready, kubelets, schedulers and controller managers start. After another
 * `settle`, and when the scenario's pods run, the run may begin.
 *
 * If there are several API servers, clients go through a LoadBalancer. Schedulers and controller
 * managers use the one on their node, unless the scenario says otherwise.
 */
class KubernetesHelper
{
  public:
    /// @param scenario must have a `kubernetes` block. It and the network must outlive this object
    KubernetesHelper(Network& network, const Scenario& scenario);
    ~KubernetesHelper();

    /// Start an API server, unless HoldProcesses was called for its node.
    /// @param endpoints its etcd endpoints
    void Install(const Wan& wan, const std::string& node, const std::vector<Endpoint>& endpoints);

    /// Make an API server, and do not start it. @param streams its first random stream
    kube::ApiServer& Add(const ns3::Ptr<ns3::Node>& node,
                         const std::vector<Endpoint>& endpoints,
                         std::optional<std::int64_t> streams = {});

    /// Tell it how to find etcd's leader, for faults that target it.
    void SetLeaderSource(std::function<std::string()> leader)
    {
        m_leader = std::move(leader);
    }

    /// Stop the API server on a node, or start it. It runs while nothing keeps it stopped.
    void StopApiServer(const std::string& node);
    void StartApiServer(const std::string& node);

    /// Keep the API server, scheduler and controller manager of a node stopped, until the result is called.
    Undo HoldProcesses(const std::string& node);

    /// Whether the load balancer knows an API server, and its node counts in its zone.
    void SetInCluster(const std::string& node, bool isInCluster);

    /// With `single_process`, let the processes on a member's node run only while the member does.
    /// @param exit kills the member, and returns what starts it again
    void FollowMember(const ns3::Ptr<EtcdMember>& member, std::function<Undo()> exit);

    /// Whether an API server is ready, and gets connections.
    bool IsServing(const std::string& node) const;

    /// Whether an API server is stopped only because it could not use etcd, and will try again.
    bool WaitsForEtcd(const std::string& node) const;

    /// The earliest ApiServer::LastFailedStart, or Duration::max().
    Duration FirstFailedStart() const;

    /// nullptr if the node has none.
    kube::ApiServer* ServerOn(const std::string& node) const;

    /// Implements FaultSite::StopNode.
    Undo StopNode(const std::string& node, bool withoutPower);

    /// Whether a node is down or shutting down. Its API server may still be exiting.
    bool IsNodeStopped(const std::string& node) const
    {
        return m_stoppedNodes.contains(node) && m_stoppedNodes.at(node) > 0;
    }

    /// Whether all API servers are ready and the cluster, which this call starts, has settled.
    bool IsReady();

    /// The reason why IsReady is false.
    std::string WhyNotReady() const;

    /// Begin the run: requests count, and releases start. `done` is called when it ends.
    void Begin(std::function<void()> done);

    /// Before Begin: the run also lasts until the result is called.
    std::function<void()> HoldOpen();

    /// When the run began.
    Duration GetBegin() const
    {
        return m_begin;
    }

    /// How many requests to etcd have ended, also those before Begin.
    std::uint64_t RequestsEnded() const;

    kube::ClusterData& Data()
    {
        return m_data;
    }

    const std::vector<std::unique_ptr<kube::ApiServer>>& ApiServers() const
    {
        return m_servers;
    }

    /// nullptr before the cluster starts.
    const kube::Cluster* GetCluster() const
    {
        return m_cluster.get();
    }

    /// The results of the releases so far.
    std::vector<kube::ReleaseResult> Releases() const;

    /// What has happened to the control plane, nodes and pods. The run must have begun.
    kube::ClusterHistory History() const;

  private:
    /// The arguments of FollowMember.
    struct SharedProcess
    {
        ns3::Ptr<EtcdMember> member;
        std::function<Undo()> exit;
    };

    void UpdateComponents(const std::string& node);
    void ExitProcess(const std::string& node);
    kube::ClusterConfig ConfigOfCluster(const std::vector<std::string>& controlPlane);
    kube::ApiServer* FirstNotReady() const;
    void StartCluster();
    std::unique_ptr<kube::ApiClient> Connect(const std::string& component,
                                             const std::string& place = "");
    void SetRunning(const std::string& node, bool running);
    kube::Task<> CreatePods();
    kube::Task<> Probe();
    void Power(const std::string& node, bool on);
    void EndPart();

    Network& m_network;
    const Scenario& m_scenario;
    kube::ClusterData m_data;
    std::vector<std::unique_ptr<kube::ApiServer>> m_servers;
    std::vector<std::string> m_nodes; //!< of the API servers
    const Wan* m_wan = nullptr;       //!< null in an ns-3 program
    std::function<std::string()> m_leader = [] { return ""; };
    std::unique_ptr<kube::LoadBalancer> m_balancer; //!< null with one API server
    std::size_t m_connections = 1;                  //!< made to API servers in turn
    std::map<std::string, int> m_stoppedServers;    //!< by how many faults
    std::map<std::string, int> m_stoppedNodes;      //!< likewise
    std::map<std::string, int> m_unpowered;         //!< likewise
    std::map<std::string, int> m_held;              //!< by how many calls of HoldProcesses
    std::set<std::string> m_outsideCluster;         //!< nodes that have yet to join, or have left
    std::map<std::string, SharedProcess> m_sharedProcesses; //!< by node
    std::vector<kube::NodeOutage> m_processExits;
    std::map<std::string, ns3::EventId> m_shutdowns; //!< when each API server finishes its own
    std::vector<Duration> m_cpuBefore;               //!< each API server's, at the begin
    ns3::Ptr<RandomStream> m_random;
    std::unique_ptr<kube::Cluster> m_cluster;
    std::vector<std::unique_ptr<kube::ApiClient>> m_users; //!< one for each release
    std::unique_ptr<kube::WorkloadRun> m_workload;
    Duration m_settled{0}; //!< when the cluster has settled
    Duration m_begin{0};
    int m_partsOpen = 0; //!< the run's duration, its releases, and HoldOpen
    std::function<void()> m_done;
    kube::Tasks m_tasks;
    Lifetime m_life;
};

} // namespace etcdlab
