// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab capacity` prints, for people and as JSON.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/capacity/capacity.h"

#include <nlohmann/json.hpp>

namespace etcdlab::report
{

/// The limit and its bottleneck, then the values that were tried as a chart and a table.
/// @param assumptions the text after "Assumed: "
Document CapacityDocument(const study::Capacity& capacity, const std::string& assumptions);

/// docs/reference/results.md lists the keys.
nlohmann::ordered_json CapacityJson(const study::Capacity& capacity);

} // namespace etcdlab::report
