// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/next-steps.h"

#include "analysis/study/advise/verdicts.h"
#include "model/base/contains.h"

namespace etcdlab
{

namespace
{

constexpr std::size_t BEST_FEW = 3;

/// Whether it may turn out as good as the best. The formula has no queues, so it seldom says too much.
bool
IsNear(const Choice& choice, const Choice& best)
{
    return choice.Fatal() <= best.Fatal() &&
           choice.Mean() <= (1 + 2 * AS_GOOD_WITHIN) * best.Mean();
}

} // namespace

std::vector<AdviceStep>
NextSteps(std::vector<Choice> choices, const AdviceQuestion& question)
{
    Rank(choices);
    std::vector<AdviceStep> leaders;
    std::vector<AdviceStep> losses;
    for (std::size_t rank = 0; rank < choices.size(); ++rank)
    {
        const auto& choice = choices[rank];
        const bool failed = !choice.failure.empty();
        const bool whole = question.all || rank < BEST_FEW || Contains(question.also, choice.name);
        if (!choice.simulated && (whole || failed || IsNear(choice, choices.front())))
        {
            leaders.push_back({choice.alternative, AdviceStep::Part::LEADERS});
        }
        else if (whole && !failed && !choice.HasPauses())
        {
            losses.push_back({choice.alternative, AdviceStep::Part::LOSSES});
        }
    }
    return leaders.empty() ? losses : leaders;
}

} // namespace etcdlab
