// SPDX-License-Identifier: GPL-2.0-only
// The most important thing that happened in a run.
#pragma once

#include "analysis/results/numbers/headline.h"
#include "analysis/results/summary.h"

#include <vector>

namespace etcdlab::report
{

/**
 * "The leader crashed, and the cluster could not commit writes for 1.6 s." The sentence has the first of
 * the run's findings with its faults. Without findings it gives the mean latency. At most one more follows.
 *
 * @param requests those of requests.csv. Without them it says less
 */
Headline RunHeadline(const Summary& run, const std::vector<RequestRecord>& requests);

/// The sentences for which the headline has no room. It may be empty.
std::string FurtherFindings(const Summary& run, const std::vector<RequestRecord>& requests);

/// The interruptions of writes; those of all requests if writes had none.
Unavailability OutagesOf(const Summary& run);

} // namespace etcdlab::report
