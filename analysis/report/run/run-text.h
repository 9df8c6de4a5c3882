// SPDX-License-Identifier: GPL-2.0-only
// Tells a run as text, in the order in which a reader asks.
#pragma once

#include "analysis/report/parts.h"
#include "analysis/results/summary.h"

#include <string>

namespace etcdlab::report
{

/**
 * Whether it worked, how fast it was, and what went wrong:
 *
 *     The leader died, and writes stopped for 1.6 s.
 *     18 of 1500 writes failed. …
 *
 *     latency in ms  through             requests   mean    p50    p99      max
 *     put            all                     1482   1.93   1.11   1.52  1203.10
 *                    e1                       …
 *                    all, with timeouts       …
 *     20.50 answers per second; longest time without one: api 1.62 s (to a write 1.62 s)
 *
 *     What went wrong, in s of simulated time (the measured load began …):
 *       failed: 18 x etcdserver: request timed out
 *       writes interrupted: once, 1.603 s: from 7.02 to 8.623 s
 *       leaders: changed once, none for 1.59 s in all: e1 until 7.01 s, e2 until 80 s
 *
 * It begins with RunHeadline. What did not happen is left out.
 */
Document RunDocument(const Summary& run, const std::vector<RequestRecord>& requests = {});

} // namespace etcdlab::report
