// SPDX-License-Identifier: GPL-2.0-only
// For how long a cluster must be quiet before nothing more can happen to it.
//
// Whatever follows from a change is caused by timers, one after the other: an election timeout, then a
// request's timeout, then a back-off, then a lease. The horizon adds up the longest such chain from the
// scenario's settings. It leaves out the long timers that cannot be running, because every simulated
// second has the full load.
#pragma once

#include "helper/scenario/scenario.h"

namespace etcdlab
{

/// The state of a run that decides which timers may be running.
struct RunningTimers
{
    /// From the first fault to the last change. An exponential back-off waits for at most as long as
    /// its attempts have been failing.
    Duration failingFor{0};
    bool losesPackets = false;
    /// Whether an API server has a dead connection, and could use another.
    bool hasDeadConnection = false;
    /// The number of NotReady workers, or 0 if none of their pods waits for its eviction.
    std::uint64_t workersToEvict = 0;
    /// Whether the node controller has slowed its evictions.
    bool isThrottled = false;
};

/// In whole seconds.
Duration Horizon(const Scenario& scenario, const RunningTimers& timers);

} // namespace etcdlab
