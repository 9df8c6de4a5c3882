// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab swarm` does: judges many random worlds, each in a process.
#pragma once

#include "analysis/swarm/swarm-report.h"

#include <algorithm>
#include <functional>
#include <string>
#include <thread>

namespace etcdlab
{

struct SwarmOptions
{
    std::string seeds = "1-100";
    std::size_t jobs = std::max(1U, std::thread::hardware_concurrency());
    unsigned limit = 300;
    bool first = false;
    std::string directory;
};

/// Print each world's result, then the totals. @param judge simulates the world of a seed
/// @throws Violation if a world broke a promise, RunError if one could not be judged
void Swarm(const SwarmOptions& options, const std::function<SwarmResult(std::uint64_t)>& judge);

} // namespace etcdlab
