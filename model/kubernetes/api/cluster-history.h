// SPDX-License-Identifier: GPL-2.0-only
// What happened to a cluster's control plane, nodes and pods during a run, in simulated time.
#pragma once

#include "model/base/units.h"
#include "model/kubernetes/api/lost-lock.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::kube
{

inline constexpr const char* KUBE_SCHEDULER = "kube-scheduler";
inline constexpr const char* KUBE_CONTROLLER_MANAGER = "kube-controller-manager";

/// The client that measures the API's availability: it opens a new connection through the load
/// balancer at this interval, and reads a ConfigMap that does not exist.
inline constexpr const char* PROBE_COMPONENT = "probe";
inline constexpr Duration PROBE_INTERVAL = std::chrono::milliseconds(250);
inline constexpr Duration PROBE_DEADLINE = std::chrono::seconds(10);

/// The time in which one instance of a component held its leader-election lease.
struct LeaseTerm
{
    std::string component;
    std::string node;
    Duration acquired{0};
    std::optional<Duration> working = {}; //!< When its informers had listed.
    /// When its node stopped, or when the renewal began that it gave up.
    std::optional<Duration> end = {};
    bool renewalFailed = false;

    bool operator==(const LeaseTerm&) const = default;
};

/// The gaps between the terms of each component, by their starts. @param terms in order of time
std::vector<LostLock> GapsBetween(const std::vector<LeaseTerm>& terms, Duration now);

/// A time in which a worker was NotReady, or an API server was not used or did not run.
struct NodeOutage
{
    std::string node;
    std::string site;
    Duration start{0};
    std::optional<Duration> end = {};

    bool operator==(const NodeOutage&) const = default;
};

/// A pod that was deleted because its node was unreachable.
struct Eviction
{
    std::string pod; //!< "namespace/name"
    std::string node;
    Duration time{0};
    std::optional<Duration> replaced = {}; //!< When a new pod of its controller was ready.
    std::string newNode = {};

    bool operator==(const Eviction&) const = default;
};

/// The requests that found all seats of a priority level taken.
struct QueuedRequests
{
    std::uint64_t queued = 0;
    std::uint64_t rejected = 0; //!< With status 429.
    Duration longestWait{0};

    bool operator==(const QueuedRequests&) const = default;
};

struct ClusterHistory
{
    std::vector<LeaseTerm> leaseTerms;
    std::vector<NodeOutage> markedDown;       //!< Of API servers.
    std::vector<NodeOutage> livenessRestarts; //!< From the exit of an API server until its restart.
    std::vector<NodeOutage> notReady;
    std::vector<Eviction> evictions;
    /// Zones in which the node controller slowed or stopped evictions. A zone's name may be empty.
    std::vector<std::string> throttledZones;
    std::map<std::string, QueuedRequests> priorityLevels;
    std::map<std::string, double> cpuUtilization; //!< By API server.
    std::uint64_t workers = 0;
    std::uint64_t silentWorkers = 0; //!< At the end: still Ready, but their heartbeats fail.
    std::uint64_t strandedPods = 0;  //!< At the end: on NotReady nodes, and not yet evicted.
    /// How long pods stay on a NotReady node. Older results lack it.
    std::optional<Duration> toleration = {};

    bool operator==(const ClusterHistory&) const = default;
};

} // namespace etcdlab::kube
