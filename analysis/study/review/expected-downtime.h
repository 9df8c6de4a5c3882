// SPDX-License-Identifier: GPL-2.0-only
// The expected time per year in which no leader can commit, or no API server can write.
//
// Everything fails and is repaired independently, so each target is down for the share
// MTTR / (MTTF + MTTR) of the time, whatever the distributions are.
#pragma once

#include "analysis/study/review/review-plan.h"

namespace etcdlab::study
{

enum class Service
{
    ETCD,
    API,
};

struct ExpectedDowntime
{
    std::map<std::string, double> minutes; //!< By cause: "Failovers", "Two nodes".
    std::vector<Reading> totals;           //!< By replication.
};

/// @param layout with failure rates, and with the effects of its trials
/// @return nothing if so much is down at once that the combinations cannot be summed
std::optional<ExpectedDowntime> ExpectedDowntimeOf(Service service,
                                                   const ReviewedLayout& layout,
                                                   std::size_t replications);

} // namespace etcdlab::study
