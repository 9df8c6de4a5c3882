// SPDX-License-Identifier: GPL-2.0-only
// Warnings, as the lines below a headline.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

/// The warnings about a result, without those about its scenario: commands print these before the run.
/// @param of names the run among several; empty: it is alone, and its headline names an overload
std::string WarningLines(const std::vector<Warning>& warnings, const std::string& of = "");

/// Of several seeds: each kind of warning once, with the number of seeds that have it.
std::string WarningLinesOfSeeds(const std::vector<Summary>& seeds, const std::string& of);

/// "disk and CPU time are zero in this scenario". Empty if both take time.
/// @param freeOfCharge as in RunFacts
std::string IdealPartsClause(const std::vector<std::string>& freeOfCharge);

/// The same as a sentence.
std::string IdealPartsSentence(const std::vector<std::string>& freeOfCharge);

/// The warnings about the scenario, for a report.
Section ScenarioWarningsSection(const RunFacts& facts);

} // namespace etcdlab::report
