// SPDX-License-Identifier: GPL-2.0-only
// Completes the result of a user's ns-3 program, of whose network and schedule little is known.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/program/program-world.h"

namespace etcdlab
{

/// @throws RunError with the likely reason if there never was a leader, or no measured request ended
void RequireLoad(const ProgramWorld& world, const RunResult& result);

/// Add the statistics and warnings. @param result of RunCollector
void CompleteProgramResult(const ProgramWorld& world, RunResult& result);

} // namespace etcdlab
