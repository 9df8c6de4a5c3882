// SPDX-License-Identifier: GPL-2.0-only
// The clients of an API server in a Kubernetes cluster: kubelets, scheduler, controller manager.
#pragma once

#include "model/kubernetes/cluster/controller.h"
#include "model/kubernetes/cluster/elected-component.h"
#include "model/kubernetes/cluster/kubelet.h"
#include "model/kubernetes/cluster/node-record.h"
#include "model/kubernetes/cluster/pod-phases.h"
#include "model/kubernetes/cluster/scheduler.h"

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::kube
{

struct ClusterConfig
{
    std::string version = "1.36"; //!< one of KNOWN_VERSIONS
    int nodes = 2;
    std::string nodePrefix = "worker"; //!< their names are this and 1, 2 …
    KubeletConfig kubelet;
    bool scheduler = true;
    bool controllerManager = true;
    std::optional<LockType> leaderElection = LockType::LEASES; //!< of both; unset: none
    /// Each controller uses its own service account and gets a token for it first, if its version does so.
    bool serviceAccountCredentials = true;
    Duration restartDelay =
        std::chrono::seconds(10); //!< after a component has lost its lead; assumed
    LeaderElectionConfig election = {};
    /// The first one initially holds the leases.
    std::vector<ControlPlaneNode> controlPlane = {{"control-plane"}};
    /// The number of workers in each site. If there are any, `nodes` is ignored.
    std::map<std::string, std::uint64_t> sites = {};
    NodeControllerConfig nodeController = {};
    ControllerManagerConfig controllers = {};
    bool isHosted = false; //!< If so, the control-plane nodes count in no zone.
    /// Called when a scheduler or controller manager has failed to renew its lease. It may be unset.
    std::function<void(const std::string& node)> onLostLease = {};
};

/**
 * Everything that acts on API objects. `makeClient` makes a client for each name: "kubelet/<node>",
 * "observer" (watches nodes and pods for the records), "kube-scheduler", "kube-controller-manager"
 * (elections and informers), each controller ("deployment-controller" …) and each program.
 */
class Cluster
{
  public:
    using MakeClient = std::function<std::unique_ptr<ApiClient>(const std::string& component)>;

    /// @param place the control-plane node or the workers' site where it runs; may be empty
    using MakeClientAt = std::function<std::unique_ptr<ApiClient>(const std::string& component,
                                                                  const std::string& place)>;

    Cluster(ClusterConfig config, MakeClient makeClient, Random random);
    Cluster(ClusterConfig config, MakeClientAt makeClient, Random random);
    ~Cluster();
    Cluster(const Cluster&) = delete;
    Cluster& operator=(const Cluster&) = delete;

    /// The programs that containers can run. Add them before their pods start.
    ProgramTable& Programs();

    void Start();

    /// @throws std::out_of_range if there is no such node
    Kubelet& Node(const std::string& name);

    const PodPhaseRecord& Phases() const;

    /// Until now, by their starts.
    std::vector<LostLock> LostLocks() const;

    /// Until now, without what only the API servers and the load balancer know.
    ClusterHistory History() const;

    /// Whether a scheduler and a controller manager work, as far as the cluster has them.
    bool AreComponentsWorking() const;

    /// Stop or start the scheduler and the controller manager of a control-plane node.
    void SetNodeRunning(const std::string& node, bool running);
    /// A node is about to shut down in order.
    void ReleaseLeasesOf(const std::string& node);
    /// Power the workers of a site off or on.
    void SetSiteRunning(const std::string& site, bool running);

  private:
    struct ControllerManager;
    struct SchedulerProcess;

    template <class Process>
    void StartComponent(const std::string& name);

    ClusterConfig m_config;
    MakeClientAt m_makeClient;
    Random m_random;
    ProgramTable m_programs;
    NameSource m_names;
    const KubernetesVersion& m_version;
    InformerFactory m_observer;
    PodPhaseRecord m_phases;
    NodeRecord m_record;
    std::shared_ptr<NodeControl> m_nodeControl;
    std::list<Kubelet::Common> m_sites;
    std::map<std::string, std::unique_ptr<Kubelet>> m_nodes;
    std::map<std::string, std::vector<Kubelet*>> m_nodesOfSite;
    std::vector<LeaseTerm> m_terms;
    std::list<ElectedComponent> m_components;
};

} // namespace etcdlab::kube
