// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/simulate-choices.h"

#include "analysis/study/advise/choice-trials.h"
#include "analysis/study/batch/batch.h"

namespace etcdlab
{

void
SimulateChoices(std::vector<Choice>& choices,
                const std::vector<Alternative>& alternatives,
                const AdviceQuestion& question,
                std::size_t jobs,
                const Simulator& simulator)
{
    for (auto steps = NextSteps(choices, question); !steps.empty();
         steps = NextSteps(choices, question))
    {
        std::vector<std::pair<std::size_t, ChoiceTrial>> tasks;
        for (const auto& [i, part] : steps)
        {
            for (const auto& trial :
                 BeginTrials(choices[i], part, alternatives[i].scenario, question))
            {
                tasks.emplace_back(i, trial);
            }
        }
        RunBatch(
            tasks.size(),
            {.jobs = jobs, .title = "simulating"},
            [&](std::size_t i) {
                const auto& [choice, trial] = tasks[i];
                return FiguresOfTrial(
                    alternatives[choice].scenario, trial, question.operation, simulator);
            },
            [&](std::size_t i, const TaskOutcome& run) {
                TakeTrial(choices[tasks[i].first], tasks[i].second, run);
                return true;
            });
    }
}

} // namespace etcdlab
