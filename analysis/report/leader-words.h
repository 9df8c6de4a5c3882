// SPDX-License-Identifier: GPL-2.0-only
// The results with each leader, as a sentence and as a table.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"

namespace etcdlab::report
{

/// Milliseconds with each member as the leader, in ascending order.
using LeaderLatencies = std::vector<std::pair<double, std::string>>;

/// "Mean write latency is 75 ms: 46 ms if lon leads, 51 ms if fra does, and 127 ms if nyc does."
/// @param clause the sentence up to the mean
std::string LeadersSentence(const std::string& clause, const LeaderLatencies& latencies);

/// The same for the writes of a summary, or for its reads if it has none. Empty if it has one leader.
std::string LeadersSentence(const Summary& run);

/// A column for the mean and for each leader. Empty if the summary has one leader.
Part LeadersTable(const Summary& run);

} // namespace etcdlab::report
