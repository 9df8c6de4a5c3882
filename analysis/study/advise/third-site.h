// SPDX-License-Identifier: GPL-2.0-only
// What a third site would change for those who have two.
#pragma once

#include "analysis/study/advise/rtt-matrix.h"

#include <nlohmann/json.hpp>

namespace etcdlab
{

/// @param heartbeat that of the cluster at two sites
std::string ThirdSiteText(Duration heartbeat);

/// {"table", "api_servers", "within_ms", "assumed_ms", "says"}: the question with a witness.
/// @param matrix of two sites
nlohmann::ordered_json ThirdSiteJson(const RttMatrix& matrix, std::size_t members);

} // namespace etcdlab
