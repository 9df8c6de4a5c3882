// SPDX-License-Identifier: GPL-2.0-only
// Says in plain words what faults did.
#pragma once

#include "analysis/results/summary.h"

#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::report
{

struct FaultWords
{
    std::string_view type;
    std::string_view clause;     //!< "% crashed": % stands for its target
    std::string_view mark;       //!< on a chart: "crashed"
    std::string_view state = {}; //!< while it lasts, "away" or "ails"; empty: it is over at once
    std::string_view heals = {}; //!< on a chart: "restarted"
};

/// A type without words of its own is told by its name.
FaultWords WordsOf(const LoggedFault& fault);

/// Whether etcd refused what the fault asked for.
bool WasRefused(const LoggedFault& fault);

/// The faults of a run that found something to strike.
std::vector<LoggedFault> InjectedFaults(const Summary& run);

/// Those that lasted at some time of this window, or else the last one before it.
std::vector<LoggedFault> FaultsAround(const Summary& run, Window time);

/// The begin of a sentence: "The leader crashed", "e1 and e2 were stopped one after another", "7 faults were injected". Empty without faults.
/// @param separator between faults of different types
std::string FaultsClause(const Summary& run,
                         const std::vector<LoggedFault>& faults,
                         const char* separator = ", ");

} // namespace etcdlab::report
