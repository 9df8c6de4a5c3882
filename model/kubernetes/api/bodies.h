// SPDX-License-Identifier: GPL-2.0-only
// Spec and status of the objects that components act on.
#pragma once

#include "model/base/units.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace etcdlab::kube
{

/// What a container does when it runs. Its image and code are not modelled otherwise.
struct ContainerSpec
{
    std::string name;
    Duration pull{0};              //!< time to pull its image; 0: the node has it
    Duration start{0};             //!< from "created" to "running"
    std::optional<Duration> ready; //!< from running to ready; unset: no readiness probe
    std::optional<Duration> runs;  //!< it exits after this; unset: never, or when its program ends
    int exitCode = 0;              //!< its exit code then
    std::string program;           //!< name of the program that it runs; empty: none
    bool operator==(const ContainerSpec&) const = default;
};

enum class RestartPolicy
{
    ALWAYS,
    ON_FAILURE,
    NEVER
};

/// v1.PodSpec
struct PodSpec
{
    std::vector<ContainerSpec> containers;
    RestartPolicy restartPolicy = RestartPolicy::ALWAYS;
    std::string serviceAccount = "default";
    std::vector<std::uint16_t> hostPorts; //!< two pods with the same one do not fit on a node
    std::string nodeName;                 //!< set by the binding
    std::string nodeAffinity;             //!< the only node it may run on (daemon sets); empty: any
    bool operator==(const PodSpec&) const = default;
};

/// v1.PodPhase
enum class PodPhase
{
    PENDING,
    RUNNING,
    SUCCEEDED,
    FAILED,
    UNKNOWN
};

/// v1.ContainerState
enum class ContainerState
{
    WAITING,
    RUNNING,
    TERMINATED
};

struct ContainerStatus
{
    ContainerState state = ContainerState::WAITING;
    std::string reason; //!< ContainerCreating, CrashLoopBackOff, Completed, Error; running: empty
    bool ready = false;
    int restarts = 0;
    bool operator==(const ContainerStatus&) const = default;
};

/// v1.PodStatus
struct PodStatus
{
    PodPhase phase = PodPhase::PENDING;
    std::string reason;                      //!< NodeLost, Unschedulable; else empty
    bool scheduled = false;                  //!< condition PodScheduled
    bool ready = false;                      //!< condition Ready
    std::string podIp;                       //!< empty until the sandbox exists
    std::vector<ContainerStatus> containers; //!< empty until the kubelet has seen it
    bool operator==(const PodStatus&) const = default;
};

struct PodBody
{
    PodSpec spec;
    PodStatus status;
    bool operator==(const PodBody&) const = default;
};

/// v1.PodTemplateSpec, and the size of a new pod in etcd.
struct PodTemplate
{
    std::map<std::string, std::string> labels;
    PodSpec spec;
    std::uint32_t bytes = 2700;
    bool operator==(const PodTemplate&) const = default;
};

/// Status that the workload kinds share.
struct WorkloadStatus
{
    std::int64_t observedGeneration = 0;
    int replicas = 0; //!< daemon sets: desired
    int updated = 0;
    int ready = 0;
    int available = 0;
    int succeeded = 0;        //!< jobs
    int failed = 0;           //!< jobs
    bool complete = false;    //!< jobs: condition Complete
    bool progressing = false; //!< deployments: condition Progressing with NewReplicaSetAvailable
    int uncounted = 0;        //!< jobs: ended pods that still have JOB_TRACKING
    bool operator==(const WorkloadStatus&) const = default;
};

/// Deployments, replica sets, daemon sets, stateful sets and jobs: the type tells which.
struct WorkloadBody
{
    int replicas = 1; //!< jobs: completions; daemon sets: unused
    std::map<std::string, std::string> selector;
    PodTemplate podTemplate;
    std::int64_t hash = 0; //!< pod-template-hash: a new one makes a new replica set
    int backoffLimit = 6;  //!< jobs
    WorkloadStatus status;
    bool operator==(const WorkloadBody&) const = default;
};

/// v1.Service
struct ServiceBody
{
    std::map<std::string, std::string> selector; //!< empty: no controller writes its endpoints
    bool headless = false;
    std::uint32_t clusterIp = 0; //!< number in the service range; 0: none yet
    bool operator==(const ServiceBody&) const = default;
};

/// v1.Endpoints and discovery.EndpointSlice: the pods behind a service.
struct EndpointsBody
{
    std::vector<std::string> ready;
    std::vector<std::string> notReady;
    std::string leader;        //!< of an election's lock: who holds it; else empty
    std::int64_t renewals = 0; //!< of that lock
    bool operator==(const EndpointsBody&) const = default;
};

/// v1.Node
struct NodeBody
{
    bool ready = true;           //!< condition Ready; false: Unknown, its leases have stopped
    bool unreachable = false;    //!< taint node.kubernetes.io/unreachable
    std::int64_t heartbeats = 0; //!< status reports
    int pods = 110;              //!< capacity
    bool noSchedule = false;     //!< the same taint with the effect NoSchedule, not NoExecute
    bool operator==(const NodeBody&) const = default;
};

/// coordination.Lease
struct LeaseBody
{
    std::string holder;
    std::int64_t renewals = 0;
    bool operator==(const LeaseBody&) const = default;
};

/// apiextensions.CustomResourceDefinition
struct DefinitionBody
{
    std::string resource; //!< plural name of the type it defines
    std::string group;
    std::string kind;
    std::vector<std::string> versions; //!< served; each has a storage of its own
    bool namesAccepted = false;
    bool established = false;
    bool operator==(const DefinitionBody&) const = default;
};

/// Content that no component looks at. Different numbers mean different content.
struct OpaqueBody
{
    std::uint64_t content = 0;
    bool operator==(const OpaqueBody&) const = default;
};

using Body = std::variant<OpaqueBody,
                          PodBody,
                          WorkloadBody,
                          ServiceBody,
                          EndpointsBody,
                          NodeBody,
                          LeaseBody,
                          DefinitionBody>;

} // namespace etcdlab::kube
