// SPDX-License-Identifier: GPL-2.0-only
// Compares scenarios over several seeds, with confidence intervals for their differences.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/compare/comparison.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace etcdlab::report
{

/// The value of the JSON key `about` for what belongs to a whole run, not to an operation.
inline constexpr const char* EACH_RUN = "each run";

/**
 * Compare scenarios that ran with the same seeds. Runs with the same seed draw the same
 * random numbers for the same things (common random numbers). So the differences between them vary
 * less than the runs themselves. Intervals are for these differences.
 *
 *       [1] baseline    leader e2: 3000 succeeded, 0 failed
 *       [2] optimised   leader e2: 3000 succeeded, 0 failed
 *
 *     Means over seeds 1 to 10; +- is the half-width of the 95 % confidence interval (Student's t).
 *
 *     latency in ms                        [1]             [2]       [1] - [2]       [1]/[2]
 *     put       mean             450.00 +- 0.10  210.00 +- 0.00  240.00 +- 0.10  2.14 +- 0.00
 *               p50              …
 *     each run  failed requests  …
 *
 *     put: mean latency is 240.00 +- 0.10 ms higher with baseline than with optimised (ratio 2.14 +- 0.00).
 *
 * The table shows means, medians, 90th and 99th percentiles of each operation over all members, then
 * what else happened (EventFiguresOf). A dash means that a run has no such requests. The last lines
 * draw conclusions: first about failures, then about events, then about means, with the requests
 * that timed out. An interval that contains 0 shows no difference.
 *
 * If seeds are missing, the line about the seeds says so, and further lines say which and why.
 *
 * @param runs by scenario, then by seed, in the same order; at least two seeds
 * @param missing the missing seeds, in order
 */
std::vector<Part> CompareReplications(const std::vector<std::vector<Summary>>& runs,
                                      const std::vector<study::MissingSeed>& missing = {});

/// The lines that mark a comparison as partial. Empty if no seed is missing.
std::string PartialLines(const std::vector<Summary>& runs,
                         const std::vector<study::MissingSeed>& missing);

/// The same figures for programs:
///
///     {"scenarios": ["a", "b"], "seeds": [1, 2], "missing": [{"seed", "why"}, …],
///      "figures": [{"about": "put", "figure": "mean", "values": [INTERVAL, …],
///                   "first_minus_this": [INTERVAL, …]}, …]}
///     INTERVAL = {"mean", "half_width"}, or null if a run has no such requests
///
/// `first_minus_this` has the differences to the second scenario, the third, and so on.
nlohmann::ordered_json ReplicationsJson(const std::vector<std::vector<Summary>>& runs,
                                        const std::vector<study::MissingSeed>& missing);

} // namespace etcdlab::report
