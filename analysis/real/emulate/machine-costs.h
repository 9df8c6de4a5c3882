// SPDX-License-Identifier: GPL-2.0-only
// What etcd's members cost on this machine.
#pragma once

#include "analysis/real/emulate/emulate.h"

#include <string>
#include <utility>
#include <vector>

namespace etcdlab::real
{

/// Measured on links without delay, where nothing else takes time.
struct MachineCosts
{
    std::vector<std::pair<double, Duration>> syncs; //!< of a log: share and time, ascending
    Duration requestWakeup{0}; //!< of a request, beyond the work of an ordinary server
    Duration messageWakeup{0}; //!< the same of a message between members
};

/**
 * Sync a file as etcd's log is synced. Then let three members answer 300 puts and 300 reads, one after
 * the other, and simulate the same: what is missing is the machine's.
 */
MachineCosts MeasureMachine(const Scenario& scenario, const EmulationOptions& options);

/// The scenario on this machine. Each member has all of its cores, and a disk of its own: the machine is
/// to be idle enough for the links' sake, and a disk syncs several files at a time.
Scenario OnThisMachine(Scenario scenario, const MachineCosts& costs);

} // namespace etcdlab::real
