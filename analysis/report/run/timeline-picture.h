// SPDX-License-Identifier: GPL-2.0-only
// The picture of a run's availability, for a terminal, reports and the web app.
//
// Its rows are fixed: the simulator's state, then the clients' view, then Kubernetes. A run lacks only
// those that it did not record. All decisions and words are made here, and the browser only draws.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"

namespace etcdlab::report
{

/// Whether a timeline was ever false, or requests became bad.
bool WasDisturbed(const Summary& run);

/// A bar of characters for each row, if the run was disturbed. A character shows the worst state in its
/// time, so that no outage is too short to be seen.
Part TimelinePicture(const Summary& run);

/// `Timeline` of web/shared/run/timeline.ts
nlohmann::ordered_json TimelineJson(const Summary& run, const std::string& name = "");

} // namespace etcdlab::report
