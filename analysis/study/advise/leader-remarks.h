// SPDX-License-Identifier: GPL-2.0-only
// Says how latency depends on who leads, and on the members that API servers use.
#pragma once

#include "analysis/study/advise/advice.h"

#include <string>

namespace etcdlab
{

/// What a request takes: "118.7 ms", the mean over leaders. If it matters so much who leads that a mean
/// says nothing, how long it takes with whom, and how often: "3.0 ms while dc1 or dc2 leads (2 of 3
/// elections), 81.0 ms while witness leads (1 of 3)".
std::string LatencyByLeader(const Choice& best);

/// What a request takes after a loss, in ms: "9.47". If it matters who leads then, "42.02 if dc2
/// leads, 84.02 if witness".
std::string LatencyAfter(const LossFigures& loss);

/// What it costs that etcd moves the leader, ms; 0 if that is less than one in a hundred.
double GainOfMoving(const Choice& choice);

/// Which members API servers are taken to use, and how to say the other. Nothing for a plan, whose
/// scenario says it.
std::string ApiServersText(const Choice& best, const AdviceQuestion& question);

} // namespace etcdlab
