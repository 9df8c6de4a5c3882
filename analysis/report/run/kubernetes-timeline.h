// SPDX-License-Identifier: GPL-2.0-only
// What happened to a Kubernetes cluster's API, controllers, nodes and pods, on one timeline.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"

namespace etcdlab::report
{

/// Its times count from the start of the load, as those of a scenario's faults do.
struct KubernetesEvent
{
    std::string lane; //!< What it concerns: "API", "controllers", ...
    Duration start;
    std::optional<Duration> end; //!< Unset if it lasted to the end of the run.
    std::string text;
};

/// By their starts. Nodes and pods that failed together are one event.
std::vector<KubernetesEvent> KubernetesTimeline(const Summary& run);

/// The same as a table, with the faults. Empty if nothing happened to Kubernetes.
Part KubernetesTimelineTable(const Summary& run);

/// Tables of all NotReady nodes, evicted pods and expired etcd leases.
/// @param zero see ClockZero
Section AvailabilityDetail(const Summary& run, Duration zero);

} // namespace etcdlab::report
