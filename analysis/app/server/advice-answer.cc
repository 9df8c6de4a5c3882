// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/advice-answer.h"

#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/request.h"
#include "analysis/output/renderers.h"
#include "analysis/output/text.h"
#include "analysis/report/advice/advice-json.h"
#include "analysis/report/advice/advice-report.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/advise/choice-trials.h"
#include "helper/scenario/document.h"

#include <algorithm>

namespace etcdlab::app
{

namespace
{

/// The trials of a part of a choice, in this process. @throws what `watch.look` throws
study::Choice
SimulatedChoice(study::Choice choice,
                study::AdviceStep::Part part,
                const study::Alternative& cluster,
                const study::AdviceQuestion& question,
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
    const study::Simulator simulator{
        .run = [&](const Scenario& each) { return RunScenario(each, {.look = look}); }};
    for (const auto& trial : study::BeginTrials(choice, part, cluster, question))
    {
        const auto run = study::RunInline([&] { return study::SimulateTrial(trial, simulator); });
        if (stopped)
        {
            std::rethrow_exception(stopped);
        }
        study::TakeTrial(choice, trial, run);
    }
    return choice;
}

} // namespace

study::AdviceInput
AskedAdvice(const nlohmann::json& question)
{
    study::AdviceInput input{.label = "table",
                             .content = FieldOf(question, "table", ""),
                             .apiServers =
                                 FieldOf(question, "api_servers", std::vector<std::string>{}),
                             .settings = FieldOf(question, "settings", std::vector<std::string>{})};
    if (!IsRttTable(input.content))
    {
        throw InputError("table: expected RTTs between sites, found JSON");
    }
    RefuseFilesIn(input.settings);
    const auto members = FieldOf(question, "members", nlohmann::json(input.placement.members));
    if (!members.is_number_integer() || members.get<double>() < 1 ||
        members.get<double>() > study::MOST_MEMBERS)
    {
        throw InputError(fmt::format(
            "members: expected 1 to {}, found {}", study::MOST_MEMBERS, Found(members)));
    }
    const auto price = FieldOf(question, "price_per_gb", nlohmann::json(0));
    if (!price.is_number() || price.get<double>() < 0)
    {
        throw InputError("price_per_gb: expected a price in US dollars of at least 0, found " +
                         Found(price));
    }
    input.placement.members = members.get<std::size_t>();
    input.placement.pricePerGb = price.get<double>();
    input.placement.topology = FieldOf(question, "topology", "");
    input.question.with = FieldOf(question, "with", "");
    input.question.also = FieldOf(question, "also", std::vector<std::string>{});
    return input;
}

nlohmann::ordered_json
AdviseAnswer(const nlohmann::json& question, PageWatch& watch)
{
    const auto asked = AskedAdvice(question);
    auto input = asked;
    const auto matrix = ReadRttMatrix(input.content, input.label);
    auto clusters = study::FinalistsOf(study::AlternativesOfTable(matrix, input), input).clusters;
    if (const auto sites = FieldOf(question, "placed", std::vector<std::string>()); !sites.empty())
    {
        auto placed = study::AlternativeAtSites(matrix, asked, sites);
        if (!std::ranges::contains(clusters, placed.name, &study::Alternative::name))
        {
            clusters.push_back(std::move(placed));
        }
    }
    auto choices = study::ChoicesByFormula(clusters, input.question);
    const auto advice = [&] { return report::WholeAdviceJson(choices, clusters, input, matrix); };
    if (!FieldOf(question, "simulate", false))
    {
        return advice();
    }
    const RunWatch runs{.look = watch.Look([&](const RunSoFar&) { return advice(); })};
    try
    {
        const auto next = [&] { return study::NextSteps(choices, input.question); };
        for (auto steps = next(); !steps.empty(); steps = next())
        {
            for (const auto& [i, part] : steps)
            {
                choices[i] = SimulatedChoice(choices[i], part, clusters[i], input.question, runs);
            }
        }
    }
    catch (const LimitExceeded&) // NOLINT(bugprone-empty-catch)
    {
        // Each choice says whether it was simulated.
    }
    if (!FieldOf(question, "report", false))
    {
        return advice();
    }
    study::Rank(choices);
    return {{"html", output::HtmlPage(report::PlacementsReport(choices, input.question, matrix))}};
}

} // namespace etcdlab::app
