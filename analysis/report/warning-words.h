// SPDX-License-Identifier: GPL-2.0-only
// Warnings, as the lines below the results.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"
#include "analysis/study/metrics/verdict.h"

#include <string>
#include <vector>

namespace etcdlab::report
{

/// Whether a warning about a result affects one of the metrics that are shown. Commands print those about
/// a scenario before the run.
bool IsShown(std::string_view code, MetricGroups shown);

/// Of a single result, whose headline names an overload.
std::string WarningLines(const std::vector<Warning>& warnings,
                         MetricGroups shown = metric_group::ALL);

/// Each kind of warning once, with the variants that have it. Their table shows an overload.
std::vector<std::string> WarningLinesOfVariants(const std::vector<study::Contender>& all,
                                                const std::vector<study::MetricInfo>& shown);

/// "disk and CPU time are zero in this scenario". Empty if both take time.
/// @param freeOfCharge as in RunFacts
std::string IdealPartsClause(const std::vector<std::string>& freeOfCharge);

/// The same as a sentence.
std::string IdealPartsSentence(const std::vector<std::string>& freeOfCharge);

/// The warnings about the scenario, for a report.
Section ScenarioWarningsSection(const RunFacts& facts);

} // namespace etcdlab::report
