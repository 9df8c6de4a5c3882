// SPDX-License-Identifier: GPL-2.0-only
// What Kubernetes' versions do differently.
#pragma once

#include "model/base/knob.h"
#include "model/base/versions.h"

#include <span>

namespace etcdlab::kube
{

/// How many storages a resource has, each with an etcd client of its own.
struct StorageCount
{
    std::string_view resource;
    int storages;
};

/// What a version does. Describe has the meanings and the sources.
struct KubernetesVersion
{
    std::string_view name;
    std::string_view release;
    std::span<const StorageCount> storages; //!< where they are others than ResourceTypes has
    std::string_view resourceLock;
    bool controllerTokens;
    bool slicesOfBothTypes;
    bool readsPriorities;
    bool stableApisOnly;
    bool listsFromCache;
    bool deletesCached;
    bool asksForQuotas;
    bool informed;
    bool startsInSeries;
    bool addressObjects;
    bool retriesReads;
    bool checksCaches;
    bool peerEndpoints;
    bool tokenSecrets;
    bool podTokens;
    bool readsLocks;
    bool tracksJobs;
    std::uint64_t nodeGraceSeconds;
    std::string_view watchLists;
    std::uint64_t kubeletRate;
    std::uint64_t collectorRate;
    std::uint64_t jobBatchSeconds;
    std::uint64_t unschedulableSeconds;
    std::uint64_t eventsPerLease; //!< 0: any number
    bool limitsConcurrency = false;
    bool borrowsSeats = false;
    bool adminIsExempt = true;
    bool kubeletCachesNode = false;
    bool kubeletReconnects = true;
    bool pollsDatabaseSize = true;
    std::uint64_t nodeWorkers = 1;
    bool taintsAtOnce = false;
    bool marksEvictions = false;
    bool adaptsToOverload = false;
    bool schedulerReleases = false;
};

/// No priority and fairness, no node.k8s.io/v1.
inline constexpr std::array<StorageCount, 3> STORAGES_OF_1_19 = {
    {{"flowschemas", 0}, {"prioritylevelconfigurations", 0}, {"runtimeclasses", 1}}};

/// What became stable later.
inline constexpr std::array<StorageCount, 9> STORAGES_OF_1_32 = {
    {{"mutatingadmissionpolicies", 0},
     {"mutatingadmissionpolicybindings", 0},
     {"ipaddresses", 0},
     {"servicecidrs", 0},
     {"deviceclasses", 0},
     {"resourceclaims", 0},
     {"resourceclaimtemplates", 0},
     {"resourceslices", 0},
     {"volumeattributesclasses", 0}}};

inline constexpr std::array<StorageCount, 2> STORAGES_OF_1_34 = {
    {{"mutatingadmissionpolicies", 0}, {"mutatingadmissionpolicybindings", 0}}};

/// The table: each fact, with the minor version that brought it. Of some it is only known that 1.32
/// has them, and 1.20 has not.
constexpr KubernetesVersion
KubernetesVersionOf(int minor,
                    std::string_view release,
                    std::span<const StorageCount> storages = {})
{
    return {.name = release.substr(0, release.rfind('.')),
            .release = release,
            .storages = storages,
            .resourceLock = minor >= 20 ? "leases" : "endpointsleases",
            .controllerTokens = minor >= 20,
            .slicesOfBothTypes = minor >= 20,
            .readsPriorities = minor == 20,
            .stableApisOnly = minor >= 32,
            .listsFromCache = minor >= 31,
            .deletesCached = minor >= 32,
            .asksForQuotas = minor < 32,
            .informed = minor >= 32,
            .startsInSeries = minor >= 32,
            .addressObjects = minor >= 33,
            .retriesReads = minor >= 34,
            .checksCaches = minor >= 34,
            .peerEndpoints = minor >= 36,
            .tokenSecrets = minor < 24,
            .podTokens = minor >= 32,
            .readsLocks = minor < 32,
            .tracksJobs = minor >= 26,
            .nodeGraceSeconds = minor >= 32 ? 50U : 40U,
            .watchLists = minor >= 36   ? "all"
                          : minor >= 32 ? "controllers"
                                        : "none",
            .kubeletRate = minor >= 27 ? 50U : 5U,
            .collectorRate = minor >= 32 ? 40U : 20U,
            .jobBatchSeconds = minor >= 32 ? 1U : 0U,
            .unschedulableSeconds = minor >= 32 ? 300U : 60U,
            .eventsPerLease = minor >= 21 ? 1000U : 0U,
            .limitsConcurrency = minor >= 20,
            .borrowsSeats = minor >= 26,
            .adminIsExempt = minor < 29,
            .kubeletCachesNode = minor >= 32,
            .kubeletReconnects = minor < 32,
            .pollsDatabaseSize = minor < 37,
            .nodeWorkers = minor >= 27 ? 8U : 1U,
            .taintsAtOnce = minor >= 34,
            .marksEvictions = minor >= 29,
            .adaptsToOverload = minor >= 31,
            .schedulerReleases = minor >= 32};
}

/// Its length is not part of the library's interface, because every new version adds a row.
inline constexpr std::array KNOWN_VERSIONS = {
    KubernetesVersionOf(19, "1.19.2", STORAGES_OF_1_19),
    KubernetesVersionOf(20, "1.20.2"),
    KubernetesVersionOf(32, "1.32.13", STORAGES_OF_1_32),
    KubernetesVersionOf(34, "1.34.3", STORAGES_OF_1_34),
    KubernetesVersionOf(36, "1.36.2"),
    KubernetesVersionOf(37, "1.37.0"),
};

/// Names the facts for the reference page.
template <class Visitor>
void
Describe(Visitor& v, const KubernetesVersion& c)
{
    v.Field("release", c.release, {.help = "The release that the model follows"});
    v.Field("storages",
            c.storages,
            {.help = "Number of etcd clients per resource, where it differs from 1.20",
             .source = "pkg/registry/*/rest/storage_*.go"});
    v.Field("resource_lock",
            c.resourceLock,
            {.help = "Default resource lock for the leader election of kube-scheduler and "
                     "kube-controller-manager",
             .source = "--leader-elect-resource-lock"});
    v.Field("controller_tokens",
            c.controllerTokens,
            {.help = "Each controller requests a token before its first API request",
             .source = "controller-manager clientbuilder/client_builder_dynamic.go"});
    v.Field("slices_of_both_types",
            c.slicesOfBothTypes,
            {.help = "Headless services have EndpointSlices for both IPv4 and IPv6",
             .source = "endpointslice/utils.go:getAddressTypesForService"});
    v.Field("reads_priorities",
            c.readsPriorities,
            {.help = "The API server reads four API Priority and Fairness objects every minute",
             .source = "registry/flowcontrol/rest/storage_flowcontrol.go"});
    v.Field(
        "stable_apis_only",
        c.stableApisOnly,
        {.help = "Alpha and beta API versions, each of which has its own storage, are not served",
         .source = "pkg/controlplane/instance.go:DefaultAPIResourceConfigSource"});
    v.Field("lists_from_cache",
            c.listsFromCache,
            {.help = "Consistent lists are served from the watch cache once it has caught up with "
                     "etcd, provided that etcd supports reliable watch progress requests",
             .source = "storage/cacher/delegator.go:GetList, since 1.31"});
    v.Field("deletes_cached",
            c.deletesCached,
            {.help = "A delete takes the object from the watch cache, which saves one read",
             .source = "storage/cacher/delegator.go:Delete"});
    v.Field("asks_for_quotas",
            c.asksForQuotas,
            {.help = "Resource quotas are queried every 30 s for a namespace that has none",
             .source = "resourcequota/resource_access.go"});
    v.Field("informed",
            c.informed,
            {.help =
                 "The API server gets its own service and the namespaces from informers, renews "
                 "its identity lease every 10 s, and has a second etcd client for /readyz",
             .source = "pkg/controlplane/apiserver/server.go, controller/kubernetesservice"});
    v.Field(
        "starts_in_series",
        c.startsInSeries,
        {.help =
             "etcd clients connect one at a time, and RBAC roles are created one at a time before "
             "the API server is ready. Older versions do this too, but it is not modeled for them",
         .source = "storagebackend/factory/etcd3.go, "
                   "pkg/registry/rbac/rest/storage_rbac.go:ensureRBACPolicy"});
    v.Field("address_objects",
            c.addressObjects,
            {.help = "Each service IP address is a separate object rather than a bit in one bitmap",
             .source = "registry/core/service/ipallocator/ipallocator.go, since 1.33"});
    v.Field("retries_reads",
            c.retriesReads,
            {.help = "etcd clients retry reads that failed because there was no leader",
             .source = "storagebackend/factory/etcd3.go:newETCD3Client, since 1.34"});
    v.Field("checks_caches",
            c.checksCaches,
            {.help = "Objects are counted in the watch caches, and each cache is checked against "
                     "etcd every 5 to 7.5 minutes",
             .source = "storage/cacher/delegator.go:consistencyChecker, etcd3/stats.go"});
    v.Field("peer_endpoints",
            c.peerEndpoints,
            {.help = "API servers publish their addresses to each other through etcd every 10 s",
             .source = "pkg/controlplane/reconcilers/peer_endpoint_lease.go"});
    v.Field("token_secrets",
            c.tokenSecrets,
            {.help = "Each service account has a secret with a token",
             .source = "pkg/controller/serviceaccount/tokens_controller.go, until 1.23"});
    v.Field("pod_tokens",
            c.podTokens,
            {.help = "Kubelets request a token for each pod, which adds two reads before its "
                     "containers start",
             .source = "registry/core/serviceaccount/storage/token.go:Create"});
    v.Field("reads_locks",
            c.readsLocks,
            {.help = "A leader reads its leader-election lock before each renewal",
             .source = "tools/leaderelection/leaderelection.go:tryAcquireOrRenew"});
    v.Field("tracks_jobs",
            c.tracksJobs,
            {.help = "A job's pod has a finalizer until it is counted, and jobs and cron jobs are "
                     "read from informers",
             .source = "job_controller.go:trackJobStatusAndRemoveFinalizers, since 1.26"});
    v.Field("node_grace_seconds",
            c.nodeGraceSeconds,
            {.help = "Seconds after which an unresponsive node is considered lost",
             .source = "--node-monitor-grace-period"});
    v.Field("watch_lists",
            c.watchLists,
            {.help = "Which informers start with a streaming list (WatchList), which waits for the "
                     "cache as a list does: none, those of the controllers, or all, including "
                     "those for a pod's secrets and config maps",
             .source = "tools/cache/reflector.go:watchList"});
    v.Field("kubelet_rate",
            c.kubeletRate,
            {.help = "A kubelet's rate limit per second, for API requests and for events. The "
                     "burst size is twice that",
             .source = "kubelet/apis/config/v1beta1/defaults.go, since 1.27"});
    v.Field("collector_rate",
            c.collectorRate,
            {.help = "The garbage collector's rate limit, in requests per second",
             .source = "kube-controller-manager/app/core.go:startGarbageCollectorController"});
    v.Field("job_batch_seconds",
            c.jobBatchSeconds,
            {.help = "Seconds from a pod event until its job is reconciled",
             .source = "job_controller.go:SyncJobBatchPeriod"});
    v.Field(
        "unschedulable_seconds",
        c.unschedulableSeconds,
        {.help =
             "Seconds after which an unschedulable pod is retried even though nothing has changed",
         .source = "scheduling_queue.go:DefaultPodMaxInUnschedulablePodsDuration"});
    v.Field(
        "events_per_lease",
        c.eventsPerLease,
        {.help = "Maximum number of events that share an etcd lease (0: all events of one minute)",
         .source = "storage/etcd3/lease_manager.go, since 1.21"});
    v.Field("limits_concurrency",
            c.limitsConcurrency,
            {.help = "API Priority and Fairness is on. The plain limits of older versions are not "
                     "modeled",
             .source = "the feature gate APIPriorityAndFairness, since 1.20"});
    v.Field("borrows_seats",
            c.borrowsSeats,
            {.help = "Priority levels borrow seats from each other, and kubelets' heartbeats have "
                     "a level of their own",
             .source = "util/flowcontrol/apf_controller.go:updateBorrowingLocked, since 1.26"});
    v.Field("admin_is_exempt",
            c.adminIsExempt,
            {.help = "The user in kubeadm's admin.conf is in the group system:masters",
             .source = "kubeadm's super-admin.conf, since 1.29"});
    v.Field("kubelet_caches_node",
            c.kubeletCachesNode,
            {.help = "A kubelet reads its node from an informer instead of the API server",
             .source = "kubelet_node_status.go:tryUpdateNodeStatus"});
    v.Field("kubelet_reconnects",
            c.kubeletReconnects,
            {.help = "A kubelet closes its connection after two failed heartbeats. Newer ones "
                     "rely on HTTP/2 pings",
             .source = "cmd/kubelet/app/server.go:buildKubeletClientConfig"});
    v.Field("polls_database_size",
            c.pollsDatabaseSize,
            {.help = "The API server asks each etcd endpoint for its database size every 30 to "
                     "45 s",
             .source = "storagebackend/factory/etcd3.go, until 1.36"});
    v.Field("node_workers",
            c.nodeWorkers,
            {.help = "Nodes that the node controller handles at once",
             .source = "node_lifecycle_controller.go:nodeUpdateWorkerSize"});
    v.Field("taints_at_once",
            c.taintsAtOnce,
            {.help = "A lost node is queued for the taint NoExecute in the round that finds it, "
                     "instead of the next",
             .source = "node_lifecycle_controller.go:monitorNodeHealth, since 1.34"});
    v.Field("marks_evictions",
            c.marksEvictions,
            {.help = "An eviction first reads the pod and patches its status, with a rate limit "
                     "that is separate from the node controller's",
             .source = "tainteviction/taint_eviction.go:addConditionAndDeletePod"});
    v.Field(
        "adapts_to_overload",
        c.adaptsToOverload,
        {.help = "Retry-After doubles up to 32 s while requests are rejected, and exempt requests "
                 "take seats from the priority levels",
         .source =
             "flowcontrol/dropped_requests_tracker.go, since 1.28; apf_controller.go, since 1.31"});
    v.Field("scheduler_releases",
            c.schedulerReleases,
            {.help = "kube-scheduler releases its lease when it shuts down",
             .source = "kube-scheduler/app/options/options.go: ReleaseOnCancel"});
}

} // namespace etcdlab::kube
