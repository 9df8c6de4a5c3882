// SPDX-License-Identifier: GPL-2.0-only
// Computes the points of a sweep from its axes, derived values and constraints.
#pragma once

#include "analysis/input/plan-reader.h"
#include "analysis/study/sweep/plan.h"

namespace etcdlab::study
{

/// Read `settings`, `axes`, `derived` and `where`, and compute the plan's parameters and points.
/// The plan must already have its metrics. @throws InputError
void MakePoints(const PlanReader& root, SweepPlan& plan);

} // namespace etcdlab::study
