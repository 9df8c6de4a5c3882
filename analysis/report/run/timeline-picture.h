// SPDX-License-Identifier: GPL-2.0-only
// The timelines of a run as rows, which a terminal and a report draw alike.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/timelines.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

struct TimelineRow
{
    std::string label; //!< "Quorum", "API server a1"
    Timeline periods;
    std::string totals; //!< "cut off for 45 s"
};

/// The quorum, commits, the API servers and the kubelets. Empty if all were true throughout.
std::vector<TimelineRow> TimelineRows(const Timelines& timelines);

/// A bar of characters for each row. A character shows the worst state in its time, so that no outage is
/// too short to be seen.
/// @param zero the simulated time at the left edge
Part TimelinePicture(const Timelines& timelines, Duration zero);

} // namespace etcdlab::report
