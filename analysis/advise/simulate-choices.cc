// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/advise/simulate-choices.h"

#include "analysis/advise/choice-trials.h"
#include "analysis/process/progress-line.h"

namespace etcdlab
{

void
SimulateChoices(std::vector<Choice>& choices,
                const std::vector<Alternative>& alternatives,
                const AdviceQuestion& question,
                std::size_t jobs,
                const Simulation& simulate)
{
    ProgressLine line("simulating");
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
        constexpr unsigned SECONDS_EACH = 600;
        RunInProcesses(
            tasks.size(),
            jobs,
            {.seconds = SECONDS_EACH, .silent = true},
            [&](std::size_t i) {
                const auto& [choice, trial] = tasks[i];
                return RunChoiceTrial(
                    alternatives[choice].scenario, trial, question.operation, simulate);
            },
            [&](std::size_t i, const TaskResult& result) {
                const auto& [choice, trial] = tasks[i];
                TakeTrial(choices[choice], trial, ReadTriedRun(result));
                line.Show((trial.lostSite.empty() ? "leaders, " : "losses, ") +
                          std::to_string(i + 1) + " of " + std::to_string(tasks.size()) + " runs");
                return true;
            });
    }
}

} // namespace etcdlab
