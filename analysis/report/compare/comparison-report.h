// SPDX-License-Identifier: GPL-2.0-only
// Compares results in a table for terminals.
#pragma once

#include "analysis/results/summary.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/**
 * Compare two or more runs. First there is a line about each run. Then a table shows, by operation
 * and member, the mean and the 99th percentile in milliseconds. For every run but the first it also
 * shows how many times longer the first one takes, by the means.
 *
 *     [1] baseline   leader e2, seed 1: 300 ok, 0 failed, 2.22/s
 *     [2] optimised  leader e2, seed 1: 300 ok, 0 failed, 4.76/s
 *
 *     latency in ms  member  [1] mean  [1] p99  [2] mean  [2] p99  [1]/[2]
 *     put            all       450.00   710.00    210.00   210.00     2.14
 *                    e1        710.00   710.00         -        -        -
 *
 * A dash means that a run has no such requests. If requests failed, a line "failed: " with
 * FailuresText follows the run's line. If some timed out, their operation has a row "all, with
 * timeouts". EventTable follows, and MetricsTable if the runs have metrics. The last line says that
 * single runs show no differences.
 *
 * @throws std::invalid_argument if there is no summary
 */
std::string CompareSummaries(const std::vector<Summary>& summaries);

/// The runs' metrics: a header, then a row for each figure. Empty if there are none.
std::vector<std::vector<std::string>> MetricsTable(const std::vector<Summary>& summaries);

/// The name of a run in the table of CompareSummaries: "[1]" for run 0.
std::string RunLabel(std::size_t run);

/// The kind of a run: "the thesis' accounting, transport message, leader e2". What is ordinary is
/// left out: etcd's accounting, transport tcp. The leader is the one that the measured load began with.
std::string SettingText(const RunFacts& facts);

/// The latencies of an operation with the requests that timed out. nullptr if none did.
const LatencyStatistics* TimeoutsOf(const Summary& run, const std::string& operation);

/// The mean latency of an operation in ms, with requests that timed out. Empty without such requests.
std::optional<double> MeanWithTimeouts(const Summary& run, const std::string& operation);

/// All operations in the results, those of OperationNames() first.
std::vector<std::string> OperationsOf(const std::vector<Summary>& summaries);

/// The members that answered an operation: "all" first, then in the scenarios' order.
std::vector<std::string> MembersOf(const std::vector<Summary>& summaries,
                                   const std::string& operation);

} // namespace etcdlab::study
