// SPDX-License-Identifier: GPL-2.0-only
// How long a member's disk syncs.
#pragma once

#include "analysis/real/import/scraped-page.h"

#include <string>

namespace etcdlab
{

/**
 * Quantiles of a histogram, for `disk.sync_times`: its buckets' bounds. Most syncs of a quick disk are
 * in the first bucket (below 1 ms); their median is what gives the measured mean.
 *
 * @return empty: there are no syncs, or the buckets have no bounds
 */
std::string SyncTimesOf(const ScrapedHistogram& histogram);

} // namespace etcdlab
