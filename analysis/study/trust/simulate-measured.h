// SPDX-License-Identifier: GPL-2.0-only
// Simulates what was measured on a cluster.
#pragma once

#include "analysis/study/batch/simulator.h"
#include "analysis/study/compare/measured-cluster.h"

#include <filesystem>

namespace etcdlab
{

/// @param path CLUSTER.measured.json, as `import` writes it
/// @throws InputError, RunError
MeasuredCluster SimulateMeasured(const std::filesystem::path& path, const Simulator& simulator);

} // namespace etcdlab
