// SPDX-License-Identifier: GPL-2.0-only
// Warns if a run's load cannot show the effect of its faults.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/scenario/scenario.h"

#include <optional>

namespace etcdlab
{

/// The run, or an API server's load, ended before a fault.
std::optional<Warning> FaultNotReachedWarning(const Scenario& scenario, const RunResult& result);

/// Faults count from the first measured request, when a distant API server may still be warming up.
std::optional<Warning> FaultInWarmUpWarning(const Scenario& scenario, const RunResult& result);

/// @param stopped the API servers that a fault stopped before `workload.count`
std::optional<Warning> AssumedLoadLengthWarning(const std::vector<std::string>& stopped);

/// A TCP proxy balances connections, not requests.
std::optional<Warning> FewConnectionsWarning(const Scenario& scenario, const RunFacts& facts);

} // namespace etcdlab
