// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/advise.h"

#include "analysis/output/text.h"
#include "analysis/process/progress-line.h"
#include "analysis/report/advice/advice-json.h"
#include "analysis/report/advice/remarks.h"
#include "analysis/results/print-first.h"
#include "analysis/study/advise/advice.h"
#include "analysis/study/advise/choice-trials.h"
#include "analysis/study/advise/cluster.h"
#include "analysis/study/advise/formula-choices.h"
#include "analysis/study/advise/message-order.h"
#include "analysis/study/batch/simulator.h"
#include "analysis/study/sweep/points.h"
#include "helper/scenario/plan-reader.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/file.h"
#include "model/base/nearest.h"
#include "model/workload/request-record.h"

#include <cstddef>
#include <iostream>
#include <unistd.h>
#include <vector>

namespace etcdlab::study
{

namespace
{

/**
 * Simulate what NextSteps asks for, with the transport "message": clusters with every possible leader,
 * and with the loss of each site that they can survive. When a site with members is lost, one of them
 * leads. A terminal shows the progress.
 *
 * @param choices by formula, those of `alternatives`
 * @param jobs the number of simulations at a time
 */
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
                return MetricsOfTrial(
                    alternatives[choice].scenario, trial, question.operation, simulator);
            },
            [&](std::size_t i, const TaskOutcome& run) {
                TakeTrial(choices[tasks[i].first], tasks[i].second, run);
                return true;
            });
    }
}

Alternatives
AlternativesOfPlan(const AdviseOptions& options)
{
    const auto plan = ReadAdvicePlan(options.content, options.label);
    return {plan.points.size(), [plan, own = options.settings](std::size_t i) -> Alternative {
                auto settings = plan.points[i].settings;
                settings.insert(settings.end(), own.begin(), own.end());
                try
                {
                    return {plan.DescribePoint(i), ReadScenarioFile(plan.scenario, settings)};
                }
                catch (const InputError& error)
                {
                    throw InputError(
                        fmt::format("choice {} ({}): {}", i, plan.DescribePoint(i), error.what()));
                }
            }};
}

/// The input's table, if it is one. Prints its doubts.
std::optional<RttMatrix>
TableToAdviseOn(const AdviseOptions& options)
{
    if (!IsRttTable(options.content))
    {
        if (!options.question.with.empty())
        {
            throw InputError("--with", Mismatch("a table of round-trip times", "JSON"));
        }
        return std::nullopt;
    }
    auto matrix = ReadRttMatrix(options.content, options.label);
    for (const auto& doubt : matrix.doubts)
    {
        std::cerr << options.label << ": warning: " << doubt << "\n";
    }
    return matrix;
}

/// The cluster whose timers are asked for: a scenario, or what the closed form likes best of a table.
Alternative
ClusterForTimers(AdviseOptions& options)
{
    if (const auto matrix = TableToAdviseOn(options))
    {
        return BestByFormula(AlternativesOfTable(*matrix, options), options.question.operation);
    }
    auto scenario = ReadScenarioText(options.content, options.label, options.settings);
    return {scenario.name, std::move(scenario)};
}

/// What is found out about the best choice only, with its best leader.
struct BestChoiceDetails
{
    std::vector<ClientFigures> clients = {};
    std::string warning = {};
};

/// Compare the best choice's clients.
BestChoiceDetails
AnalyzeBestChoice(const Choice& best,
                  Scenario scenario,
                  const AdviseOptions& options,
                  const Simulator& simulator)
{
    if (!best.failure.empty())
    {
        return {};
    }
    scenario.leader = best.FastestLeader().member;
    ProgressLine line("simulating");
    line.Show("clients");
    const auto troubles = options.question.all ? std::optional(options.proxyRestart) : std::nullopt;
    return {SimulateClients(scenario, troubles, options.jobs, simulator),
            MessageOrderWarning(scenario, simulator)};
}

nlohmann::ordered_json
WithMore(nlohmann::ordered_json advice, const BestChoiceDetails& more)
{
    advice["clients"] = ClientWaysJson(more.clients);
    if (!more.warning.empty())
    {
        advice["warnings"] = std::vector<std::string>{more.warning};
    }
    return advice;
}

std::string
MoreText(const Choice& best, const BestChoiceDetails& more)
{
    const auto typed = AdviceCommands(best);
    return (more.clients.empty() ? "" : "\n" + ClientWaysText(best.name, more.clients)) +
           (typed.empty() ? "" : "\n" + typed) +
           (more.warning.empty() ? "" : "\nWarning: " + more.warning + "\n");
}

/// Tell the answer by formula. A firm one is the first line of the text, another one is only for those
/// who watch. @return the choice of the first line, if that is printed
std::optional<Choice>
PrintEarly(const std::optional<EarlyAnswer>& early, const AdviseOptions& options)
{
    if (!early)
    {
        return std::nullopt;
    }
    const auto answer = AdviceAnswer(early->best, options.question) + "\n";
    if (early->firm && !options.json)
    {
        std::cout << answer << std::flush;
        return early->best;
    }
    if (::isatty(STDERR_FILENO) != 0)
    {
        std::cerr << "By formula: " << answer;
    }
    return std::nullopt;
}

void
SaveTheBest(const Choice& best, Scenario scenario, const std::filesystem::path& file)
{
    if (best.failure.empty() && !file.empty())
    {
        scenario.name = file.stem().string();
        WriteFileAtomically(file, EffectiveScenario(scenario));
    }
}

void
ThrowFailuresOfChoices(const std::vector<Choice>& choices)
{
    if (std::any_of(
            choices.begin(), choices.end(), [](const Choice& choice) { return choice.violated; }))
    {
        throw Violation("a choice broke a promise");
    }
    if (std::any_of(choices.begin(), choices.end(), [](const Choice& choice) {
            return !choice.failure.empty();
        }))
    {
        throw RunError("not every choice could be judged");
    }
}

} // namespace

SweepPlan
ReadAdvicePlan(std::string_view text, const std::string& label)
{
    const auto document = ParseDocument(text, label);
    const PlanReader root(document, "");
    if (root.Has("topology") || root.Has("links") || root.Has("extends"))
    {
        throw InputError(label,
                         "expected a plan of choices, found a scenario: etcdlab run simulates it, "
                         "and etcdlab advise --timers finds its timers");
    }
    root.Known({"$schema", "description", "scenario", "settings", "axes", "derived", "where"});
    SweepPlan plan;
    plan.description = root.Has("description") ? root.Text("description") : "";
    plan.scenario = root.ScenarioFile("scenario");
    MakePoints(root, plan);
    return plan;
}

void
Advise(AdviseOptions& options, const Simulator& simulator)
{
    if (const auto& names = OperationNames(); !Contains(names, options.question.operation))
    {
        throw InputError("--operation", UnknownName(options.question.operation, names));
    }
    const auto matrix = TableToAdviseOn(options);
    const auto alternatives =
        matrix ? AlternativesOfTable(*matrix, options) : AlternativesOfPlan(options);
    TryPlace(options.output);
    const auto finalists = FinalistsOf(alternatives, options);
    auto choices = ChoicesByFormula(finalists.clusters, options.question);
    std::optional<Choice> told;
    const auto begin = [&] {
        told = PrintEarly(AnswerByFormula(choices, finalists.clusters), options);
    };
    const auto goOn = [&] {
        SimulateChoices(choices, finalists.clusters, options.question, options.jobs, simulator);
        Rank(choices);
        const auto& best = choices.front();
        const auto scenario = alternatives.read(finalists.indices[best.alternative]).scenario;
        const auto more = AnalyzeBestChoice(best, scenario, options, simulator);
        if (options.json)
        {
            PrintJson(
                WithMore(WholeAdviceJson(choices, finalists.clusters, options, matrix), more));
        }
        else
        {
            const auto all =
                matrix ? CountPlacements(*matrix, options.placement) : alternatives.count;
            const auto text = AdviceText(choices, options.question, all);
            std::cout << (told ? AfterEarlyAnswer(text, *told, best) : text)
                      << MoreText(best, more);
        }
        std::cout.flush();
        SaveTheBest(best, scenario, options.output);
    };
    PrintThenWrite(begin, goOn); // `head -1` does not cost the file
    ThrowFailuresOfChoices(choices);
}

void
AdviseOnTimers(AdviseOptions& options, const Simulator& simulator)
{
    if (!options.timers.picture.empty())
    {
        TryPlace(options.timers.picture + ".pdf", MissingDirectories::MADE);
    }
    const auto cluster = ClusterForTimers(options);
    AdviseTimers(
        cluster.name, cluster.scenario, options.timers, options.json, options.jobs, simulator);
    if (const auto warning = MessageOrderWarning(cluster.scenario, simulator); !warning.empty())
    {
        std::cerr << options.label << ": warning: " << warning << "\n";
    }
}

} // namespace etcdlab::study
