// SPDX-License-Identifier: GPL-2.0-only
// What a sweep measures unless a plan says otherwise.
#pragma once

#include "helper/scenario/scenario.h"

#include <nlohmann/json.hpp>

namespace etcdlab::study
{

/// Paths into summary.json, by the name of their column.
nlohmann::ordered_json UsualMetrics(const Scenario& scenario);

} // namespace etcdlab::study
