// SPDX-License-Identifier: GPL-2.0-only
// What members' pages show and a simulation does, too.
#pragma once

#include "analysis/real/import/imported-cluster.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab
{

/// @param rate requests a second
/// @param scenario the file of the imported scenario
/// @return a reference file (results/reference.h); null: the pages show nothing of that kind
nlohmann::ordered_json MeasuredFigures(const std::vector<ClusterEvidence::Member>& members,
                                       double rate,
                                       const std::string& scenario);

} // namespace etcdlab
