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

/// A resource of Utilization: a client connection or watch stream, which uses one core.
inline constexpr const char* ONE_CONNECTION = "connection";
/// Likewise: a member applies entries on one core, and none during a backend commit.
inline constexpr const char* APPLY_LOOP = "apply";

/// A resource that is busier is saturated. This is our own convention.
inline constexpr double SATURATED = 0.85;

/// The most requests of a run that is extended to see whether its backlog levels off.
inline constexpr double LONGEST_RUN = 160'000;

/// Likewise, but fewer if the values are large. It assumes the transport "message".
double LongestRun(const Scenario& scenario);

struct Overload
{
    double throughput = 0; //!< Per second, while requests arrived.
    bool hopeless = false; //!< Whether it is so clear that a longer run would show the same.
    std::optional<Utilization> bottleneck = {}; //!< If a control run found it.
};

/// Of a workload with a rate. With faults, only the time before the first one counts.
/// @param result with its requests, outcomes and utilization
std::optional<Overload> FindOverload(const Scenario& scenario, const RunResult& result);

/// Whether a resource would have been busy most of the time if all requests had succeeded.
bool IsHeavilyLoaded(const RunResult& result);

/// Faults and a full database can imitate or hide an overload, and the client's timeout can imitate one.
/// So a control run without them decides. Empty if the run met none of them, or was far from its limits.
/// @param seemsOverloaded what FindOverload found.
std::optional<Scenario> OverloadControl(const Scenario& scenario,
                                        const RunResult& result,
                                        bool seemsOverloaded);

/// The overload of a run according to its control run. @param own what FindOverload found.
std::optional<Overload> ControlledOverload(const RunResult& result,
                                           const std::optional<Overload>& own,
                                           const RunResult& control);

/// Batching makes a member more efficient as its backlog grows, so a sustainable load can take a minute
/// to reach its latency, and looks like an overload until then. This longer run can tell them apart.
/// Empty if the overload is certain, or if that run would take too long.
std::optional<Scenario> LongerControl(const Scenario& scenario, const RunResult& result);

/// Whether any of the last of these requests was shed, or outlasted etcd's request timeout. Such a
/// backlog is too long even if it levels off.
bool BacklogOverflows(const Scenario& scenario, const std::vector<const RequestRecord*>& requests);

/// Whether the backlog of these requests keeps growing or exceeds etcd's request timeout, or they keep failing.
/// @param requests by start.
bool AreNotServed(const Scenario& scenario, const std::vector<const RequestRecord*>& requests);

/// Whether a run fills the database depends on its length, not on its rate.
Scenario WithoutQuota(Scenario scenario);

/// What limits an overloaded cluster: its busiest resource, or else packet loss, its fsyncs, an apply loop or a flow-control window.
Utilization BottleneckOf(const RunResult& result);

/// The members that ended far behind the quorum. No commit waited for them,
/// so they delay only their own clients.
std::vector<std::string> LaggingMembers(const RunResult& result);

} // namespace etcdlab
