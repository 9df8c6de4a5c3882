// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab advise --timers` prints and draws.
#pragma once

#include "analysis/output/figure.h"
#include "analysis/report/parts.h"
#include "analysis/study/advise/timers.h"

#include <nlohmann/json.hpp>

#include <vector>

namespace etcdlab::report
{

/// The timers to set, what they cost, what the present ones cost, a table of all, what was counted, how
/// long a member may be away without the need for a snapshot, and what to type.
Document TimersDocument(const std::vector<study::TimerChoice>& choices,
                        const study::TimerQuestion& question);

/// {"answer": "…", "best": {"heartbeat_interval_ms", …}, "choices": […], "counted": {…},
/// "log_reaches_back_s"}. The last one is null if the writes are not known, or there are none.
nlohmann::ordered_json TimersAdviceJson(const std::vector<study::TimerChoice>& choices,
                                        const study::TimerQuestion& question);

/// Each choice as a point: fewer false elections to the left, sooner a new leader below.
output::SweepPlot TimersPlot(const std::vector<study::TimerChoice>& choices);

} // namespace etcdlab::report
