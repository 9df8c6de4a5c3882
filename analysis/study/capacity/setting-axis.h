// SPDX-License-Identifier: GPL-2.0-only
// Any numeric setting as the axis of a search. Each value is simulated as `etcdlab run` does it.
//
// The search tries ten values of a given range, or otherwise moves away from the scenario's value by
// factors of 3. It then bisects the first change of the result.
#pragma once

#include "analysis/study/capacity/capacity.h"

namespace etcdlab::study
{

/// Scans a range, or outwards from the scenario's value, and then bisects the first change of the result.
/// @param asked see SearchLimit  @throws InputError
Capacity SearchSetting(const CapacityQuestion& question,
                       const Capacity& asked,
                       const Repeater& repeater);

} // namespace etcdlab::study
