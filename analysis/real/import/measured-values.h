// SPDX-License-Identifier: GPL-2.0-only
// The values that a real cluster showed, with which its imported scenario can be validated.
#pragma once

#include "analysis/real/import/evidence.h"

#include <nlohmann/json.hpp>

namespace etcdlab::real
{

/// @param rate the requests per second
/// @param scenario the file of the imported scenario
/// @return a reference file (results/reference.h), or null if the inputs show no such value
nlohmann::ordered_json MeasuredValues(const ClusterEvidence& evidence,
                                      double rate,
                                      const std::string& scenario);

} // namespace etcdlab::real
