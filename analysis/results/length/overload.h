// SPDX-License-Identifier: GPL-2.0-only
// How much an overloaded cluster completed, and what was in the way. backlog.h decides whether it was overloaded.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// A resource of Utilization: a client connection or watch stream, which uses one core.
inline constexpr const char* ONE_CONNECTION = "connection";
/// Likewise: a member applies entries on one core, and none during a backend commit.
inline constexpr const char* APPLY_LOOP = "apply";
/// Likewise, with Kubernetes.
inline constexpr const char* API_SERVER_CPU = "api-server-cpu";
inline constexpr const char* PRIORITY_LEVEL = "priority-level";

struct Overload
{
    double throughput = 0;                      //!< Per second, while requests arrived.
    std::optional<Utilization> bottleneck = {}; //!< If a control run found it.
};

/// Of a run that is known to be overloaded.
Overload OverloadOf(const RunResult& result);

/// The time from the first request until the last, the first fault or a full database.
Window UndisturbedLoad(const RunResult& result);

/// For a run that cannot go on, as with real members or in an ns-3 program.
std::optional<Overload> FindOverload(const Scenario& scenario, const RunResult& result);

/// What limits an overloaded cluster: its busiest resource, or else packet loss, its fsyncs, an apply loop or a flow-control window.
Utilization BottleneckOf(const RunResult& result);

/// The same with Kubernetes, also if it keeps up: the busiest part of etcd or of the API servers.
Utilization BottleneckOfKubernetes(const RunResult& result);

/// The members that ended far behind the quorum. No commit waited for them,
/// so they delay only their own clients.
std::vector<std::string> LaggingMembers(const RunResult& result);

} // namespace etcdlab
