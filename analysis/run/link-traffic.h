// SPDX-License-Identifier: GPL-2.0-only
// What the links of a run have carried.
#pragma once

#include "analysis/results/run-result.h"
#include "model/transport/wan.h"

#include <vector>

namespace etcdlab
{

/// Both directions of each link, by `from`, then `to`.
std::vector<LinkTraffic> CollectLinks(const Wan& wan);

/// What each link has carried so far.
std::vector<LinkLoad> CollectLoad(const Scenario& scenario, const Wan& wan);

/// The same, less what it had carried before. @param before empty: there was no load
std::vector<LinkLoad> CollectLoad(const Scenario& scenario,
                                  const Wan& wan,
                                  const std::vector<LinkLoad>& before);

/// Add what the lines carried from the first measured request until `end`.
void CollectLines(const Wan& wan, Duration end, RunResult& result);

} // namespace etcdlab
