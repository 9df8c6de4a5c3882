// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab run` prints.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"
#include "helper/scenario/scenario.h"

#include <string>

namespace etcdlab::report
{

/**
 * The headline, the warnings, a block of labelled results, and tables:
 *
 *     The leader crashed, and writes were unavailable for 1.6 s.
 *
 *       Write latency   mean 2.55 ms   p50 2.51 ms   p99 5.72 ms   (1,420 successful requests)
 *       Throughput      47.3/s of 50/s offered
 *       Failed          80 of 1,500 (5.33 %)
 *                       80 x etcdserver: request timed out
 *       Outage          writes: 1.602 s, from 5.62 to 7.222 s
 *       Failover        The cluster had no leader for 1.6 s.
 *       Leader          e1 until 5.62 s, then e3 (1 change, 1.585 s without a leader)
 *
 * What did not happen is left out. The latency table appears if members differ or if the block
 * cannot show each operation, and the table of API servers if one of several had an outage.
 */
Document RunDocument(const Summary& run, const std::vector<RequestRecord>& requests = {});

/// The text after "Assumed: ", without a line break:
/// "ssd disk (fsync p99 2.48 ms), 4 CPU cores, tcp transport, etcd 3.6."
std::string AssumptionsLine(const Scenario& scenario);

} // namespace etcdlab::report
