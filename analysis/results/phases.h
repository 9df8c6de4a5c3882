// SPDX-License-Identifier: GPL-2.0-only
// Latency by phase. Under faults, a mean over the whole run would mostly measure the run's length.
#pragma once

#include "analysis/results/measured-requests.h"
#include "analysis/results/run-result.h"
#include "analysis/results/summary.h"

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

/// Requests that ended before the first fault, or all if there was none.
inline constexpr const char* HEALTHY_PHASE = "healthy";
/// Requests that were sent while a fault was in effect, and whose API server's timeline was fully true
/// until they ended. A run without timelines has none.
inline constexpr const char* DEGRADED_PHASE = "degraded";
/// The same for requests that were sent after the last fault, if one of them was a single action, such as
/// adding a member or moving the leader.
inline constexpr const char* CHANGED_PHASE = "changed";

inline constexpr const char* PHASE_WRITES = "writes";
inline constexpr const char* PHASE_READS = "reads";
inline constexpr const char* PHASE_ALL = "all";

/// Whether a request reads keys. Some, such as Status, are neither reads nor writes.
bool IsRead(const RequestRecord& request);

/// Whether there were faults, and none of them ends. After one that does, a run cannot tell its backlog
/// from the lasting effect of another.
bool HasOnlyLastingFaults(const RunFacts& facts);

/// When a fault was in effect. A later fault ends it too, if that starts its member again. The end is
/// Duration::max() if there was none.
Window TimeInEffect(const LoggedFault& fault, const RunFacts& facts);

/// Whether any fault had a target.
bool HadFaults(const RunFacts& facts);

/// Whether a run had faults, or bad requests outside its healthy phase.
bool IsDisturbed(const RunFacts& facts);

/// The measured requests: by phase, and then by their kind, which is PHASE_WRITES, PHASE_READS or PHASE_ALL.
std::map<std::string, std::map<std::string, RequestList>> RequestsByPhase(const RunResult& result);

/// nullptr if no such request succeeded in the phase.
const LatencyStatistics* PhaseLatency(const Summary& run, const char* phase, const char* kind);

} // namespace etcdlab
