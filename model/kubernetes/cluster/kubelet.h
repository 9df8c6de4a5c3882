// SPDX-License-Identifier: GPL-2.0-only
// A node's kubelet: its lease, its status, its pods.
#pragma once

#include "model/kubernetes/cluster/client-limits.h"
#include "model/kubernetes/cluster/event-recorder.h"
#include "model/kubernetes/cluster/pod-worker.h"
#include "model/kubernetes/cluster/status-manager.h"
#include "model/kubernetes/versions.h"

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace etcdlab::kube
{

/**
 * pkg/kubelet/kubelet.go. It watches and runs the pods of its node. Every 10 s it renews its lease
 * (one write) and checks its node's status. It writes that after changes and every 5 min.
 */
class Kubelet : private PodHost
{
  public:
    /// What all kubelets of a site share.
    struct Common
    {
        KubeletConfig config;
        std::function<std::unique_ptr<ApiClient>(const std::string& component)> makeClient;
        const ProgramTable* programs = nullptr;
        Random random;
        const KubernetesVersion& version;
        std::string site = {};
    };

    /// @param common must outlive it
    Kubelet(const Common& common, std::string name, int number);
    ~Kubelet() override;

    void Start();

    /// The node dies: everything on it stops, and nothing is reported.
    void Crash();

    /// The node comes back and starts its containers again.
    void Restart();

    bool Running() const
    {
        return m_process != nullptr;
    }

    const std::string& Name() const
    {
        return m_name;
    }

    /// Whether it has missed a renewal of its lease.
    bool IsSilent() const;

    /// A pod of this node is new or has changed, or is gone.
    void PodChanged(const ObjectPtr& pod);
    void PodGone(const ObjectPtr& pod);

  private:
    struct Process;

    const KubeletConfig& Config() const override;
    Random Chance() const override;
    Task<> Mount(ObjectPtr pod) override;
    bool Pull(const ContainerSpec& container, std::function<void()> pulled) override;
    Duration ToRelist() const override;
    void RecordEvent(const Object& pod,
                     const std::string& reason,
                     const std::string& container) override;
    void StatusChanged(const Object& pod, const PodStatus& status) override;
    void Stopped(const Object& pod, const PodStatus& status) override;
    std::unique_ptr<Program> MakeProgram(const ObjectPtr& pod,
                                         const ContainerSpec& container) override;

    Task<> Boot();
    Task<> RenewLease();
    Task<bool> UpdateLease(ObjectPtr* lease);
    Task<ObjectPtr> EnsureLease(bool* created);
    ApiReply Heartbeat(ApiCall call);
    Task<> WatchNode();
    Task<> PullNext();

    const Common& m_common;
    std::string m_name;
    int m_number;
    int m_addresses = 0;
    std::optional<Duration> m_renewed; //!< when it last wrote its lease
    std::set<std::string> m_images;    //!< on the node; containers of one name have one image
    std::unique_ptr<Process> m_process;
};

} // namespace etcdlab::kube
