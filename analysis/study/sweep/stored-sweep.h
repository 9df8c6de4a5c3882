// SPDX-License-Identifier: GPL-2.0-only
// Reads the plan and the results in the file of a sweep, also of earlier versions, without changing it.
#pragma once

#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/reported-sweep.h"
#include "analysis/study/sweep/sqlite.h"
#include "model/workload/request-record.h"

#include <functional>
#include <optional>

namespace etcdlab::study
{

/// See SweepPlan::inputs.
nlohmann::json StoredInputs(const Database& database);

/// The points, seeds and metrics of a file, in the order of its columns. Nothing if this version
/// refuses its design.
std::optional<SweepPlan> StoredPlan(const Database& database);

/// Whether a parameter's cell has a value.
bool IsCellOf(const std::optional<PlanValue>& value, const nlohmann::json& cell);

/**
 * Add how many points and runs are planned, which parameters are sampled, and how the plan writes names and
 * values. Adds nothing if this version makes other points of the design than the file has.
 */
void AddStoredDesign(const Database& database, ReportedSweep& sweep);

/// Call `take` with the requests of each of a point's successful runs that kept them.
void ReadKeptRequests(const Database& database,
                      std::size_t point,
                      const std::function<void(const std::vector<RequestRecord>&)>& take);

} // namespace etcdlab::study
