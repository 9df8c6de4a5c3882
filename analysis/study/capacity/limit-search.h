// SPDX-License-Identifier: GPL-2.0-only
// The search for a limit, along any setting.
#pragma once

#include "analysis/study/batch/batch.h"
#include "analysis/study/capacity/capacity.h"

#include <memory>
#include <span>

namespace etcdlab::study
{

/// What a search varies.
class SearchAxis
{
  public:
    virtual ~SearchAxis() = default;

    /// The value to simulate next. Nothing ends the search.
    virtual std::optional<double> Next(const Capacity& found) = 0;

    /// It may record the transport of its runs in `found`.
    virtual Trial Simulate(double value, Capacity& found) = 0;
};

/// @param found the question, without a curve
Capacity SearchLimit(SearchAxis& axis, Capacity found);

/// The same for several axes, each in a worker process.
std::vector<Capacity> SearchLimits(std::span<const std::unique_ptr<SearchAxis>> axes,
                                   const Capacity& asked,
                                   const BatchOptions& options);

/// What the runs of a scenario with each of its leaders show. @param runs see RunEveryLeader
Trial TrialOf(const Scenario& scenario,
              const std::vector<RunResult>& runs,
              const std::vector<Objective>& objectives,
              const Repeater& repeater);

} // namespace etcdlab::study
