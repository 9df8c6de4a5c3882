// SPDX-License-Identifier: GPL-2.0-only
// Measures whether a cluster without load keeps its leader.
#pragma once

#include "analysis/study/batch/simulator.h"

#include <cstdint>

namespace etcdlab
{

/// Run a scenario's members for this time, without clients and proxies.
Leadership WatchLeadership(const Scenario& scenario, Duration time);

} // namespace etcdlab
