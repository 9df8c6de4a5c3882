// SPDX-License-Identifier: GPL-2.0-only
// The sentences of an advice: the answer, how it depends on the leader, and what would improve it.
#pragma once

#include "analysis/study/advise/advice.h"
#include "analysis/study/advise/cluster.h"
#include "analysis/study/advise/rtt-matrix.h"

#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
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

/// @param heartbeat that of the cluster at two sites
std::string ThirdSiteText(Duration heartbeat);

/// {"table", "api_servers", "within_ms", "assumed_ms", "says"}: the question with a witness.
/// @param matrix of two sites
nlohmann::ordered_json ThirdSiteJson(const RttMatrix& matrix, std::size_t members);

/// The sentence to quote: what to build, what a request costs there, and what it survives.
std::string AdviceAnswer(const Choice& best, const AdviceQuestion& question);

/// What else to know, most important first. Each remark is a function of its own, which returns whole
/// lines, or nothing if it has nothing to say of this cluster. @param choices ranked; the first has
/// not failed
std::string AdviceRemarks(const std::vector<Choice>& choices, const AdviceQuestion& question);

/// The timers of the best cluster and the way to its best leader, ready to type (ShellCommandsText). Nothing
/// for a single member.
std::string AdviceCommands(const Choice& best);

/// The answer by formula.
struct EarlyAnswer
{
    Choice best;
    /// Whether the simulation will most likely agree: all choices have a formula, and none leaves its
    /// latency to chance.
    bool firm = false;
};

/// @param choices by formula, those of `clusters` @return none if none has a formula
std::optional<EarlyAnswer> AnswerByFormula(std::vector<Choice> choices,
                                           const std::vector<Alternative>& clusters);

/// An advice's text for those who have read the early answer: its first line says whether that holds.
/// @param text as AdviceText has it @param best by the simulation
std::string AfterEarlyAnswer(const std::string& text, const Choice& early, const Choice& best);

} // namespace etcdlab::study
