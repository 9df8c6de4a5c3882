// SPDX-License-Identifier: GPL-2.0-only
// pkg/controller/nodelifecycle and pkg/controller/tainteviction
#include "model/kubernetes/cluster/controller.h"

#include <algorithm>
#include <deque>
#include <set>

namespace etcdlab::kube
{

namespace
{

using namespace std::chrono_literals;

constexpr Duration MONITOR_PERIOD = 5s;  // --node-monitor-period
constexpr Duration TAINT_PERIOD = 100ms; // scheduler.NodeEvictionPeriod
constexpr double UNHEALTHY_ZONE = 0.55;  // --unhealthy-zone-threshold
constexpr int LARGE_ZONE = 50;           // --large-cluster-size-threshold
constexpr double SECONDARY_RATE = 0.01;  // --secondary-node-eviction-rate
constexpr std::uint32_t TAINT_BYTES = 70;

const NodeBody&
BodyOfNode(const Object& node)
{
    return std::get<NodeBody>(node.body);
}

/// A new process knows only the objects, so the grace periods and tolerations start again.
class NodeLifecycleController : public Controller
{
  public:
    explicit NodeLifecycleController(ControllerContext& context)
        : m_version(context.version),
          m_client(context.makeClient("node-controller")),
          m_evictor(m_version.marksEvictions ? context.makeClient("node-controller") : m_client),
          m_events(*m_client),
          m_evictionEvents(*m_evictor),
          m_control(context.nodes),
          m_grace(m_control->config.gracePeriod.value_or(
              std::chrono::seconds(context.version.nodeGraceSeconds))),
          m_nodes(context.informers.For("nodes")),
          m_leases(context.informers.For("leases")),
          m_pods(context.informers.For("pods")),
          m_evictions(8, [this](ObjectKey pod) { return Evict(std::move(pod)); })
    {
        m_leases.AddHandlers(
            {[this](const ObjectPtr& lease) { Beat(lease->key); },
             [this](const ObjectPtr&, const ObjectPtr& lease) { Beat(lease->key); },
             nullptr});
        m_nodes.AddHandlers(
            {[this](const ObjectPtr& node) { m_seen[node->key.name] = Now(); },
             [this](const ObjectPtr& old, const ObjectPtr& node) { NodeUpdated(*old, *node); },
             [this](const ObjectPtr& node) { m_seen.erase(node->key.name); }});
    }

    void Start() override
    {
        RestartGracePeriods();
        for (const auto& [key, node] : m_nodes.Items())
        {
            FollowTaint(*node);
        }
        m_evictions.Start();
        m_tasks.Start(Monitor());
        m_tasks.Start(TaintNodes());
    }

  private:
    struct Zone
    {
        int ready = 0;
        int notReady = 0;
        double rate = 0; //!< At which its nodes are tainted.
        std::optional<Duration> lastTaint;
        std::deque<std::string> toTaint;
    };

    void RestartGracePeriods()
    {
        for (auto& [name, seen] : m_seen)
        {
            seen = Now();
        }
    }

    void Beat(const ObjectKey& lease)
    {
        if (lease.nameSpace == "kube-node-lease")
        {
            m_seen[lease.name] = Now();
        }
    }

    /// A kubelet's own report is a sign of life, too.
    void NodeUpdated(const Object& old, const Object& node)
    {
        if (BodyOfNode(old).heartbeats != BodyOfNode(node).heartbeats)
        {
            m_seen[node.key.name] = Now();
        }
        FollowTaint(node);
    }

    Zone& ZoneAt(const std::string& site)
    {
        return m_zones[m_control->config.zones ? site : ""];
    }

    /// monitorNodeHealth, every 5 s after the last round
    Task<> Monitor()
    {
        while (true)
        {
            for (const auto& [key, node] : m_nodes.Items())
            {
                const auto& body = BodyOfNode(*node);
                if (!body.ready || body.unreachable || body.noSchedule || IsSilent(key.name))
                {
                    m_troubled.push_back(key);
                }
            }
            while (!m_troubled.empty() && m_busyWorkers < m_version.nodeWorkers)
            {
                ++m_busyWorkers;
                m_tasks.Start(CheckTroubled());
            }
            while (m_busyWorkers > 0)
            {
                co_await Sleep(10ms);
            }
            SetZoneRates();
            co_await Sleep(MONITOR_PERIOD);
        }
    }

    Task<> CheckTroubled()
    {
        while (!m_troubled.empty())
        {
            const auto node = m_nodes.Get(m_troubled.front());
            m_troubled.pop_front();
            if (node)
            {
                co_await Check(node);
            }
        }
        --m_busyWorkers;
    }

    void QueueForTaint(const Object& node)
    {
        if (m_queued.insert(node.key.name).second)
        {
            ZoneAt(ZoneOf(node)).toTaint.push_back(node.key.name);
        }
    }

    bool IsSilent(const std::string& node)
    {
        return Now() - m_seen[node] > m_grace;
    }

    Task<> Check(ObjectPtr node)
    {
        const auto body = BodyOfNode(*node);
        const auto& name = node->key.name;
        if (body.ready && IsSilent(name))
        {
            co_await Lose(node);
            co_return;
        }
        if (body.noSchedule == body.ready)
        {
            co_await SetTaint(name, &NodeBody::noSchedule, !body.ready);
        }
        if (body.unreachable && (body.ready || m_allZonesDown))
        {
            co_await SetTaint(name, &NodeBody::unreachable, false);
        }
        else if (!body.unreachable && !body.ready)
        {
            QueueForTaint(*node);
        }
    }

    /// Set condition Ready to Unknown, add the taint NoSchedule, and mark its pods as not ready.
    Task<> Lose(ObjectPtr node)
    {
        auto unknown = *node;
        std::get<NodeBody>(unknown.body).ready = false;
        const ApiResult updated = co_await Update(*m_client, unknown);
        if (!updated.Ok())
        {
            co_return; // next time
        }
        m_events.Record(*node, "NodeNotReady");
        co_await SetTaint(node->key.name, &NodeBody::noSchedule, true);
        if (m_version.taintsAtOnce)
        {
            QueueForTaint(*node);
        }
        for (const auto& pod : PodsOn(node->key.name))
        {
            auto notReady = *pod;
            auto& status = std::get<PodBody>(notReady.body).status;
            if (!status.ready && status.reason == "NodeLost")
            {
                continue;
            }
            status.ready = false;
            status.reason = "NodeLost";
            m_events.Record(*pod, "NodeNotReady");
            co_await Update(*m_client, notReady);
        }
    }

    ApiReply SetTaint(const std::string& node, bool NodeBody::*taint, bool set)
    {
        return Patch(*m_client, m_nodes.Type(), {"", node}, [taint, set](const Object& current) {
            auto next = current;
            if (std::exchange(std::get<NodeBody>(next.body).*taint, set) != set)
            {
                next.bytes = set ? next.bytes + TAINT_BYTES : next.bytes - TAINT_BYTES;
            }
            return std::optional(next);
        });
    }

    std::vector<ObjectPtr> PodsOn(const std::string& node) const
    {
        std::vector<ObjectPtr> pods;
        for (const auto& [key, pod] : m_pods.Items())
        {
            const auto phase = PodOf(*pod).status.phase;
            if (PodOf(*pod).spec.nodeName == node && phase != PodPhase::SUCCEEDED &&
                phase != PodPhase::FAILED)
            {
                pods.push_back(pod);
            }
        }
        return pods;
    }

    void CountNodes()
    {
        for (auto& [name, zone] : m_zones)
        {
            zone.ready = zone.notReady = 0;
        }
        for (const auto& [key, node] : m_nodes.Items())
        {
            auto& zone = ZoneAt(ZoneOf(*node));
            ++(BodyOfNode(*node).ready ? zone.ready : zone.notReady);
        }
        for (const auto& node : m_control->controlPlane)
        {
            if (!node.isInCluster())
            {
                continue;
            }
            if (node.isReady() || !m_seen.contains(node.name))
            {
                m_seen[node.name] = Now();
            }
            auto& zone = ZoneAt(node.site);
            ++(IsSilent(node.name) ? zone.notReady : zone.ready);
        }
    }

    /// handleDisruption and ComputeZoneState. A zone that is down as a whole has the normal rate,
    /// unless all zones are.
    void SetZoneRates()
    {
        CountNodes();
        const bool allDown = !m_zones.empty() && std::ranges::all_of(m_zones, [](const auto& zone) {
            return zone.second.ready == 0;
        });
        if (std::exchange(m_allZonesDown, allDown) && !allDown)
        {
            RestartGracePeriods();
        }
        for (auto& [name, zone] : m_zones)
        {
            const int size = zone.ready + zone.notReady;
            const bool partlyDown =
                zone.ready > 0 && zone.notReady > 2 && zone.notReady >= UNHEALTHY_ZONE * size;
            const double reduced = !allDown && size > LARGE_ZONE ? SECONDARY_RATE : 0;
            zone.rate = allDown || partlyDown ? reduced : m_control->config.evictionRate;
            if ((allDown || partlyDown) && !zone.toTaint.empty())
            {
                m_control->throttledZones.insert(name);
            }
        }
    }

    /// doNoExecuteTaintingPass
    Task<> TaintNodes()
    {
        while (true)
        {
            for (auto& [name, zone] : m_zones)
            {
                while (!zone.toTaint.empty() && MayTaint(zone))
                {
                    const auto node = m_nodes.Get({"", zone.toTaint.front()});
                    m_queued.erase(zone.toTaint.front());
                    zone.toTaint.pop_front();
                    if (node && !BodyOfNode(*node).ready && !BodyOfNode(*node).unreachable)
                    {
                        zone.lastTaint = Now();
                        co_await SetTaint(node->key.name, &NodeBody::unreachable, true);
                    }
                }
            }
            co_await Sleep(TAINT_PERIOD);
        }
    }

    static bool MayTaint(const Zone& zone)
    {
        return zone.rate > 0 &&
               (!zone.lastTaint || ToSeconds(Now() - *zone.lastTaint) * zone.rate >= 1);
    }

    void FollowTaint(const Object& node)
    {
        const auto& name = node.key.name;
        if (!BodyOfNode(node).unreachable)
        {
            m_evictAt.erase(name);
            return;
        }
        const auto due =
            m_evictAt.emplace(name, Now() + m_control->config.toleration).first->second;
        for (const auto& pod : PodsOn(name))
        {
            m_evictions.AddAfter(pod->key, due - Now());
        }
    }

    /// Add the condition DisruptionTarget.
    ApiReply MarkAsDisrupted(const ObjectKey& pod)
    {
        return Patch(*m_evictor, m_pods.Type(), pod, [](const Object& current) {
            constexpr std::uint32_t CONDITION_BYTES = 110; // with its reason and message
            auto next = current;
            next.bytes += CONDITION_BYTES;
            std::get<PodBody>(next.body).status.reason = "DeletionByTaintManager";
            return std::optional(next);
        });
    }

    Task<SyncResult> Evict(ObjectKey key)
    {
        const auto pod = m_pods.Get(key);
        const auto due = pod ? m_evictAt.find(NodeOf(*pod)) : m_evictAt.end();
        if (due == m_evictAt.end() || !IsEvictable(*pod))
        {
            co_return SyncResult::DONE;
        }
        if (due->second > Now()) // the node was back in between
        {
            m_evictions.AddAfter(key, due->second - Now());
            co_return SyncResult::DONE;
        }
        m_evictionEvents.Record(*pod, "TaintManagerEviction");
        if (m_version.marksEvictions)
        {
            co_await Get(*m_evictor, *pod->type, key, ReadFrom::ETCD);
            co_await MarkAsDisrupted(key);
        }
        const ApiClient::DeleteOptions options{pod->uid, std::nullopt};
        const ApiResult deleted = co_await Delete(*m_evictor, *pod->type, key, options);
        co_return deleted.Ok() || deleted.status == 404 ? SyncResult::DONE : SyncResult::AGAIN;
    }

    const KubernetesVersion& m_version;
    std::shared_ptr<ApiClient> m_client;
    std::shared_ptr<ApiClient> m_evictor;
    EventRecorder m_events;
    EventRecorder m_evictionEvents;
    std::deque<ObjectKey> m_troubled; //!< The nodes that this round has yet to check.
    std::uint64_t m_busyWorkers = 0;
    std::shared_ptr<NodeControl> m_control;
    Duration m_grace; //!< a node that is silent for longer counts as lost
    Informer& m_nodes;
    Informer& m_leases;
    Informer& m_pods;
    std::map<std::string, Duration> m_seen; //!< the last sign of life, by this process' clock
    std::map<std::string, Zone> m_zones;
    bool m_allZonesDown = false;
    std::set<std::string> m_queued;            //!< in a zone's `toTaint`
    std::map<std::string, Duration> m_evictAt; //!< by node with the taint NoExecute
    WorkQueue<ObjectKey> m_evictions;
    Tasks m_tasks;
};

} // namespace

ControllerPtr
MakeNodeLifecycleController(ControllerContext& context)
{
    return std::make_unique<NodeLifecycleController>(context);
}

} // namespace etcdlab::kube
