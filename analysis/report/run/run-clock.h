// SPDX-License-Identifier: GPL-2.0-only
// The clock of a run's text and report. Its 0 is the start of the measured load, as in a fault's `at`.
#pragma once

#include "analysis/report/run/load-begin.h"
#include "analysis/results/summary.h"
#include "helper/scenario/scenario.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace etcdlab::report
{

/// The simulated time that is shown as 0. A user's own program schedules its events in simulated time,
/// so its results keep that clock.
/// @param requests only needed if the facts have no `loadBegin`
inline Duration
ClockZero(const RunFacts& facts, const std::vector<RequestRecord>& requests)
{
    const auto first = FirstMeasured(requests);
    return facts.transport == Scenario::OWN_NETWORK
               ? Duration{0}
               : facts.loadBegin.value_or(first == requests.end() ? Duration{0} : first->start);
}

/// The simulated time at which a chart of the run ends.
inline Duration
ClockEnd(const RunFacts& facts)
{
    return facts.timelines ? facts.timelines->end : facts.simulatedTime;
}

/// A time on this clock, to the microsecond, so that a report stays small. What was earlier is at 0.
inline double
ChartMs(Duration time)
{
    return std::round(Milliseconds(std::max(time, Duration{0})) * 1000) / 1000;
}

} // namespace etcdlab::report
