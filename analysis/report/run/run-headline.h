// SPDX-License-Identifier: GPL-2.0-only
// The most important thing that happened in a run.
#pragma once

#include "analysis/results/headline.h"
#include "analysis/results/summary.h"

#include <vector>

namespace etcdlab::report
{

/**
 * "The leader died, and writes stopped for 1.6 s." The sentence names the faults, and the first of these
 * that happened: answered writes were lost; nothing was answered; releases failed, or took their time;
 * requests stopped; some failed; they became slower; the leader changed. Else it tells how long a request took.
 *
 * @param requests those of requests.csv. Without them it says less
 */
Headline RunHeadline(const Summary& run, const std::vector<RequestRecord>& requests);

/// The interruptions of writes; those of all requests if writes had none.
Unavailability OutagesOf(const Summary& run);

} // namespace etcdlab::report
