// SPDX-License-Identifier: GPL-2.0-only
// Runs and judges random worlds.
#pragma once

#include "analysis/study/swarm/swarm-report.h"

#include <cstdint>

namespace etcdlab
{

/// Simulate the world of a seed and judge it. Never throws: the result contains any problem.
SwarmResult RunRandomWorld(std::uint64_t seed);

} // namespace etcdlab
