// SPDX-License-Identifier: GPL-2.0-only
// The first sentence of an advice, before anything is simulated, and what the simulation says to it.
#pragma once

#include "analysis/study/advise/cluster.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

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

} // namespace etcdlab
