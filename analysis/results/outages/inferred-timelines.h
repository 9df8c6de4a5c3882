// SPDX-License-Identifier: GPL-2.0-only
// Timelines for a run whose state nobody observed: one with real members, one in a user's ns-3 program,
// or one of a release before 0.7.0.
//
// The cluster is taken to be unable to commit in the gaps between its successful requests, and while it
// was seen to have no leader. An API server is also cut off in its own gaps. Nothing shows whether a
// quorum could communicate.
#pragma once

#include "analysis/results/run-result.h"

namespace etcdlab
{

/// @param facts with outcomes that come from the gaps  @param gaps those of each API server
Timelines InferTimelines(const RunFacts& facts,
                         const std::map<std::string, std::vector<Window>>& gaps);

} // namespace etcdlab
