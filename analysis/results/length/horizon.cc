// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/horizon.h"

#include "analysis/results/backlog.h"
#include "model/kubernetes/versions.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

/// The longest wait of TCP (Linux: TCP_RTO_MAX), and of gRPC between two attempts to connect.
constexpr Duration LONGEST_BACKOFF = 120s;
/// gRPC's timeout of one attempt to connect (its connection backoff protocol: MIN_CONNECT_TIMEOUT).
constexpr Duration CONNECT_TIMEOUT = 20s;
/// Back-offs and polls vary by this factor (gRPC: JITTER), which also covers the messages in between.
constexpr double TIMER_MARGIN = 1.2;

/// A leader checks its quorum within one election timeout, and a campaign follows within two.
Duration
MemberTimers(const Scenario& scenario)
{
    Duration longest{0};
    for (const auto& name : scenario.AllMembers())
    {
        const auto& member = scenario.Member(name);
        longest = std::max(longest, 3 * member.electionTimeout + member.RequestTimeout());
    }
    if (const auto& policy = scenario.leaderPolicy)
    {
        longest += LeaderPolicyConfig::ROUNDS_TO_SETTLE * policy->interval;
    }
    return longest;
}

Duration
ConnectionTimers(const Scenario& scenario, const RunningTimers& timers)
{
    auto chain = scenario.topology.convergence.value_or(0s);
    chain += timers.losesPackets ? LONGEST_BACKOFF : std::min(timers.failingFor, LONGEST_BACKOFF);
    if (const auto& proxy = scenario.proxy)
    {
        chain += proxy->discoveryInterval + proxy->discoveryTimeout + proxy->connectTimeout +
                 proxy->targetTimeout;
    }
    if (timers.hasDeadConnection)
    {
        chain += scenario.client.DeadConnectionTimeout() +
                 std::ssize(scenario.topology.members) * CONNECT_TIMEOUT;
    }
    return chain;
}

/// The holder gives up and is restarted, the lease expires, and a standby polls at most 2.2 periods later.
Duration
LeaseTakeover(const kube::LeaseTimers& lease)
{
    constexpr Duration RESTART = 10s; // kube::ClusterConfig::restartDelay
    return std::max(lease.renewDeadline + RESTART, lease.leaseDuration) + 3 * lease.retryPeriod;
}

/// The reactions of Kubernetes to a lost member or node, which run side by side.
Duration
ControlPlaneTimers(const kube::KubernetesConfig& cluster)
{
    constexpr int LIVENESS_FAILURES = 8;   // kubeadm's LivenessProbe
    constexpr Duration DEAD_KUBELET = 45s; // client-go's HTTP/2 ReadIdleTimeout and PingTimeout
    const auto& balancer = cluster.loadBalancer;
    // A health check that gets no response fails after another interval.
    const auto checks = static_cast<std::int64_t>(2 * std::max(balancer.fall, balancer.rise));
    const auto grace = cluster.nodeController.gracePeriod.value_or(
        std::chrono::seconds(cluster.Version().nodeGraceSeconds));
    return std::max({LeaseTakeover(cluster.leaderElection.Timers(false)),
                     LeaseTakeover(cluster.leaderElection.Timers(true)),
                     checks * balancer.checkInterval,
                     balancer.takeover,
                     cluster.apiServer.shutdownDelay.value_or(0s),
                     LIVENESS_FAILURES * cluster.apiServer.livezInterval,
                     DEAD_KUBELET + grace});
}

/// NotReady workers are tainted one after the other, and their pods then tolerate that for a while.
Duration
EvictionTimers(const kube::NodeControllerConfig& controller, const RunningTimers& timers)
{
    constexpr double THROTTLED_PER_SECOND = 0.01; // --secondary-node-eviction-rate
    const double perSecond = timers.isThrottled ? THROTTLED_PER_SECOND : controller.evictionRate;
    if (timers.workersToEvict == 0 || perSecond == 0)
    {
        return 0s;
    }
    const auto tainting = 1s * static_cast<double>(timers.workersToEvict) / perSecond;
    return std::chrono::ceil<Duration>(tainting) + controller.toleration;
}

} // namespace

Duration
Horizon(const Scenario& scenario, const RunningTimers& timers)
{
    auto chain = MemberTimers(scenario) + ConnectionTimers(scenario, timers);
    if (const auto& cluster = scenario.kubernetes)
    {
        chain +=
            std::max(ControlPlaneTimers(*cluster), EvictionTimers(cluster->nodeController, timers));
    }
    return std::max(std::chrono::ceil<std::chrono::seconds>(TIMER_MARGIN * chain),
                    std::chrono::ceil<std::chrono::seconds>(ShortestStretch(scenario)));
}

} // namespace etcdlab
