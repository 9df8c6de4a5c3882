// SPDX-License-Identifier: GPL-2.0-only
// The value of a metric that a failover decides.
//
// A failover is random, and has no worst case. So its value is the 90th percentile of repeated runs, and it meets a
// bound only if the percentile's whole confidence interval does. The interval comes from order statistics (Hahn and
// Meeker 1991, "Statistical intervals", section 5.2), so it assumes no distribution.
//
// Runs come in groups, such as the kinds of failure. The group with the worst percentile is repeated until that is
// known. The few runs of another group can then look worse, so it is repeated in turn.
#pragma once

#include "analysis/study/batch/simulation.h"
#include "analysis/study/review/objectives.h"

namespace etcdlab::study
{

/// The worst of so many runs is above the percentile in 96 % of all cases.
inline constexpr std::size_t MIN_RUNS_OF_OBJECTIVE = 30;

struct Percentile
{
    std::size_t index = 0; //!< Of the sample that it is.
    std::size_t runs = 0;
    Reading reading = {}; //!< With its interval.
    /// Whether the runs are enough for the worse end of the interval. Otherwise that is the worst run.
    bool hasInterval = false;

    bool Meets(const Objective& objective) const;
};

/// @param samples at least one
Percentile PercentileOf(const std::vector<Reading>& samples, const MetricInfo& metric);

struct WorstGroup
{
    std::size_t group = 0;
    Percentile percentile = {};
    std::size_t missingRuns = 0; //!< Until it is precise enough, and decides any objective.
};

/// Nothing if all groups are empty.
std::optional<WorstGroup> WorstGroupOf(const std::vector<std::vector<Reading>>& groups,
                                       const MetricInfo& metric,
                                       const std::optional<Objective>& objective);

/// How to simulate further seeds.
struct Repeater
{
    Simulation simulate = {};
    std::size_t jobs = 1;
};

/// The percentile with the worst of some leaders.
/// @param samples by leader, from consecutive seeds. The leader "" is the scenario's only one
/// @param repeater if it cannot simulate, the samples must do
Percentile RepeatWorstLeader(const Scenario& scenario,
                             const std::map<std::string, std::vector<Reading>>& samples,
                             const Objective& objective,
                             const Repeater& repeater);

} // namespace etcdlab::study
