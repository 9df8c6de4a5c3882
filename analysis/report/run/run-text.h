// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab run` prints.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"
#include "helper/scenario/scenario.h"

#include <string>

namespace etcdlab::report
{

/// The labelled results below the headline. If something went wrong, they are ShortSummaryFields.
Part RunSummaryPart(const Summary& run, const std::vector<RequestRecord>& requests);

/// The headline, the timelines, a block of labelled results and the warnings. What did not happen is left out.
/// @param details whether to add all findings and results, Kubernetes' events, the latency through each member, and the busiest lines
Document RunDocument(const Summary& run,
                     const std::vector<RequestRecord>& requests = {},
                     bool details = true);

/// The text after "Assumed: ", without a line break:
/// "30 requests/s (Poisson), ssd disk (fsync p99 2.48 ms), 4 CPU cores, etcd 3.6, TLS, message transport."
/// @param transport the one that ran, if that is known
std::string AssumptionsLine(const Scenario& scenario, const std::string& transport = "");

} // namespace etcdlab::report
