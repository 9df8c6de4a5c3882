// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab swarm` does: judges many random worlds, each in a process.
#pragma once

#include "analysis/report/swarm-report.h"
#include "analysis/study/batch/batch.h"

#include <algorithm>
#include <string>

namespace etcdlab::study
{

struct SwarmOptions
{
    std::string seeds = "1-100";
    std::size_t jobs = DefaultJobs();
    unsigned limit = 300;
    bool first = false;
    std::string directory;
};

/// Print each world's result, then the totals.
/// @throws Violation if a world broke a promise, RunError if one could not be judged
void Swarm(const SwarmOptions& options, const Simulator& simulator);

} // namespace etcdlab::study
