// SPDX-License-Identifier: GPL-2.0-only
// The simulator that commands give to studies.
#pragma once

#include "analysis/study/batch/simulator.h"

namespace etcdlab
{

/// Simulates in ns-3. The other headers of this folder describe the single experiments.
const Simulator& Ns3Simulator();

} // namespace etcdlab
