// SPDX-License-Identifier: GPL-2.0-only
// Completes the results of earlier releases with what follows from the rest of them.
#pragma once

#include "analysis/results/summary.h"
#include "helper/scenario/scenario.h"

#include <optional>
#include <vector>

namespace etcdlab
{

/// Results before 0.7.0 have no phases and no conditions. Add those that the summary and its scenario
/// determine. A summary that has them stays as it is.
void UpgradeSummary(Summary& run, const std::optional<Scenario>& scenario = {});

/// Early results do not say when their measured load began.
void AddLoadBegin(RunFacts& facts, const std::vector<RequestRecord>& requests);

/// Results before 0.7.0 have no timelines, nor have those of 0.7.0's `emulate` and ns-3 programs.
void AddInferredTimelines(RunFacts& facts);

/// Results before 0.5.0 do not record faults. Add those of the scenario that were not random.
/// @param requests by their starts
void AddPlannedFaults(RunFacts& facts,
                      const Scenario& scenario,
                      const std::vector<RequestRecord>& requests);

/// Whether Summary::traffic and Outcomes::leaderChanges were recorded. Otherwise they are 0.
bool HasTrafficAndLeaderChanges(const RunFacts& facts);

} // namespace etcdlab
