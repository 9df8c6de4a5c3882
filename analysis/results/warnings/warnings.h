// SPDX-License-Identifier: GPL-2.0-only
// The warnings about a result, and what their codes mean.
#pragma once

#include "analysis/results/length/steady-state.h"
#include "analysis/results/warnings/metric-group.h"

#include <span>
#include <string>
#include <string_view>

namespace etcdlab
{

struct WarningKind
{
    std::string_view code;
    std::string_view meaning;
    bool ofScenario = false; //!< Whether it is known before a run, so that commands print it first.
    /// It is printed only next to one of these metrics. With none, it is only recorded.
    MetricGroups affects = metric_group::ALL;
};

/// All that this release has.
std::span<const WarningKind> WarningKinds();

/// Their table in docs/reference/result-keys.md.
std::string WarningsSection();

/// A code of another release affects all metrics.
WarningKind KindOfWarning(std::string_view code);

/// "the leader's CPU (e1, 99 % busy)"
std::string BottleneckText(const Utilization& bottleneck, const std::string& leader);

/// Of an overloaded run. Its bottleneck is that without faults, and so is the leader.
std::string BottleneckTextOf(const RunFacts& facts);

/// Whether a run without packets found a link congested beyond where both transports agree.
bool NeedsPackets(const RunFacts& facts);

/// Give a result its throughput, intervals, conditions, bottleneck and warnings, and correct `until.met`.
void AddSteadyState(const Scenario& scenario, const SteadyState& state, RunResult& result);

} // namespace etcdlab
