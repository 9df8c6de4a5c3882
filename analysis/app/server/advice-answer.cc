// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/advice-answer.h"

#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/question.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/advise/choice-trials.h"
#include "analysis/study/advise/formula-choices.h"
#include "analysis/study/advise/whole-advice.h"
#include "helper/scenario/document.h"

namespace etcdlab
{

namespace
{

AdviceInput
AskedAdvice(const nlohmann::json& question)
{
    AdviceInput input{.label = "table",
                      .content = FieldOf(question, "table", ""),
                      .apiServers = FieldOf(question, "api_servers", std::vector<std::string>{}),
                      .settings = FieldOf(question, "settings", std::vector<std::string>{})};
    if (!IsRttTable(input.content))
    {
        throw InputError("table: expected round-trip times between sites, found JSON");
    }
    RefuseFilesIn(input.settings);
    const auto members = FieldOf(question, "members", nlohmann::json(input.placement.members));
    if (!members.is_number_integer() || members.get<double>() < 1 ||
        members.get<double>() > MOST_MEMBERS)
    {
        throw InputError("members: expected 1 to " + std::to_string(MOST_MEMBERS) + ", found " +
                         Found(members));
    }
    const auto price = FieldOf(question, "price_per_gb", nlohmann::json(0));
    if (!price.is_number() || price.get<double>() < 0)
    {
        throw InputError("price_per_gb: expected dollars, 0 or more, found " + Found(price));
    }
    input.placement.members = members.get<std::size_t>();
    input.placement.pricePerGb = price.get<double>();
    input.question.with = FieldOf(question, "with", "");
    input.question.also = FieldOf(question, "also", std::vector<std::string>{});
    return input;
}

/// The trials of a part of a choice, in this process. @throws what `watch.look` throws
Choice
SimulatedChoice(Choice choice,
                AdviceStep::Part part,
                const Scenario& scenario,
                const AdviceQuestion& question,
                const RunWatch& watch)
{
    std::exception_ptr stopped; // by the watch: that is no failure of the choice
    const auto look = [&](const RunSoFar& run) {
        try
        {
            watch.look(run);
        }
        catch (...)
        {
            stopped = std::current_exception();
            throw;
        }
    };
    const Simulator simulator{
        .run = [&](const Scenario& each) { return RunScenario(each, {.look = look}); }};
    for (const auto& trial : BeginTrials(choice, part, scenario, question))
    {
        const auto run = RunInline(
            [&] { return FiguresOfTrial(scenario, trial, question.operation, simulator); });
        if (stopped)
        {
            std::rethrow_exception(stopped);
        }
        TakeTrial(choice, trial, run);
    }
    return choice;
}

} // namespace

nlohmann::ordered_json
AdviseAnswer(const nlohmann::json& question, PageWatch& watch)
{
    auto input = AskedAdvice(question);
    const auto matrix = ReadRttMatrix(input.content, input.label);
    const auto clusters = FinalistsOf(AlternativesOfTable(matrix, input), input).clusters;
    auto choices = ChoicesByFormula(clusters, input.question);
    const auto advice = [&] { return WholeAdviceJson(choices, clusters, input, matrix); };
    if (!FieldOf(question, "simulate", false))
    {
        return advice();
    }
    const RunWatch runs{.look = watch.Look([&](const RunSoFar&) { return advice(); })};
    try
    {
        const auto next = [&] { return NextSteps(choices, input.question); };
        for (auto steps = next(); !steps.empty(); steps = next())
        {
            for (const auto& [i, part] : steps)
            {
                choices[i] =
                    SimulatedChoice(choices[i], part, clusters[i].scenario, input.question, runs);
            }
        }
    }
    catch (const TooMuch&)
    {
        // Each choice says whether it was simulated.
    }
    return advice();
}

} // namespace etcdlab
