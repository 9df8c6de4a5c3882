// SPDX-License-Identifier: GPL-2.0-only
// Puts the API servers of a Kubernetes cluster on nodes, and runs its other components.
#pragma once

#include "helper/scenario/scenario.h"
#include "model/kubernetes/api-server/api-server.h"
#include "model/kubernetes/cluster/cluster.h"
#include "model/kubernetes/release/release-run.h"
#include "model/simulator/random-stream.h"
#include "model/transport/wan.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/**
 * The Kubernetes part of a world. Each client node has one API server; all have the same settings.
 * When all API servers are ready, kubelets, scheduler and controller manager start. After another
 * `settle` the run may begin.
 *
 * Scheduler and controller manager use the first API server. All other connections are spread over
 * the API servers in turn, as by a load balancer.
 */
class KubernetesHelper
{
  public:
    /// @param scenario must have a `kubernetes` block. It and the network must outlive this object
    KubernetesHelper(Network& network, const Scenario& scenario);
    ~KubernetesHelper();

    /// Start an API server. @param endpoints its etcd endpoints
    void Install(const Wan& wan, const std::string& node, const std::vector<Endpoint>& endpoints);

    /// Make an API server, and do not start it. @param streams its first random stream
    kube::ApiServer& Add(const ns3::Ptr<ns3::Node>& node,
                         const std::vector<Endpoint>& endpoints,
                         std::optional<std::int64_t> streams = {});

    /// Whether all API servers are ready and the cluster, which this call starts, has settled.
    bool IsReady();

    /// The reason why IsReady is false.
    std::string WhyNotReady() const;

    /// Begin the run: requests count, and releases start. `done` is called when it ends.
    void Begin(std::function<void()> done);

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

  private:
    void StartCluster();
    std::unique_ptr<kube::ApiClient> Connect(const std::string& component);
    void Power(const std::string& node, bool on);
    void EndPart();

    Network& m_network;
    const Scenario& m_scenario;
    kube::ClusterData m_data;
    std::vector<std::unique_ptr<kube::ApiServer>> m_servers;
    std::size_t m_connections = 0; //!< made to API servers in turn
    ns3::Ptr<RandomStream> m_random;
    std::unique_ptr<kube::Cluster> m_cluster;
    std::vector<std::unique_ptr<kube::ApiClient>> m_users; //!< one for each release
    std::unique_ptr<kube::WorkloadRun> m_workload;
    Duration m_settled{0}; //!< when the cluster has settled
    Duration m_begin{0};
    int m_partsOpen = 0; //!< of two: the run's duration, and its releases
    std::function<void()> m_done;
};

} // namespace etcdlab
