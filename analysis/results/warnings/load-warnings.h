// SPDX-License-Identifier: GPL-2.0-only
// Warns of heavy write loads that the model's validation does not cover. See "Throughput and cluster
// size" in docs/explanation/validation.md.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"

#include <vector>

namespace etcdlab
{

/// @param result with its requests, throughput and utilization
std::vector<Warning> LoadWarnings(const Scenario& scenario, const RunResult& result);

} // namespace etcdlab
