// SPDX-License-Identifier: GPL-2.0-only
// The request rate as the axis of a search. It chooses the length of its runs, and aims by their utilization.
#pragma once

#include "analysis/study/capacity/capacity.h"

namespace etcdlab::study
{

/// The lowest capacity with any possible leader. The scenario must have a steady state.
/// @param asked see SearchLimit
Capacity SearchRate(const Scenario& scenario, const Capacity& asked, const Repeater& repeater);

} // namespace etcdlab::study
