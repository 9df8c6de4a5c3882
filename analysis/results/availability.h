// SPDX-License-Identifier: GPL-2.0-only
// For how long a Kubernetes cluster did not work, and what became of its nodes and pods.
#pragma once

#include "analysis/results/run-result.h"

#include <span>

namespace etcdlab
{

/// What the probe saw of the API. A probe is bad if it failed or took longer than the threshold.
struct ApiOutages
{
    Duration threshold{0};           //!< The deadline.
    std::vector<Window> unavailable; //!< No probe succeeded.
    std::vector<Window> degraded;    //!< Some or all probes were bad. It includes `unavailable`.

    bool operator==(const ApiOutages&) const = default;
};

/// Times count from the start of the run.
struct Availability
{
    Duration begin{0};             //!< Of the run, in simulated time.
    Duration end{0};               //!< Of the run.
    std::optional<ApiOutages> api; //!< Only if the probe ran.
    /// The API was degraded, or no controller or scheduler ran.
    std::vector<Window> disruptions;
    Duration controllersIdle{0};
    Duration schedulerIdle{0};
    kube::ClusterHistory history;

    /// The time up to which totals count, if the run went on until it had settled.
    std::optional<Duration> settled = {};

    bool operator==(const Availability&) const = default;

    std::uint64_t NodesNotReady() const;
};

std::vector<kube::ApiRequest> ProbesAmong(std::span<const kube::ApiRequest> requests);

bool ProbeSucceeded(const kube::ApiRequest& probe);

/// @param requests those of other components than the probe are ignored
ApiOutages FindApiOutages(const std::vector<kube::ApiRequest>& requests,
                          Window probed,
                          Duration deadline);

Availability MakeAvailability(const KubernetesResult& result);

/// Where these results could mislead.
std::vector<Warning> KubernetesWarnings(const KubernetesResult& result);

} // namespace etcdlab
