// SPDX-License-Identifier: GPL-2.0-only
// Collects and reports the results of the swarm's worlds.
#pragma once

#include "analysis/check/judgement.h"
#include "analysis/study/batch/simulator.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace etcdlab::study
{

/// The names of counted events without faults, in the order of the report.
const std::vector<std::string>& CoverageNames();

/// The report on a world: the problem, the faults, and a command to repeat it; empty if it passed.
std::string Describe(const SwarmResult& result);

/// Totals over all worlds.
struct SwarmTotals
{
    std::uint64_t worlds = 0;
    std::uint64_t passed = 0;
    std::uint64_t violated = 0;
    std::uint64_t undecided = 0;
    std::uint64_t broken = 0;
    double simulatedSeconds = 0;
    std::map<std::string, std::uint64_t> coverage;
    std::map<std::string, std::uint64_t> worldsWith; //!< in how many worlds each event happened

    void Add(const SwarmResult& result);
};

/// A line with the outcome, and a table of events that shows whether the swarm tested anything.
std::string Describe(const SwarmTotals& totals);

/// Parse "A-B" or "A" as a range of seeds. @throws std::invalid_argument with the expected format
std::pair<std::uint64_t, std::uint64_t> ParseSeeds(std::string_view text);

} // namespace etcdlab::study
