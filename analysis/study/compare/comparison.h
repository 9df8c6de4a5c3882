// SPDX-License-Identifier: GPL-2.0-only
// A comparison of scenarios: its sides, and the settings in which they differ.
#pragma once

#include "analysis/study/batch/shorthand.h"
#include "analysis/study/metrics/verdict.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// The repetitions if DEFAULT_REPLICATIONS leave a verdict open. They miss a successor that wins a third of the
/// elections with a probability of 0.03 %, instead of 13 %.
inline constexpr std::uint64_t REPLICATIONS_IF_OPEN = 20;

/// A scenario's results. All sides of a comparison have as many, and if several, of the same seeds.
struct Side
{
    std::optional<Scenario> scenario;
    std::vector<Summary> seeds;
    Variant variant = {}; //!< It has values if all sides are variants of one scenario.
    bool isStored =
        false; //!< Whether the results were read, so that no further seeds can be simulated.
};

/// A seed that is not compared, because some scenario's run with it has no result.
struct MissingSeed
{
    std::uint64_t seed = 0;
    std::string why; //!< "optimised: the process took too long"
    bool operator==(const MissingSeed&) const = default;
};

struct Comparison
{
    std::vector<Side> sides; //!< Empty if no seed has a result on all sides.
    std::vector<MissingSeed> missing = {};
};

/// A row for each setting that differs: its path, then its value on each side. A whole block is
/// "none" or "set". Empty if a scenario is unknown.
std::vector<std::vector<std::string>> DifferentSettings(const std::vector<Side>& sides);

/// The sides as a verdict takes them. Where two have the same name, their numbers stand before it: "[2] lan".
std::vector<Contender> ContendersOf(const std::vector<Side>& sides);

} // namespace etcdlab::study
