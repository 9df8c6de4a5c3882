// SPDX-License-Identifier: GPL-2.0-only
// How fast a cluster's CPUs are, compared with the profile `server`.
#pragma once

#include "analysis/real/import/evidence.h"

#include <optional>

namespace etcdlab::real
{

/// With fewer, cores sleep between requests, and a real put takes up to four times the CPU time
/// (scenarios/reference/etcd-3.5.16-cpu.json), which says nothing about a busy member.
inline constexpr double FEWEST_WRITES_TO_CALIBRATE = 1000; // per second

/// The CPU time that a member used, divided by what the same work costs with `server`.
/// @return nothing if its metrics lack a counter, or show too little load
std::optional<double> CpuTimeFactor(const ClusterEvidence::Member& member, std::size_t members);

/// Whether etcd is embedded in k3s, whose process_cpu_seconds_total covers all components.
bool RunsInKubernetesProcess(const ClusterEvidence& evidence);

} // namespace etcdlab::real
