// SPDX-License-Identifier: GPL-2.0-only
// Checks one objective against the runs of a scenario.
#pragma once

#include "analysis/study/compare/comparison.h"
#include "analysis/study/review/percentile.h"

namespace etcdlab::study
{

struct CheckedValue
{
    std::optional<Reading> reading = {};
    std::optional<bool> isMet = {}; //!< Unset if it was not checked.
    std::size_t runs = 0;           //!< If it is a percentile.
};

/// A bound must hold with every leader: on average over the seeds, or in the 90th percentile if a failover
/// decides it. The quorum rule decides what a scenario survives. What the runs cannot show, such as the
/// downtime or an outage without a fault, is not checked.
CheckedValue CheckObjective(const Objective& objective,
                            const Side& side,
                            const Runs& runs,
                            const Repeater& repeater);

} // namespace etcdlab::study
