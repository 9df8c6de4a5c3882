// SPDX-License-Identifier: GPL-2.0-only
// How a study simulates. Its folder knows no ns-3, so a command hands it this function.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"

#include <functional>

namespace etcdlab
{

/// @throws RunError if the scenario comes to no result, Violation if it breaks a promise
using Simulation = std::function<RunResult(const Scenario&)>;

} // namespace etcdlab
