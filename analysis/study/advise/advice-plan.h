// SPDX-License-Identifier: GPL-2.0-only
// Reads plans for `etcdlab advise`: the choices, and how to judge them.
#pragma once

#include "analysis/study/sweep/plan.h"

#include <string>
#include <string_view>

namespace etcdlab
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

} // namespace etcdlab
