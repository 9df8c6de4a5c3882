// SPDX-License-Identifier: GPL-2.0-only
// What the controllers of kube-controller-manager have in common.
#pragma once

#include "model/kubernetes/cluster/event-recorder.h"
#include "model/kubernetes/cluster/informer.h"
#include "model/kubernetes/cluster/work-queue.h"
#include "model/kubernetes/control-plane-config.h"
#include "model/kubernetes/versions.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace etcdlab::kube
{

/// Makes unique ends for names: five characters, as in apiserver storage/names/generate.go.
class NameSource
{
  public:
    std::string Suffix();

  private:
    std::uint64_t m_count = 0;
};

/// A control-plane node. It has no kubelet here, but counts in its zone as a real one does.
struct ControlPlaneNode
{
    std::string name;
    std::string site = {};
    std::function<bool()> isReady = [] { return true; };
    std::function<bool()> isInCluster = [] { return true; }; //!< It may join or leave.
};

/// What the node controller needs. It outlives the controller manager's processes.
struct NodeControl
{
    NodeControllerConfig config;
    std::vector<ControlPlaneNode> controlPlane;
    std::set<std::string> throttledZones = {}; //!< see ClusterHistory
};

/// What a controller is given.
struct ControllerContext
{
    InformerFactory& informers;
    /// Makes a client for the requests of the controller with this name.
    std::function<std::unique_ptr<ApiClient>(const std::string& name)> makeClient;
    NameSource& names;
    Random random;
    const KubernetesVersion& version;
    std::shared_ptr<NodeControl> nodes = std::make_shared<NodeControl>();
};

/// Reacts to changes that its informers report. Destroying it ends all its work.
class Controller
{
  public:
    virtual ~Controller() = default;

    /// Begin; the informers have synced.
    virtual void Start() = 0;
};

using ControllerPtr = std::unique_ptr<Controller>;

/// A controller that works on the objects whose keys are in its queue.
class QueueController : public Controller
{
  public:
    void Start() override
    {
        m_queue.Start();
    }

  protected:
    /// @param name of its client and its service account
    QueueController(ControllerContext& context,
                    const std::string& name,
                    int workers,
                    Duration firstBackOff = std::chrono::milliseconds(5),
                    Duration longestBackOff = std::chrono::seconds(1000))
        : m_client(context.makeClient(name)),
          m_events(*m_client),
          m_names(context.names),
          m_queue(
              workers,
              [this](ObjectKey key) { return Sync(std::move(key)); },
              firstBackOff,
              longestBackOff)
    {
    }

    /// The turn of a key.
    virtual Task<SyncResult> Sync(ObjectKey key) = 0;

    /// Queue the controller of an object, if this informer knows it.
    void AddOwner(const Informer& owners, const Object& object);

    std::unique_ptr<ApiClient> m_client;
    EventRecorder m_events;
    NameSource& m_names;
    WorkQueue<ObjectKey> m_queue;
};

ControllerPtr MakeDeploymentController(ControllerContext& context);
ControllerPtr MakeReplicaSetController(ControllerContext& context);
ControllerPtr MakeDaemonSetController(ControllerContext& context);
ControllerPtr MakeStatefulSetController(ControllerContext& context);
ControllerPtr MakeJobController(ControllerContext& context);
ControllerPtr MakeServiceAccountTokenController(ControllerContext& context);
ControllerPtr MakeEndpointsController(ControllerContext& context);
ControllerPtr MakeEndpointSliceController(ControllerContext& context);
ControllerPtr MakeEndpointSliceMirroringController(ControllerContext& context);
ControllerPtr MakeGarbageCollector(ControllerContext& context);
ControllerPtr MakeNodeLifecycleController(ControllerContext& context);
ControllerPtr MakeCronJobController(ControllerContext& context);

/// All of them.
std::vector<ControllerPtr> MakeControllers(ControllerContext& context);

/**
 * Counts the creations and deletions that a controller has requested and its informer has not yet
 * reported. Until then it requests no more (controller_utils.go: ControllerExpectations).
 */
class Expectations
{
  public:
    void Expect(const ObjectKey& key, int creations, int deletions);
    void CreationObserved(const ObjectKey& key);
    void DeletionObserved(const ObjectKey& key);
    void Forget(const ObjectKey& key);

    /// True if nothing is missing, and always after 5 min.
    bool Satisfied(const ObjectKey& key) const;

  private:
    struct Open
    {
        int creations = 0;
        int deletions = 0;
        Duration since{0};
    };

    std::map<ObjectKey, Open> m_open;
};

const PodBody& PodOf(const Object& pod);
const WorkloadBody& WorkloadOf(const Object& workload);

/// Neither finished nor being deleted (controller_utils.go: IsPodActive).
bool IsActive(const Object& pod);

/// Active, and not of a daemon set: those tolerate an unreachable node for ever.
bool IsEvictable(const Object& pod);

std::vector<ObjectPtr> ActivePods(const std::vector<ObjectPtr>& pods);

/// A new pod from a workload's template, controlled by the workload. It has no name yet.
Object MakePod(const ResourceTypes& types, const Object& workload);

/// A ControllerRevision. It keeps the template of a daemon set or stateful set.
Object MakeRevision(const ResourceTypes& types, const Object& workload, const ObjectKey& key);

/// Make `owner` the controller of `object`.
void SetController(Object& object, const Object& owner);

/// The controller of an object; nullptr if this informer does not know it.
ObjectPtr ControllerIn(const Informer& owners, const Object& object);

/**
 * Create pods in batches of one, two, four …, with an event for each pod. Stop after a batch with
 * failures (controller_utils.go: slowStartBatch).
 * @return how many were created
 */
Task<int> CreateSlowly(ApiClient& client,
                       EventRecorder& events,
                       ObjectPtr owner,
                       std::vector<Object> pods);

/**
 * PUT a workload's status if it has changed. If that fails, read the workload and try once more, as
 * replica_set_utils.go:updateReplicaSetStatus and daemon_controller.go:storeDaemonSetStatus do.
 */
Task<SyncResult> UpdateWorkloadStatus(ApiClient& client, ObjectPtr workload, WorkloadStatus status);

/// The workload with a new status, and with the size that it has then.
Object WithStatus(const Object& workload, const WorkloadStatus& status);

} // namespace etcdlab::kube
