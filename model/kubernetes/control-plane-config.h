// SPDX-License-Identifier: GPL-2.0-only
// The settings of leader election, the control-plane endpoint and the controllers.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <optional>
#include <string>

namespace etcdlab::kube
{

/// The timers of client-go's leader election.
struct LeaseTimers
{
    Duration leaseDuration;
    Duration renewDeadline;
    Duration retryPeriod;
};

/// tools/leaderelection: JitterFactor. A standby polls every 1 to 2.2 retry periods.
inline constexpr double ELECTION_JITTER = 1.2;

struct LeaderElectionConfig
{
    std::string preset = "kubeadm";
    // If unset, those of the preset.
    std::optional<Duration> leaseDuration;
    std::optional<Duration> renewDeadline;
    std::optional<Duration> retryPeriod;
    std::string holder;

    auto operator<=>(const LeaderElectionConfig&) const = default;

    /// @param ofScheduler false: those of the controller manager
    LeaseTimers Timers(bool ofScheduler = false) const
    {
        using namespace std::chrono_literals;
        // kubeadm and k3s keep component-base's RecommendedDefaultLeaderElectionConfiguration.
        // OpenShift: bindata/assets/config/defaultconfig.yaml of each component's operator.
        const auto usual = preset != "openshift" ? LeaseTimers{15s, 10s, 2s}
                           : ofScheduler         ? LeaseTimers{137s, 107s, 26s}
                                                 : LeaseTimers{15s, 12s, 3s};
        return {leaseDuration.value_or(usual.leaseDuration),
                renewDeadline.value_or(usual.renewDeadline),
                retryPeriod.value_or(usual.retryPeriod)};
    }
};

/// How clients reach one of several API servers.
struct LoadBalancerConfig
{
    /// `timeout connect` in the HAProxy configuration of kubeadm's docs/ha-considerations.md.
    static constexpr Duration CONNECT_TIMEOUT = std::chrono::seconds(5);

    std::string type = "health-checks";
    Duration checkInterval = std::chrono::seconds(2);
    std::uint64_t fall = 3;
    std::uint64_t rise = 2;
    bool closeConnections = false;
    Duration takeover = std::chrono::milliseconds(3600);
    std::optional<bool> preempt = {};
    bool checksEtcd = true;
    bool forComponents = false;

    auto operator<=>(const LoadBalancerConfig&) const = default;

    bool IsVirtualIp() const
    {
        return type == "virtual-ip";
    }
};

/// The rate limit of each controller's API requests.
struct ControllerManagerConfig
{
    double apiRate = 20; //!< Per second.
    std::uint64_t apiBurst = 30;

    auto operator<=>(const ControllerManagerConfig&) const = default;
};

struct NodeControllerConfig
{
    std::optional<Duration> gracePeriod; //!< If unset, that of the Kubernetes version.
    Duration toleration = std::chrono::seconds(300);
    double evictionRate = 0.1;
    bool zones = false;

    auto operator<=>(const NodeControllerConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, LeaderElectionConfig& c)
{
    constexpr double HOUR = 3600e9;
    v.Field(
        "preset",
        c.preset,
        {.help =
             "Defaults for the three timers. kubeadm and k3s have 15s, 10s and 2s. openshift "
             "has 137s, 107s and 26s for the scheduler, and 15s, 12s and 3s for the "
             "controller manager. The key distribution also sets etcd's timeouts and the probes",
         .source = "Kubernetes' defaults; OpenShift's operators",
         .choices = {"kubeadm", "k3s", "openshift"}});
    v.Field("lease_duration",
            c.leaseDuration,
            {.help = "How long a standby must see the lease unchanged before it takes over. If "
                     "null, the preset applies",
             .source = "--leader-elect-lease-duration",
             .min = 1e9,
             .max = HOUR});
    v.Field("renew_deadline",
            c.renewDeadline,
            {.help = "How long the holder tries to renew its lease before it exits. If null, the "
                     "preset applies",
             .source = "--leader-elect-renew-deadline",
             .min = 1e8,
             .max = HOUR});
    v.Field("retry_period",
            c.retryPeriod,
            {.help = "Interval between attempts to renew or acquire the lease. If null, the "
                     "preset applies",
             .source = "--leader-elect-retry-period",
             .min = 1e7,
             .max = HOUR});
    v.Field("holder",
            c.holder,
            {.help = "The control-plane node that initially holds both leases and the virtual IP. "
                     "If empty, it is the first one that a fault affects, which is the worst case",
             .kind = "API server"});
}

template <class Visitor>
void
Describe(Visitor& v, LoadBalancerConfig& c)
{
    v.Field("type",
            c.type,
            {.help =
                 "health-checks spreads connections over the API servers that pass their checks. "
                 "virtual-ip sends all of them to one node, and moves the address if it fails",
             .choices = {"health-checks", "virtual-ip"}});
    v.Field("check_interval",
            c.checkInterval,
            {.help = "Time from the end of a health check to the next one",
             .source = "HAProxy's inter",
             .min = 1e8,
             .max = 3600e9});
    v.Field("fall",
            c.fall,
            {.help = "Number of consecutive failed checks that mark an API server as down",
             .source = "HAProxy's fall",
             .min = 1,
             .max = 1000});
    v.Field("rise",
            c.rise,
            {.help = "Number of consecutive successful checks that mark it as up again",
             .source = "HAProxy's rise",
             .min = 1,
             .max = 1000});
    v.Field("close_connections",
            c.closeConnections,
            {.help = "Whether the connections to an API server are closed when it is marked as "
                     "down",
             .source = "HAProxy's on-marked-down shutdown-sessions, which is off by default"});
    v.Field("takeover",
            c.takeover,
            {.help = "How long the node with the virtual IP is down or not ready before the "
                     "address moves",
             .source = "VRRP's Master_Down_Interval with keepalived's defaults (RFC 3768)",
             .min = 1e8,
             .max = 3600e9});
    v.Field("preempt",
            c.preempt,
            {.help = "Whether the virtual IP moves back to the first node when that has been ready "
                     "for takeover, which breaks all connections again. By default it does",
             .source = "keepalived in kubeadm's docs/ha-considerations.md",
             .unwrittenIfUnset = true});
    v.Field("checks_etcd",
            c.checksEtcd,
            {.help = "Whether an API server fails the checks while it cannot read from etcd. If "
                     "false, they only show that it runs",
             .source = "/healthz and /readyz, except in OpenShift since 4.18"});
    v.Field("for_components",
            c.forComponents,
            {.help = "Whether the scheduler and the controller manager also connect through it. If "
                     "false, they use only the API server on their node",
             .source = "the kubeconfig files of kubeadm, OpenShift and Talos"});
}

template <class Visitor>
void
Describe(Visitor& v, ControllerManagerConfig& c)
{
    v.Field("api_rate",
            c.apiRate,
            {.help = "Rate limit of each controller's API requests",
             .source = "--kube-api-qps",
             .min = 0.01,
             .max = 1e6,
             .unit = "/s"});
    v.Field(
        "api_burst",
        c.apiBurst,
        {.help = "Burst size of that limit", .source = "--kube-api-burst", .min = 1, .max = 1e6});
}

template <class Visitor>
void
Describe(Visitor& v, NodeControllerConfig& c)
{
    v.Field("grace_period",
            c.gracePeriod,
            {.help = "How long a node can go without a heartbeat before it becomes NotReady. If "
                     "null, the default of the Kubernetes version applies",
             .source = "--node-monitor-grace-period",
             .min = 1e9,
             .max = 1e15});
    v.Field("toleration",
            c.toleration,
            {.help = "How long pods stay on a node that is tainted as unreachable before they are "
                     "evicted",
             .source = "--default-unreachable-toleration-seconds",
             .max = 1e15});
    v.Field("eviction_rate",
            c.evictionRate,
            {.help = "Rate at which the NotReady nodes of each zone are tainted",
             .source = "--node-eviction-rate",
             .max = 10,
             .unit = "/s"});
    v.Field("zones",
            c.zones,
            {.help = "Whether nodes have their site as the label topology.kubernetes.io/zone, "
                     "which only a cloud provider or an operator sets. If false, the node "
                     "controller treats all nodes as one zone"});
}

} // namespace etcdlab::kube
