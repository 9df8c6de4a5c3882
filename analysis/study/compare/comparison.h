// SPDX-License-Identifier: GPL-2.0-only
// The sides of a comparison, and the settings in which they differ.
#pragma once

#include "analysis/results/summary.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// A scenario's results. All sides of a comparison have as many, and if several, of the same seeds.
struct Side
{
    std::optional<Scenario> scenario;
    std::vector<Summary> seeds;
};

/// The scenario's name. Where two sides have the same, their numbers stand before it: "[2] lan".
std::string SideName(const std::vector<Side>& sides, std::size_t side);

/// A row for each setting that differs: its path, then its value on each side. A whole block is
/// "none" or "set". Empty if a scenario is unknown.
std::vector<std::vector<std::string>> DifferentSettings(const std::vector<Side>& sides);

/// Whether there are two sides, and `side` differs from `other` only in having a proxy.
bool OnlyAddsProxy(const std::vector<Side>& sides, std::size_t side, std::size_t other);

/// What sets one side apart from another: "with the proxy", "with member.disk hdd", or else its name: "with optimised".
std::string SideMark(const std::vector<Side>& sides, std::size_t side, std::size_t other);

} // namespace etcdlab::study
