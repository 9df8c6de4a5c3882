// SPDX-License-Identifier: GPL-2.0-only
// Warns if a run cannot show the effect of its faults.
#pragma once

#include "analysis/results/run-result.h"

#include <optional>

namespace etcdlab
{

/// Marks a run for IsUnsettled().
Warning UnsettledWarning(const std::string& reason, const std::string& remedy);

/// For a run that etcdlab does not lead to its end, as with real members or in an ns-3 program.
/// @param result with its outages
std::optional<Warning> EarlyEndWarning(const Scenario& scenario, const RunResult& result);

} // namespace etcdlab
