// SPDX-License-Identifier: GPL-2.0-only
// kube-scheduler or kube-controller-manager: an instance on each control-plane node, and one works.
#pragma once

#include "model/kubernetes/api/cluster-history.h"
#include "model/kubernetes/cluster/leader-election.h"

#include <map>
#include <memory>
#include <set>

namespace etcdlab::kube
{

/// An instance that cannot renew its lease exits, and its kubelet starts it again.
class ElectedComponent
{
  public:
    struct Setup
    {
        std::string name;
        /// The first one gets the lease. Without an election, it is the only one that runs.
        std::vector<std::string> nodes;
        std::optional<ElectionConfig> election; //!< Without name and identity.
        Duration restartDelay;
        Random random;
        std::function<std::unique_ptr<ApiClient>(const std::string& node)> makeClient;
        /// Starts the work of the holder, which calls `working` after it has listed.
        std::function<std::shared_ptr<void>(const std::string& node, std::function<void()> working)>
            makeProcess;
        bool releases = false;              //!< Its lease, at a shutdown.
        std::set<std::string> stopped = {}; //!< The nodes that do not run at first.
        std::function<void(const std::string& node)> onLostLease = {}; //!< It may be unset.
    };

    /// Starts it. @param terms takes its terms, and must outlive this object
    ElectedComponent(Setup setup, std::vector<LeaseTerm>& terms);

    /// A node has stopped, or has started again.
    void SetRunning(const std::string& node, bool running);

    /// Whether an instance holds the lease and has listed.
    bool IsWorking() const;

    /// A node is about to shut down in order.
    void Release(const std::string& node);

  private:
    struct Instance
    {
        std::unique_ptr<ApiClient> client;
        std::unique_ptr<LeaderElector> elector;
        std::shared_ptr<void> process;
        std::optional<std::size_t> term; //!< In m_terms, while it holds the lease.
        Tasks tasks;
    };

    void Start(const std::string& node);
    void StartMissing();
    void Lead(const std::string& node);
    void EndTerm(Instance& instance, Duration time, bool renewalFailed);
    Task<> ClearHolder(std::string holder, std::string via) const;
    Task<> Exit(std::string node);

    Setup m_setup;
    std::vector<LeaseTerm>& m_terms;
    std::map<std::string, Instance> m_instances;
    std::set<std::string> m_stopped;
    std::uint64_t m_starts = 0;
    Tasks m_releases;
};

} // namespace etcdlab::kube
