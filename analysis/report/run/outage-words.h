// SPDX-License-Identifier: GPL-2.0-only
// Words a run's outages: the worst one, the others, and the failover.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"

#include <optional>
#include <string>

namespace etcdlab::report
{

/// The longest outage of an API server, if it is longer than any time in which all stood still.
struct WorstOutage
{
    std::vector<std::string> servers; //!< All whose outages were about as long.
    Outage outage;
    std::vector<Window> times = {}; //!< Of those outages, in their order.
    bool wereDown = true;           //!< Whether each of them was down before its outage.
};

std::optional<WorstOutage> WorstOutageOf(const Summary& run);

/// "the API server n1 completed no write for 362 s" @param noun "write" or "read"
std::string WorstOutageClause(const WorstOutage& worst, const std::string& noun);

/// Sentences on the other API servers, on the failover, and on why the longest outage was longer.
std::string OutageExplanation(const Summary& run, bool withFailover);

/// "The cluster had no leader for 1.6 s." Empty if it always had one. The run must have outcomes.
std::string FailoverSentence(const Summary& run);

/// "After the outage, 33 % of the requests failed for another 38 s." Empty unless failures went on
/// for longer than the cluster's outage. @param requests by start
std::string LaterFailuresSentence(const Summary& run, const std::vector<RequestRecord>& requests);

/// Each API server's requests and longest outage. Empty with only one, or without an outage.
Part ApiServerTable(const Summary& run);

} // namespace etcdlab::report
