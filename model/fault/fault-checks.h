// SPDX-License-Identifier: GPL-2.0-only
// Checks faults and their settings before a run.
#pragma once

#include "model/fault/fault-type.h"

#include <utility>

namespace etcdlab
{

/// When a fault would begin if the cluster needed no time to settle between steps.
struct NominalStart
{
    bool isInLoad = true; //!< Otherwise it counts from the warm-up.
    Duration at{0};
    auto operator<=>(const NominalStart&) const = default;
};

std::vector<NominalStart> NominalStarts(const std::vector<FaultConfig>& faults);

/// Check one fault: its type, its settings, and whether it can strike here. Nothing if it is valid.
std::optional<FaultProblem> CheckFault(const FaultConfig& config, const FaultScope& scope);

/// The faults' places in the list, ordered by the times at which they strike. Those whose time counts
/// from the warm-up come first: how long it takes is not known before the run.
std::vector<std::size_t> InOrder(const std::vector<FaultConfig>& faults);

/// Find the first fault that cannot strike after the earlier ones: for instance, a member cannot be
/// promoted before it is added. Faults at the same time strike in the order of the list.
/// @param faults each must have passed CheckFault
/// @return its place in the list, and the reason
std::optional<std::pair<std::size_t, FaultProblem>> CheckOrder(
    const std::vector<FaultConfig>& faults, FaultScope scope);

/// The scope after all these faults, if no change of members is refused.
FaultScope ScopeAfter(const std::vector<FaultConfig>& faults, FaultScope scope);

/// Check the settings for random faults. Nothing if they are valid.
std::optional<FaultProblem> CheckRandomFaults(const RandomFaultsConfig& config,
                                              const FaultScope& scope);

} // namespace etcdlab
