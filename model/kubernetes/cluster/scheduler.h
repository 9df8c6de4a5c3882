// SPDX-License-Identifier: GPL-2.0-only
// kube-scheduler: gives each pod a node.
#pragma once

#include "model/kubernetes/cluster/event-recorder.h"
#include "model/kubernetes/cluster/informer.h"

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <string>

namespace etcdlab::kube
{

/**
 * pkg/scheduler/scheduler.go of Kubernetes 1.20. scheduleOne takes one pod and picks a node that is
 * ready and fits its affinity, host ports and number of pods. Of these it takes the one with the
 * fewest pods of the same owner, then the same of its zone, then the fewest pods, then the next in
 * turn. The pod counts there at once.
 * Its binding (one write, and an event) is written while the next pod is scheduled.
 *
 * If a pod fits nowhere, the scheduler records an event and writes the condition PodScheduled=False
 * before it goes on. The pod comes again after its back-off (1 s, doubling to 10 s) and a change of
 * a node, a service or another pod that may help; in any case up to 30 s after `longestStay`.
 */
class Scheduler
{
  public:
    Scheduler(std::unique_ptr<ApiClient> client, InformerFactory& informers, Duration longestStay);
    ~Scheduler();

    /// Begin to schedule. Until then new pods are in the phase WAITING.
    void Start();

  private:
    struct Usage
    {
        int pods = 0;
        std::multiset<std::uint16_t> ports;
        std::map<std::uint64_t, int> owners;
    };

    struct Unschedulable
    {
        Duration since{0};
        Duration backOff{0};
        ns3::EventId retry;
        bool woken = false;
    };

    void PodChanged(const ObjectPtr& pod);
    void PodGone(const ObjectPtr& pod);
    void Assume(const Object& pod, const std::string& node);
    void Release(const Object& pod);
    void CountInZone(const Object& pod, const std::string& node, int change);
    void Enqueue(const ObjectKey& pod);
    void WakeUnschedulable();
    Task<> Run();
    Task<> ScheduleOne(ObjectKey key);
    Task<> Bind(ObjectPtr pod, std::string node);
    Task<> Refuse(ObjectPtr pod);
    Task<> FlushLeftovers();
    std::string Pick(const Object& pod);
    static bool Fits(const PodBody& pod, const Object& node, const Usage& usage);

    Duration m_longestStay;
    std::unique_ptr<ApiClient> m_client;
    EventRecorder m_events;
    Informer& m_pods;
    Informer& m_nodes;
    std::deque<ObjectKey> m_queue;
    std::set<ObjectKey> m_queued;
    std::map<ObjectKey, Unschedulable> m_unschedulable;
    std::map<ObjectKey, std::string> m_placed; //!< the node of each assumed or bound pod
    std::unordered_map<std::string, Usage> m_usage; //!< by node
    std::map<std::pair<std::uint64_t, std::string>, int> m_inZone; //!< pods by owner and zone
    std::string m_lastPick;
    bool m_started = false;
    bool m_running = false;
    Tasks m_tasks;
};

} // namespace etcdlab::kube
