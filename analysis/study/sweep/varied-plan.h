// SPDX-License-Identifier: GPL-2.0-only
// The sweep that `etcdlab sweep SCENARIO --vary` stands for.
#pragma once

#include "analysis/study/batch/shorthand.h"
#include "analysis/study/sweep/sweep.h"

#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// A sweep with a point for each variant. Its columns are their UsualMetrics.
/// @param file of the scenario, or the name of a built-in one  @throws InputError
Sweep VariedSweep(const std::string& file,
                  const std::vector<Variant>& variants,
                  std::uint64_t replications,
                  const std::vector<std::string>& keep = {});

} // namespace etcdlab::study
