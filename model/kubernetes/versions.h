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
            .eventsPerLease = minor >= 21 ? 1000U : 0U};
}

inline constexpr std::array KUBERNETES_VERSIONS = {
    KubernetesVersionOf(19, "1.19.2", STORAGES_OF_1_19),
    KubernetesVersionOf(20, "1.20.2"),
    KubernetesVersionOf(32, "1.32.13", STORAGES_OF_1_32),
    KubernetesVersionOf(34, "1.34.3", STORAGES_OF_1_34),
    KubernetesVersionOf(36, "1.36.2"),
};

/// Names the facts for the reference page.
template <class Visitor>
void
Describe(Visitor& v, const KubernetesVersion& c)
{
    v.Field("release", c.release, {.help = "the release that the model follows"});
    v.Field("storages",
            c.storages,
            {.help = "etcd clients for a resource, where 1.20 has another number",
             .source = "pkg/registry/*/rest/storage_*.go"});
    v.Field("resource_lock",
            c.resourceLock,
            {.help = "what scheduler and controller manager elect their leaders by, unless told",
             .source = "--leader-elect-resource-lock"});
    v.Field("controller_tokens",
            c.controllerTokens,
            {.help = "each controller gets itself a token before its first request",
             .source = "controller-manager clientbuilder/client_builder_dynamic.go"});
    v.Field("slices_of_both_types",
            c.slicesOfBothTypes,
            {.help = "headless services have endpoint slices for IPv4 and for IPv6",
             .source = "endpointslice/utils.go:getAddressTypesForService"});
    v.Field("reads_priorities",
            c.readsPriorities,
            {.help = "the API server reads four objects of priority and fairness every minute",
             .source = "registry/flowcontrol/rest/storage_flowcontrol.go"});
    v.Field("stable_apis_only",
            c.stableApisOnly,
            {.help = "alpha and beta versions of APIs, each with a storage of its own, are not "
                     "served",
             .source = "pkg/controlplane/instance.go:DefaultAPIResourceConfigSource"});
    v.Field("lists_from_cache",
            c.listsFromCache,
            {.help = "lists come from the watch cache once it has all that etcd had when they "
                     "were asked for, if etcd can say so (progress_when_synced)",
             .source = "storage/cacher/delegator.go:GetList, since 1.31"});
    v.Field("deletes_cached",
            c.deletesCached,
            {.help = "a deletion takes the object from the watch cache: one read less",
             .source = "storage/cacher/delegator.go:Delete"});
    v.Field("asks_for_quotas",
            c.asksForQuotas,
            {.help = "quotas of a namespace that has none are asked for every 30 s",
             .source = "resourcequota/resource_access.go"});
    v.Field("informed",
            c.informed,
            {.help = "the API server knows its own service and namespaces from informers, renews a "
                     "lease of its own every 10 s, and has a second client for /readyz",
             .source = "pkg/controlplane/apiserver/server.go, controller/kubernetesservice"});
    v.Field("starts_in_series",
            c.startsInSeries,
            {.help = "etcd clients connect one after the other, and roles are made so before the "
                     "API server is ready; older ones did so too, but are modelled without",
             .source = "storagebackend/factory/etcd3.go, "
                       "pkg/registry/rbac/rest/storage_rbac.go:ensureRBACPolicy"});
    v.Field("address_objects",
            c.addressObjects,
            {.help = "each service address is an object; before, one value has a bit for each",
             .source = "registry/core/service/ipallocator/ipallocator.go, since 1.33"});
    v.Field("retries_reads",
            c.retriesReads,
            {.help = "etcd clients try reads again that failed for lack of a leader",
             .source = "storagebackend/factory/etcd3.go:newETCD3Client, since 1.34"});
    v.Field("checks_caches",
            c.checksCaches,
            {.help = "objects are counted in the watch caches, and each cache is compared with "
                     "etcd every 5 to 7.5 min",
             .source = "storage/cacher/delegator.go:consistencyChecker, etcd3/stats.go"});
    v.Field("peer_endpoints",
            c.peerEndpoints,
            {.help = "API servers tell each other their addresses through etcd every 10 s",
             .source = "pkg/controlplane/reconcilers/peer_endpoint_lease.go"});
    v.Field("token_secrets",
            c.tokenSecrets,
            {.help = "each service account has a secret with a token",
             .source = "pkg/controller/serviceaccount/tokens_controller.go, until 1.23"});
    v.Field("pod_tokens",
            c.podTokens,
            {.help = "kubelets ask for a token for each pod: two reads before its containers start",
             .source = "registry/core/serviceaccount/storage/token.go:Create"});
    v.Field("reads_locks",
            c.readsLocks,
            {.help = "leaders read their lock before each renewal",
             .source = "tools/leaderelection/leaderelection.go:tryAcquireOrRenew"});
    v.Field("tracks_jobs",
            c.tracksJobs,
            {.help = "a pod of a job has a finalizer until it is counted; jobs and cron jobs come "
                     "from informers",
             .source = "job_controller.go:trackJobStatusAndRemoveFinalizers, since 1.26"});
    v.Field("node_grace_seconds",
            c.nodeGraceSeconds,
            {.help = "seconds after which a silent node counts as lost",
             .source = "--node-monitor-grace-period"});
    v.Field("watch_lists",
            c.watchLists,
            {.help = "whose informers begin with a watch that sends all objects, which waits as a "
                     "list does: nobody's, those of the controllers, or all, with those for a "
                     "pod's secrets and config maps",
             .source = "tools/cache/reflector.go:watchList"});
    v.Field("kubelet_rate",
            c.kubeletRate,
            {.help = "requests that a kubelet may make a second, and as many events; twice as many "
                     "at once",
             .source = "kubelet/apis/config/v1beta1/defaults.go, since 1.27"});
    v.Field("collector_rate",
            c.collectorRate,
            {.help = "requests that the garbage collector may make a second",
             .source = "kube-controller-manager/app/core.go:startGarbageCollectorController"});
    v.Field("job_batch_seconds",
            c.jobBatchSeconds,
            {.help = "seconds from an event of a pod until its job is looked at",
             .source = "job_controller.go:SyncJobBatchPeriod"});
    v.Field("unschedulable_seconds",
            c.unschedulableSeconds,
            {.help = "seconds after which a pod that fits nowhere is tried again, though nothing "
                     "has changed",
             .source = "scheduling_queue.go:DefaultPodMaxInUnschedulablePodsDuration"});
    v.Field("events_per_lease",
            c.eventsPerLease,
            {.help = "events that share a lease of etcd at most; 0: all of a minute",
             .source = "storage/etcd3/lease_manager.go, since 1.21"});
}

} // namespace etcdlab::kube
