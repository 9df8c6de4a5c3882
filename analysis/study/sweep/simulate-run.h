// SPDX-License-Identifier: GPL-2.0-only
// One run of a sweep.
#pragma once

#include "analysis/study/batch/simulator.h"
#include "analysis/study/sweep/sweep.h"

namespace etcdlab
{

/// Makes the row of a run with this simulator.
SweepSimulation SimulationOfRuns(const Simulator& simulator);

} // namespace etcdlab
