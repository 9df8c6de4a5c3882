// SPDX-License-Identifier: GPL-2.0-only
// pkg/controller/statefulset/stateful_set_control.go of Kubernetes 1.20, for OrderedReady
#include "model/kubernetes/cluster/controller.h"

#include <string>

namespace etcdlab::kube
{

namespace
{

class StatefulSetController : public QueueController
{
  public:
    explicit StatefulSetController(ControllerContext& context)
        : QueueController(context, "statefulset-controller", 5),
          m_sets(context.informers.For("statefulsets")),
          m_revisions(context.informers.For("controllerrevisions")),
          m_pods(context.informers.For("pods"))
    {
        m_sets.OnChange([this](const ObjectPtr& set) { m_queue.Add(set->key); });
        m_pods.OnChange([this](const ObjectPtr& pod) { AddOwner(m_sets, *pod); });
    }

  private:
    Task<SyncResult> Sync(ObjectKey key) override
    {
        const auto set = m_sets.Get(key);
        if (!set || set->deletionTimestamp)
        {
            co_return SyncResult::DONE;
        }
        const auto hash = std::to_string(WorkloadOf(*set).hash);
        const ObjectKey revision{key.nameSpace, key.name + "-" + hash};
        if (!m_revisions.Get(revision))
        {
            const ApiResult created =
                co_await Create(*m_client, MakeRevision(m_client->Types(), *set, revision));
            if (!created.Ok() && created.reason != "AlreadyExists")
            {
                co_return SyncResult::AGAIN;
            }
        }
        auto status = StatusOf(*set, hash);
        const SyncResult moved = co_await Move(set, hash, &status);
        const SyncResult updated = co_await UpdateWorkloadStatus(*m_client, set, status);
        co_return moved == SyncResult::AGAIN ? moved : updated;
    }

    ObjectPtr PodAt(const Object& set, int ordinal) const
    {
        return m_pods.Get({set.key.nameSpace, set.key.name + "-" + std::to_string(ordinal)});
    }

    static bool UpToDate(const Object& pod, const std::string& hash)
    {
        const auto label = pod.labels.find("controller-revision-hash");
        return label != pod.labels.end() && label->second == hash;
    }

    WorkloadStatus StatusOf(const Object& set, const std::string& hash) const
    {
        WorkloadStatus status;
        status.observedGeneration = set.generation;
        for (const auto& pod : m_pods.ControlledBy(set.uid))
        {
            const int ready = PodOf(*pod).status.ready ? 1 : 0;
            ++status.replicas;
            status.ready += ready;
            status.available += ready;
            status.updated += UpToDate(*pod, hash) ? 1 : 0;
        }
        return status;
    }

    /// The last pod beyond the wanted number; nullptr if there is none.
    ObjectPtr LastSurplus(const Object& set) const
    {
        ObjectPtr last;
        int highest = WorkloadOf(set).replicas - 1;
        for (const auto& pod : m_pods.ControlledBy(set.uid))
        {
            const int ordinal = std::stoi(pod->key.name.substr(set.key.name.size() + 1));
            if (ordinal > highest)
            {
                highest = ordinal;
                last = pod;
            }
        }
        return last;
    }

    /// One step. Create the first missing pod, once all pods before it are ready. If none is
    /// missing, delete the last surplus pod, or else the last outdated one.
    Task<SyncResult> Move(ObjectPtr set, std::string hash, WorkloadStatus* status)
    {
        const int replicas = WorkloadOf(*set).replicas;
        for (int ordinal = 0; ordinal < replicas; ++ordinal)
        {
            const auto pod = PodAt(*set, ordinal);
            if (!pod)
            {
                auto next = MakePod(m_client->Types(), *set);
                next.key.name = set->key.name + "-" + std::to_string(ordinal);
                next.labels["controller-revision-hash"] = hash;
                const ApiResult created = co_await Create(*m_client, next);
                if (!created.Ok())
                {
                    co_return SyncResult::AGAIN;
                }
                m_events.Record(*set, "SuccessfulCreate", next.key.name);
                ++status->replicas;
                ++status->updated;
                co_return SyncResult::DONE;
            }
            const auto phase = PodOf(*pod).status.phase;
            if (phase == PodPhase::FAILED && !pod->deletionTimestamp)
            {
                const SyncResult deleted = co_await Remove(set, pod);
                co_return deleted;
            }
            if (pod->deletionTimestamp || !PodOf(*pod).status.ready)
            {
                co_return SyncResult::DONE;
            }
        }
        if (const auto last = LastSurplus(*set))
        {
            const SyncResult deleted = co_await Remove(set, last);
            co_return deleted;
        }
        for (int ordinal = replicas - 1; ordinal >= 0; --ordinal)
        {
            const auto pod = PodAt(*set, ordinal);
            if (!UpToDate(*pod, hash))
            {
                const SyncResult deleted = co_await Remove(set, pod);
                co_return deleted;
            }
        }
        co_return SyncResult::DONE;
    }

    Task<SyncResult> Remove(ObjectPtr set, ObjectPtr pod)
    {
        if (pod->deletionTimestamp)
        {
            co_return SyncResult::DONE;
        }
        const ApiClient::DeleteOptions options{pod->uid, std::nullopt};
        const ApiResult deleted = co_await Delete(*m_client, *pod->type, pod->key, options);
        m_events.Record(*set, "SuccessfulDelete", pod->key.name);
        co_return deleted.Ok() || deleted.status == 404 ? SyncResult::DONE : SyncResult::AGAIN;
    }

    Informer& m_sets;
    Informer& m_revisions;
    Informer& m_pods;
};

} // namespace

ControllerPtr
MakeStatefulSetController(ControllerContext& context)
{
    return std::make_unique<StatefulSetController>(context);
}

} // namespace etcdlab::kube
