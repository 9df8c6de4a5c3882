// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab advise` does, from the text of its input to the printed answer.
#pragma once

#include "analysis/study/advise/alternatives.h"
#include "analysis/study/advise/timers.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/compare/simulate-clients.h"
#include "analysis/study/sweep/plan.h"

#include <algorithm>
#include <string>
#include <string_view>

namespace etcdlab::study
{

/**
 * Read a plan:
 *
 *     {
 *       "description": "…",
 *       "scenario": "../baseline.json",
 *       "settings": { "workload.count": 100 },
 *       "axes": [{ "grid": { "leader": ["e1", "e2"] } }, { "variants": { "$route": { "direct": {}, "proxy": { … } } } }],
 *       "derived": { … }, "where": "…"
 *     }
 *
 * The choices are all combinations, as in a sweep: see ReadSweepPlan.
 *
 * @param label the file's name, for messages
 * @throws InputError
 */
SweepPlan ReadAdvicePlan(std::string_view text, const std::string& label);

struct AdviseOptions : AdviceInput
{
    Duration proxyRestart = PROXY_RESTART;
    std::string output; //!< a file for the best choice's scenario; empty: none
    TimersOptions timers;
    bool json = false;
    std::size_t jobs = DefaultJobs();
};

/// Which cluster to build. @throws InputError; Violation or RunError if a choice was not judged
void Advise(AdviseOptions& options, const Simulator& simulator);

/// Which timers to set, for a scenario or a table's best placement. @throws InputError, RunError
void AdviseOnTimers(AdviseOptions& options, const Simulator& simulator);

} // namespace etcdlab::study
