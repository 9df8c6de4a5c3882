// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/advise/simulate-choices.h"

#include "analysis/advise/choice-trials.h"
#include "analysis/advise/formula-choices.h"

namespace etcdlab
{

std::vector<Choice>
SimulateChoices(const std::vector<Alternative>& alternatives,
                const AdviceQuestion& question,
                std::size_t jobs,
                const Simulation& simulate)
{
    auto choices = ChoicesByFormula(alternatives, question);
    std::vector<std::pair<std::size_t, ChoiceTrial>> tasks;
    for (std::size_t i = 0; i < choices.size(); ++i)
    {
        for (const auto& trial : BeginTrials(choices[i], alternatives[i].scenario, question))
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
            TakeTrial(choices[tasks[i].first], tasks[i].second, ReadTriedRun(result));
            return true;
        });
    return choices;
}

} // namespace etcdlab
