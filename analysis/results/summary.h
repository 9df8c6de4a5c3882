// SPDX-License-Identifier: GPL-2.0-only
// Writes and reads a run's result files. The same run gives the same bytes.
#pragma once

#include "analysis/results/kubernetes-summary.h"
#include "analysis/results/numbers/statistics.h"
#include "analysis/results/run-result.h"
#include "model/base/file.h"

#include <nlohmann/json.hpp>

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace etcdlab
{

/// The requests of one kind in one phase.
struct PhaseStatistics
{
    LatencyStatistics latency; //!< See MakeStatisticsWithFailures.
    std::uint64_t failed = 0;
    bool operator==(const PhaseStatistics&) const = default;
};

/// The content of summary.json. Latencies and throughput are already rounded to six decimals.
struct Summary
{
    RunFacts facts;
    std::uint64_t ok = 0;           //!< measured requests that succeeded
    std::uint64_t failed = 0;       //!< measured requests that failed
    std::uint64_t warmup = 0;       //!< requests of the warm-up
    std::uint64_t warmupFailed = 0; //!< requests of the warm-up that failed
    /// Measured requests that failed, by outcome.
    std::map<std::string, std::uint64_t> failures;
    /// Successful requests of all clients per second, without ramp-up and drain: see steady-state.h.
    double throughputPerSecond = 0;
    /// Latencies of successful measured requests, by operation, then by member or ALL_MEMBERS.
    std::map<std::string, std::map<std::string, LatencyStatistics>> latency;
    /// The same over all members, with the requests that waited in vain: until they timed out, or longer
    /// than three median answers. Without them, a cluster that stops answering looks fast.
    std::map<std::string, LatencyStatistics> latencyWithTimeouts;
    /// The delay of all events of the run, by client: from the first member's apply of a change to
    /// its arrival at the watch. Only for clients with watches.
    std::map<std::string, LatencyStatistics> watchDelay;
    Traffic traffic; //!< of the measured load; older results have none
    std::optional<KubernetesSummary> kubernetes;
    std::map<std::string, MetricValues> metrics; //!< by name; only those that the scenario asks for
    /// See RequestsByPhase.
    std::map<std::string, std::map<std::string, PhaseStatistics>> phases;
    /// The writes of all phases, or all requests if there are no writes.
    std::optional<PhaseStatistics> wholeRun;
    bool operator==(const Summary&) const = default;
};

/// @param quantiles the names of further quantiles of all latencies, as "p95"
Summary MakeSummary(const RunResult& result, const std::vector<std::string>& quantiles = {});

/**
 * A summary as JSON. docs/reference/result-keys.md lists the keys in their order.
 *
 * Numbers have at most six decimals (nine for seconds): they are exact to a nanosecond, and are
 * printed as the shortest decimal that reads back. Operations have the order of OperationNames();
 * others follow by name. "all" comes first, then members in the scenario's order.
 */
nlohmann::ordered_json SummaryJson(const Summary& summary);

/// The text of summary.json, indented by two blanks, with a newline at the end. Bytes that are not
/// UTF-8 are replaced.
std::string SummaryText(const Summary& summary);

/// Read the output of SummaryText, of any release. Unknown keys are ignored.
/// @param origin the file's name, for the error
/// @throws FileError with the wrong key
Summary ParseSummary(std::string_view text, const std::filesystem::path& origin);

/// Read a summary.json. `path` is the file or its directory. @throws FileError
Summary ReadSummary(const std::filesystem::path& path);

/**
 * requests.csv: a header, then a line for each request in the given order. Lines end with "\n".
 *
 * Times have six decimals (whole nanoseconds). Fields with a comma, quote, CR or LF are quoted as
 * in RFC 4180, section 2, rules 5 to 7.
 */
std::string RequestsCsv(const std::vector<RequestRecord>& requests);

/// members.csv: a header, then a line for each sample in the given order.
std::string MembersCsv(const std::vector<MemberSample>& samples);

/// "etcd" or "thesis", as in results and scenarios.
std::string AccountingName(Accounting accounting);

/// The failures of a run, by error: "3 x etcdserver: request is too large, 1 x unavailable".
std::string FailuresText(const Summary& summary);

} // namespace etcdlab
