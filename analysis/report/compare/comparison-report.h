// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab compare` prints, for people and as JSON.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/study/compare/comparison.h"

#include <nlohmann/json.hpp>

#include <vector>

namespace etcdlab::report
{

/// The answer, then the sides next to each other: with intervals if they have several seeds.
Document ComparisonDocument(const study::Comparison& comparison);

/// {"runs": [SUMMARY, …]} or ReplicationsJson, with "answer" and "factors".
nlohmann::ordered_json ComparisonJson(const study::Comparison& comparison);

/**
 * The tables that compare single runs. First there is a line about each run. Then a table shows, by operation
 * and member, the mean and the 99th percentile in milliseconds. For every run but the first it also
 * shows how many times longer the first one takes, by the means.
 *
 *       [1] baseline    leader e2, seed 1: 300 succeeded, 0 failed, throughput 2.22/s
 *       [2] optimised   leader e2, seed 1: 300 succeeded, 0 failed, throughput 4.76/s
 *
 *     latency in ms  member  [1] mean  [1] p99  [2] mean  [2] p99  [1]/[2]
 *     put            all       450.00   710.00    210.00   210.00     2.14
 *                    e1        710.00   710.00         -        -        -
 *
 * A dash means that a run has no such requests. If requests failed, a line "errors: " with
 * FailuresText follows the run's line. If some timed out, their operation has a row "all, with
 * timeouts". EventTable follows, and the runs' metrics. The last line says that
 * single runs show no differences.
 *
 * @param summaries at least one
 */
std::vector<Part> CompareSummaries(const std::vector<Summary>& summaries);

/// What happened besides latencies: a header, then a row for each figure. Empty if there are none.
Rows EventTable(const std::vector<Summary>& runs);

/// How many times as fast each further side is as the first:
/// `[{"scenario", "of": "writes", "factor", "half_width"}, …]`. What is unknown is null.
nlohmann::ordered_json FactorsJson(const std::vector<study::Side>& sides);

} // namespace etcdlab::report
