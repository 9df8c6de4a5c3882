// SPDX-License-Identifier: GPL-2.0-only
// Writes the status of a kubelet's pods.
#pragma once

#include "model/kubernetes/cluster/client-limits.h"

#include <deque>
#include <map>
#include <string>

namespace etcdlab::kube
{

/**
 * pkg/kubelet/status/status_manager.go: one goroutine writes one pod after the other. Each change
 * of a pod's status is a GET and a PATCH: two latencies. If the status changes again before the
 * pod's turn, only the last one is written. A pod that is being deleted is deleted for good once it
 * has stopped. A failed write is tried again after 10 s.
 */
class StatusManager
{
  public:
    /// @param bucket the limit for all requests of the kubelet
    StatusManager(ApiClient& client, TokenBucket& bucket);

    /// Set a pod's status. Nothing happens if it is the same as before.
    /// @param stopped its containers have stopped because it is being deleted: the last status
    void Set(const Object& pod, const PodStatus& status, bool stopped);

    /// Write the pod's status again if the node controller has overwritten it.
    void Reconcile(const Object& pod);

    /// The pod no longer exists.
    void Forget(const ObjectKey& pod);

  private:
    struct Known
    {
        std::uint64_t uid = 0;
        PodStatus status;
        bool stopped = false;
        int version = 0;
        int written = 0;
    };

    void Push(const ObjectKey& pod);
    Task<> Run();
    Task<bool> Sync(ObjectKey key);
    Task<> Retry(ObjectKey key);

    ApiClient& m_client;
    TokenBucket& m_bucket;
    std::map<ObjectKey, Known> m_known;
    std::deque<ObjectKey> m_queue;
    bool m_running = false;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
