// SPDX-License-Identifier: GPL-2.0-only
// Says in plain words what faults did.
#pragma once

#include "analysis/results/summary.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

/// Whether etcd refused what the fault asked for.
bool WasRefused(const LoggedFault& fault);

/// The faults of a run that found something to strike.
std::vector<LoggedFault> InjectedFaults(const Summary& run);

/// Those of them that etcd did not refuse.
std::vector<LoggedFault> EffectiveFaults(const Summary& run);

/// Whether a fault lasted at some moment of this time.
bool IsInEffect(const Summary& run, const LoggedFault& fault, Window time);

/// Whether a fault keeps its members from doing anything.
bool TakesMembersAway(const LoggedFault& fault);

/// The begin of a sentence: "The leader crashed", "e1 and e2 were stopped one after another", "7 faults were injected". Empty without faults.
/// @param separator between faults of different types
std::string FaultsClause(const Summary& run,
                         const std::vector<LoggedFault>& faults,
                         const char* separator = ", ");

} // namespace etcdlab::report
