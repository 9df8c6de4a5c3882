// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/early-answer.h"

#include "analysis/results/text.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

std::optional<EarlyAnswer>
AnswerByFormula(std::vector<Choice> choices, const std::vector<Alternative>& clusters)
{
    Rank(choices);
    if (!choices.front().failure.empty())
    {
        return std::nullopt;
    }
    const auto hasChance = [](const auto& each) { return each.scenario.LeavesLatencyToChance(); };
    return EarlyAnswer{choices.front(),
                       choices.back().failure.empty() &&
                           std::none_of(clusters.begin(), clusters.end(), hasChance)};
}

std::string
AfterEarlyAnswer(const std::string& text, const Choice& early, const Choice& best)
{
    if (!best.failure.empty())
    {
        return "The simulation could not confirm this.\n" + text;
    }
    constexpr double SHOWN_MS = 0.05; // the answer has one decimal
    const bool holds =
        best.alternative == early.alternative &&
        std::abs(best.Mean() - early.Mean()) <= std::max(SHOWN_MS, best.Mean() / 100);
    return holds ? "The simulation confirms this: " + FixedNumber(best.Mean(), 2) + " ms." +
                       text.substr(text.find('\n'))
                 : "The simulation corrects this. " + text;
}

} // namespace etcdlab
