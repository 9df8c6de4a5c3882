// SPDX-License-Identifier: GPL-2.0-only
// Counts what a sweep's file lacks of its plan. It may be of an earlier version.
#pragma once

#include "analysis/study/sweep/schedule.h"
#include "analysis/study/sweep/sqlite.h"

namespace etcdlab::study
{

/// The plan's schedule after the runs of the file.
SweepSchedule StoredSchedule(const Database& database, const SweepPlan& plan);

/// The runs with an unexplained empty cell (sweep-tables.h) for a metric that the plan still has.
std::uint64_t OutdatedRuns(const Database& database, const SweepPlan& plan);

} // namespace etcdlab::study
