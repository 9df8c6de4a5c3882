// SPDX-License-Identifier: GPL-2.0-only
// prometheus-operator's requests to the API server.
#pragma once

#include "model/kubernetes/cluster/informer.h"
#include "model/kubernetes/cluster/program.h"
#include "model/kubernetes/cluster/work-queue.h"
#include "model/kubernetes/release/step-runner.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace etcdlab::kube
{

struct PrometheusOperatorConfig
{
    std::string release;                     //!< that it belongs to
    std::string kubelet;                     //!< service and endpoints in kube-system that it keeps
    Duration kubeletPeriod{180'000'000'000}; //!< how often it looks at them
    Duration statusPeriod{60'000'000'000};   //!< how often it refreshes each Prometheus' status
    /// Whether operators undo each other's updates of a stateful set for ever, because its input
    /// hash covers their own settings (prometheus-operator issues 4829 and 4212). Off, as in the
    /// measured run: it does not cover them.
    bool fight = false;
    /// How often it synchronises each object; later changes are ignored. Unset: no limit.
    std::optional<std::uint64_t> syncs;
};

/**
 * The requests of prometheus-operator v0.62 (pkg/prometheus/operator.go,
 * pkg/alertmanager/operator.go), in the order and with the sizes of a measured log. It watches all
 * namespaces, so each of several operators handles the objects of all releases: one Prometheus and
 * one Alertmanager at a time, without pauses. All reads go to etcd.
 */
class PrometheusOperator : public Program
{
  public:
    PrometheusOperator(ProgramContext context, PrometheusOperatorConfig config);

    void Start(std::function<void(int)> ended) override;
    void Stop() override;

    /// How often it has synchronised a Prometheus or Alertmanager.
    std::uint64_t Syncs() const
    {
        return m_syncs;
    }

  private:
    Task<> KeepKubelet();
    Task<> RefreshStatus();
    bool IsLeftAlone(const ObjectKey& key, const char* kind);
    Task<SyncResult> SyncPrometheus(ObjectKey key);
    Task<SyncResult> SyncAlertmanager(ObjectKey key);
    Task<> Ensure(std::string resource, ObjectKey key, std::uint32_t bytes, Body body);
    Task<> ListAll(std::string resource, std::string nameSpace);
    Task<> Remove(std::string resource, ObjectKey key);
    Task<> EnsureParts(ObjectKey owner, std::string kind, std::uint32_t bytes);
    Task<> EnsureSet(ObjectKey owner,
                     std::string prefix,
                     std::uint32_t bytes,
                     std::uint32_t podBytes);
    Task<> WriteStatus(ObjectKey key);

    void Follow();
    void SetChanged(const ObjectPtr& old, const ObjectPtr& now);
    std::string Hash(bool exists) const;

    std::unique_ptr<ApiClient> m_own;
    ApiClient& m_client;
    Random m_random;
    Alarm m_ended;
    PrometheusOperatorConfig m_config;
    std::uint64_t m_syncs = 0;
    std::map<std::pair<std::string, ObjectKey>, std::uint64_t> m_syncsOf;
    std::uint64_t m_content = 0;
    using Queue = WorkQueue<ObjectKey>;
    std::unique_ptr<Queue> m_prometheusQueue;
    std::unique_ptr<Queue> m_alertmanagerQueue;
    std::unique_ptr<Informer> m_prometheuses;
    std::unique_ptr<Informer> m_alertmanagers;
    std::unique_ptr<Informer> m_sets;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
