// SPDX-License-Identifier: GPL-2.0-only
// Latency under faults, by phase. A mean over the whole run would mostly measure the run's length.
#pragma once

#include "analysis/results/run-result.h"
#include "analysis/results/summary.h"

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

/// Requests that ended before the first fault.
inline constexpr const char* HEALTHY_PHASE = "healthy";
/// Requests that were sent while a fault was in effect, and whose API server's timeline was fully true
/// until they ended. A run without timelines has none.
inline constexpr const char* DEGRADED_PHASE = "degraded";

inline constexpr const char* PHASE_WRITES = "writes";
inline constexpr const char* PHASE_READS = "reads";

/// When a fault was in effect. A later fault ends it too, if that starts its member again. The end is
/// Duration::max() if there was none.
Window TimeInEffect(const LoggedFault& fault, const RunFacts& facts);

/// Of the measured requests that succeeded: by phase, and then by PHASE_WRITES or PHASE_READS. It is
/// empty if no fault had a target.
std::map<std::string, std::map<std::string, std::vector<Duration>>> LatenciesByPhase(
    const RunResult& result);

/// nullptr if no such request succeeded in the phase. @param kind PHASE_WRITES or PHASE_READS
const LatencyStatistics* PhaseLatency(const Summary& run, const char* phase, const char* kind);

} // namespace etcdlab
