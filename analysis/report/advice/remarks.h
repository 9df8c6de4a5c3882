// SPDX-License-Identifier: GPL-2.0-only
// The sentences of an advice: the answer, how it depends on the leader, and what would improve it.
#pragma once

#include "analysis/input/rtt/rtt-matrix.h"
#include "analysis/study/advise/advice.h"

#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::report
{

/// What a request takes: "118.7 ms", the mean over leaders. If it matters so much who leads that a mean
/// says nothing, how long it takes with whom, and how often: "3.0 ms while dc1 or dc2 leads (2 of 3
/// elections), 81.0 ms while witness leads (1 of 3)".
std::string LatencyByLeader(const study::Choice& best);

/// What a request takes after a loss, in ms: "9.47". If it matters who leads then, "42.02 if dc2
/// leads, 84.02 if witness".
std::string LatencyAfter(const study::LossFigures& loss, const std::string& operation);

/// {"table", "api_servers", "within_ms", "assumed_ms", "says"}: the question with a witness.
/// @param matrix of two sites
nlohmann::ordered_json ThirdSiteJson(const RttMatrix& matrix, std::size_t members);

/// The sentence to quote: what to build, what a request costs there, and what it survives.
std::string AdviceAnswer(const study::Choice& best, const study::AdviceQuestion& question);

/// What else to know, most important first. Each remark is a function of its own, which returns whole
/// lines, or nothing if it has nothing to say of this cluster. @param choices ranked; the first has
/// not failed
std::string AdviceRemarks(const std::vector<study::Choice>& choices,
                          const study::AdviceQuestion& question,
                          bool details);

} // namespace etcdlab::report
