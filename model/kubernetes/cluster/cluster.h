// SPDX-License-Identifier: GPL-2.0-only
// The clients of an API server in a Kubernetes cluster: kubelets, scheduler, controller manager.
#pragma once

#include "model/kubernetes/api/lost-lock.h"
#include "model/kubernetes/cluster/controller.h"
#include "model/kubernetes/cluster/kubelet.h"
#include "model/kubernetes/cluster/leader-election.h"
#include "model/kubernetes/cluster/pod-phases.h"
#include "model/kubernetes/cluster/scheduler.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::kube
{

struct ClusterConfig
{
    std::string version = "1.36"; //!< one of KUBERNETES_VERSIONS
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
};

/**
 * Everything that acts on API objects. `makeClient` makes a client for each name: "kubelet/<node>",
 * "kubelets" (watches the pods for all of them), "kube-scheduler", "kube-controller-manager"
 * (elections and informers), each controller ("deployment-controller" …) and each program.
 */
class Cluster
{
  public:
    using MakeClient = std::function<std::unique_ptr<ApiClient>(const std::string& component)>;

    Cluster(ClusterConfig config, MakeClient makeClient, Random random);
    ~Cluster();
    Cluster(const Cluster&) = delete;
    Cluster& operator=(const Cluster&) = delete;

    /// The programs that containers can run. Add them before their pods start.
    ProgramTable& Programs();

    void Start();

    /// @throws std::out_of_range if there is no such node
    Kubelet& Node(const std::string& name);
    std::vector<std::string> NodeNames() const;

    const PodPhaseRecord& Phases() const;

    /// Until now, by their starts.
    std::vector<LostLock> LostLocks() const;

  private:
    /// A component that leads or waits to lead.
    struct Component;
    struct ControllerManager;
    struct SchedulerProcess;

    void StartComponent(const std::string& name);
    void Leads(const std::string& name);
    void Lost(const std::string& name);
    std::shared_ptr<void> MakeProcess(const std::string& name);

    ClusterConfig m_config;
    MakeClient m_makeClient;
    Random m_random;
    ProgramTable m_programs;
    NameSource m_names;
    const KubernetesVersion& m_version;
    InformerFactory m_kubelets;
    PodPhaseRecord m_phases;
    Kubelet::Common m_common;
    std::map<std::string, std::unique_ptr<Kubelet>> m_nodes;
    std::map<std::string, std::unique_ptr<Component>> m_components;
    std::vector<LostLock> m_lost;
};

} // namespace etcdlab::kube
