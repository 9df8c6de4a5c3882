// SPDX-License-Identifier: GPL-2.0-only
// Puts every measured request into exactly one phase. Under faults, a mean over the whole run would
// mostly measure the run's length.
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
/// Later ones that overlap a time in which their API server could not write, on some or all connections.
inline constexpr const char* OUTAGE_PHASE = "outage";
/// Those of the others that overlap a fault.
inline constexpr const char* DEGRADED_PHASE = "degraded";
/// The rest. They follow a repair, or an operation such as adding a member.
inline constexpr const char* CHANGED_PHASE = "changed";

inline constexpr const char* PHASE_WRITES = "writes";
inline constexpr const char* PHASE_READS = "reads";
inline constexpr const char* PHASE_ALL = "all";

/// Whether a request reads keys. Some, such as Status, are neither reads nor writes.
bool IsRead(const RequestRecord& request);

/// Whether a fault is a single action, such as adding a member, and so is never in effect.
bool IsOperation(const LoggedFault& fault);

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
