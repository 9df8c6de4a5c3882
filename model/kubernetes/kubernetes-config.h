// SPDX-License-Identifier: GPL-2.0-only
// The settings of the Kubernetes side: API servers, components and workload.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"
#include "model/kubernetes/control-plane-config.h"
#include "model/kubernetes/kubelet-config.h"
#include "model/kubernetes/profile/profile.h"
#include "model/kubernetes/versions.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::kube
{

/// kube-apiserver's flags, and what its work costs.
struct ApiServerConfig
{
    std::uint64_t cores = 2;
    Duration readCpu{1'000'000};
    Duration writeCpu{4'000'000};
    Duration cpuPerKibibyte{30'000};
    Duration watchEventCpu{20'000};
    Duration componentLatency{500'000};
    Duration writeTimeout{34'000'000'000};
    Duration readTimeout{60'000'000'000};
    Duration readyzInterval{1'000'000'000};
    Duration livezInterval{10'000'000'000};
    Duration compactionInterval{300'000'000'000};
    Duration eventTtl{3600'000'000'000};
    std::uint64_t serviceRangeBits = 20;
    std::uint64_t seats = 600;
    bool separateEvents = false;
    std::optional<Duration> etcdCheckTimeout = {};
    std::optional<Duration> shutdownDelay = {};
    std::uint64_t etcdRetries = 0;
    bool localEndpoint = false;
    auto operator<=>(const ApiServerConfig&) const = default;

    Duration EtcdCheckTimeout() const
    {
        return etcdCheckTimeout.value_or(std::chrono::seconds(2)); // storagebackend/config.go
    }
};

struct KubernetesConfig
{
    std::string version = "1.36"; //!< one of KNOWN_VERSIONS
    std::uint64_t nodes = 2;
    bool components = true;
    std::optional<std::string> resourceLock;
    bool serviceAccountCredentials = true;
    ApiServerConfig apiServer;
    KubeletConfig kubelet;
    Duration settle{30'000'000'000};
    Duration duration{60'000'000'000};
    /// Values for the profile's own parameters. Empty once the profile is read.
    std::map<std::string, std::string> parameters;
    std::optional<Profile> profile; //!< what releases ask for, with parameters filled in
    std::vector<std::string> releases = {"release"};
    LeaderElectionConfig leaderElection = {};
    LoadBalancerConfig loadBalancer = {};
    NodeControllerConfig nodeController = {};
    std::uint64_t pods = 0;
    std::optional<bool> exemptUser = {};
    ControllerManagerConfig controllerManager = {};
    bool hosted = false;
    bool singleProcess = false;
    bool operator==(const KubernetesConfig&) const = default;

    /// @throws std::out_of_range if there is no such version
    const KubernetesVersion& Version() const
    {
        return FindVersion(KNOWN_VERSIONS, version);
    }

    /// Whether the releases' requests bypass API Priority and Fairness.
    bool UserIsExempt() const
    {
        return exemptUser.value_or(Version().adminIsExempt);
    }
};

template <class Visitor>
void
Describe(Visitor& v, ApiServerConfig& c)
{
    v.Field("cores",
            c.cores,
            {.help = "Number of CPU cores of each API server. The default grows with the workers: "
                     "4 above 10, 8 above 100, 16 above 250, and 32 above 500",
             .source = "Kubernetes cluster/gce/config-common.sh: get-master-size",
             .min = 1,
             .max = 1024});
    v.Field(
        "read_cpu",
        c.readCpu,
        {.help = "CPU time per read request, for authentication, authorization and serialization",
         .source = "kube-apiserver 1.20.2, where a GET takes 1.02 RTTs at an RTT of 210 ms to etcd",
         .max = 60e9});
    v.Field("write_cpu",
            c.writeCpu,
            {.help = "CPU time per write request, for authentication, authorization, "
                     "serialization, admission and managed fields",
             .source = "kube-apiserver 1.20.2, where a POST takes 4 ms longer than a GET",
             .max = 60e9});
    v.Field("cpu_per_kib",
            c.cpuPerKibibyte,
            {.help = "CPU time per KiB of objects in a request or its response",
             .source = "kube-apiserver 1.20.2, where a PUT of 975 kB takes 260 ms at an RTT of 210 "
                       "ms to etcd",
             .max = 1e9});
    v.Field("watch_event_cpu",
            c.watchEventCpu,
            {.help = "CPU time per event sent to a watcher, including its initial serialization",
             .max = 1e9});
    v.Field("component_latency",
            c.componentLatency,
            {.help = "One-way latency between an API server and its clients, except for the "
                     "workers in topology.workers. No packets are simulated on this path",
             .max = 60e9});
    v.Field("write_timeout",
            c.writeTimeout,
            {.help = "Time after which a write request fails with status 504",
             .source = "kube-apiserver 1.20 endpoints/handlers/rest.go: 34 s",
             .min = 1e6,
             .max = 3600e9});
    v.Field("read_timeout",
            c.readTimeout,
            {.help = "Time after which a read request fails with status 504",
             .source = "kube-apiserver --request-timeout",
             .min = 1e6,
             .max = 3600e9});
    v.Field("readyz_interval",
            c.readyzInterval,
            {.help = "Time from a /readyz response to the next probe. 0s disables the probe",
             .source = "kubeadm's readiness probe",
             .max = 3600e9});
    v.Field("livez_interval",
            c.livezInterval,
            {.help = "Time from a /livez response to the next probe. 0s disables the probe",
             .source = "kubeadm's liveness probe",
             .max = 3600e9});
    v.Field("etcd_check_timeout",
            c.etcdCheckTimeout,
            {.help = "How long a probe waits for etcd, by default 2s",
             .source = "--etcd-healthcheck-timeout, --etcd-readycheck-timeout",
             .min = 1e6,
             .max = 3600e9,
             .unwrittenIfUnset = true});
    v.Field("shutdown_delay",
            c.shutdownDelay,
            {.help = "When its node reboots, how long it fails /readyz but still serves requests, "
                     "by default 0s",
             .source = "--shutdown-delay-duration",
             .max = 3600e9,
             .unwrittenIfUnset = true});
    v.Field("etcd_retries",
            c.etcdRetries,
            {.help = "How often it repeats a request that etcd rejected for lack of a leader. It "
                     "first waits 300ms, and then twice as long each time",
             .source = "OpenShift's storage/etcd3/etcd3retry",
             .max = 20});
    v.Field("local_endpoint",
            c.localEndpoint,
            {.help = "Whether the member on its own node is among its endpoints a second time, as "
                     "localhost",
             .source = "OpenShift's observe_etcd_endpoints.go"});
    v.Field("compaction_interval",
            c.compactionInterval,
            {.help = "Interval at which the API server compacts etcd's history, up to the revision "
                     "of the previous interval. 0s disables compaction",
             .source = "kube-apiserver --etcd-compaction-interval",
             .max = 86400e9});
    v.Field("event_ttl",
            c.eventTtl,
            {.help = "How long events are retained",
             .source = "kube-apiserver --event-ttl",
             .min = 1e9,
             .max = 9e18});
    v.Field("service_range_bits",
            c.serviceRangeBits,
            {.help = "Number of host bits in the service IP range (--service-cluster-ip-range). "
                     "Before Kubernetes 1.33, etcd stores one bitmap with a bit for every address "
                     "up to the highest one in use",
             .source = "kubeadm: 10.96.0.0/12",
             .min = 4,
             .max = 20});
    v.Field("seats",
            c.seats,
            {.help = "Number of concurrent requests that API Priority and Fairness divides among "
                     "its priority levels",
             .source = "--max-requests-inflight plus --max-mutating-requests-inflight",
             .min = 1,
             .max = 1e6});
    v.Field("separate_events",
            c.separateEvents,
            {.help = "Whether events go to a second etcd cluster. That cluster is not simulated, "
                     "and is assumed to respond at once",
             .source = "--etcd-servers-overrides"});
}

template <class Visitor>
void
Describe(Visitor& v, KubernetesConfig& c)
{
    v.Field("version",
            c.version,
            {.help = "The Kubernetes version. The scenario key reference lists the versions and "
                     "their differences",
             .kind = "version of Kubernetes"});
    v.Field("nodes",
            c.nodes,
            {.help = "Number of worker nodes, each with a kubelet, that are in no site and always "
                     "reach the API servers. It has no effect if topology.workers is set",
             .max = 1e5});
    v.Field("pods",
            c.pods,
            {.help = "Number of pods of a Deployment that already runs when the run begins",
             .max = 3000});
    v.Field("components",
            c.components,
            {.help = "Whether kube-scheduler and kube-controller-manager run. Without them, only "
                     "kubelets act on pods"});
    v.Field("resource_lock",
            c.resourceLock,
            {.help = "The resource that kube-scheduler and kube-controller-manager use for leader "
                     "election. If null, the default of the Kubernetes version applies",
             .source = "--leader-elect-resource-lock",
             .choices = {"endpointsleases", "leases", "none"}});
    v.Group("leader_election",
            c.leaderElection,
            {.help = "How the instances of kube-scheduler and kube-controller-manager, one of each "
                     "on every control-plane node, compete for their leases"});
    v.Group("load_balancer",
            c.loadBalancer,
            {.help = "How kubelets and other clients reach one of several API servers"});
    v.Field("hosted",
            c.hosted,
            {.help = "Whether a provider runs the control plane. Its machines are then not nodes "
                     "of the cluster, so nothing is evicted if all workers are cut off"});
    v.Field("single_process",
            c.singleProcess,
            {.help = "Whether a node's member, API server, scheduler and controller manager are "
                     "one process, which exits if it loses a lease, and is restarted after 5s",
             .source = "k3s' pkg/executor/embed/embed.go and k3s.service"});
    v.Group(
        "controller_manager", c.controllerManager, {.help = "Flags of kube-controller-manager"});
    v.Group("node_controller",
            c.nodeController,
            {.help = "When nodes become NotReady, and when their pods are evicted"});
    v.Field("exempt_user",
            c.exemptUser,
            {.help = "Whether the releases' user is in system:masters, and so exempt from API "
                     "Priority and Fairness. If null, it is like kubeadm's admin.conf of that "
                     "Kubernetes version"});
    v.Field("service_account_credentials",
            c.serviceAccountCredentials,
            {.help = "Whether each controller uses its own service account. Depending on the "
                     "Kubernetes version, it first requests a token",
             .source = "--use-service-account-credentials, which kubeadm sets"});
    v.Group("api_server", c.apiServer, {.help = "Flags and CPU costs of kube-apiserver"});
    v.Group("kubelet",
            c.kubelet,
            {.help = "Kubelet settings, and the time that nodes take to start and stop pods"});
    v.Field("settle",
            c.settle,
            {.help = "Settling time before the run begins, counted from when the API servers are "
                     "ready and the components start",
             .max = 300e9});
    v.Field("duration",
            c.duration,
            {.help = "Minimum duration of the run. It continues until all releases have finished",
             .max = 9e18});
    v.Profile("profile",
              "parameters",
              c.profile,
              c.parameters,
              {.help = "The workload profile, which defines the API requests of each release: a "
                       "path relative to this file, or an inline profile. If null, there is only "
                       "background traffic"});
    v.Field("releases",
            c.releases,
            {.help = "Names of the releases. Each runs the profile, and all run concurrently",
             .min = 1,
             .max = 1e4});
}

} // namespace etcdlab::kube
