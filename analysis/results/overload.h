// SPDX-License-Identifier: GPL-2.0-only
// Finds out whether a cluster completed less than it was offered, and what was in the way.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// A resource of Utilization: a client connection or watch stream, which uses one core. @internal
inline constexpr const char* ONE_CONNECTION = "connection";

struct Overload
{
    double throughput = 0; //!< Per second, while requests arrived.
    bool hopeless = false; //!< Whether it is so clear that a longer run would show the same.
};

/// Of a workload with a rate. With faults, only the time before the first one counts.
/// @param result with its requests, outcomes and utilization
std::optional<Overload> FindOverload(const Scenario& scenario, const RunResult& result);

/// What limits an overloaded cluster: its busiest resource, or else packet loss, its fsyncs or a flow-control window.
Utilization BottleneckOf(const RunResult& result);

/// The members that ended far behind the quorum. No request waited for them,
/// so their resources are no bottleneck.
std::vector<std::string> LaggingMembers(const RunResult& result);

} // namespace etcdlab
