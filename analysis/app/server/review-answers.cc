// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/app/server/review-answers.h"

#include "analysis/app/server/compare-answers.h"
#include "analysis/app/server/page-scenario.h"
#include "analysis/app/server/request.h"
#include "analysis/output/renderers.h"
#include "analysis/output/text.h"
#include "analysis/report/review/review-json.h"
#include "analysis/report/review/review-report.h"

#include <span>

namespace etcdlab::app
{

namespace
{

study::ScenarioReader
ReaderOfSide(const nlohmann::json& side)
{
    return [text = FieldOf(side, "scenario", "{}"),
            title = FieldOf(side, "title", "")](const std::vector<std::string>& settings) {
        auto scenario = WrittenScenarioOf({{"scenario", text}, {"settings", settings}});
        scenario.name = title.empty() ? scenario.name : title;
        return scenario;
    };
}

study::Review
AskedReview(const nlohmann::json& question)
{
    const std::vector<std::string> none;
    std::vector<study::ReviewInput> inputs;
    for (const auto& side : AskedSides(question, 1, 2))
    {
        inputs.push_back({WrittenScenarioOf(side).name + ".json",
                          ReaderOfSide(side),
                          FieldOf(side, "settings", none)});
    }
    return study::PlanReview(inputs,
                             {FieldOf(question, "objectives", none),
                              FieldOf(question, "failure_rates", none),
                              FieldOf(question, "pairs", "none")});
}

/// Add the known results of further trials. @return the trials whose results are not known
nlohmann::ordered_json
PendingTrials(const study::Review& review,
              const nlohmann::json& known,
              std::vector<std::vector<nlohmann::json>>& results)
{
    auto pending = nlohmann::ordered_json::array();
    for (std::size_t side = 0; side < results.size(); ++side)
    {
        for (const auto& trial :
             std::span(review.layouts[side].trials).subspan(results[side].size()))
        {
            const auto key =
                fmt::format("{} {} {}{}", side, Format(trial.window), review.judges, trial.options);
            if (known.contains(key))
            {
                results[side].push_back(known[key]);
                continue;
            }
            pending.push_back({{"key", key},
                               {"side", side},
                               {"trial",
                                {{"settings", trial.settings},
                                 {"window", Format(trial.window)},
                                 {"judges", review.judges}}}});
        }
    }
    return pending;
}

} // namespace

nlohmann::ordered_json
ReviewAnswer(const nlohmann::json& question, PageWatch&)
{
    auto review = AskedReview(question);
    const auto known = FieldOf(question, "results", nlohmann::json::object());
    nlohmann::ordered_json answer;
    std::vector<std::vector<nlohmann::json>> results(review.layouts.size());
    do
    {
        answer["pending"] = PendingTrials(review, known, results);
    } while (answer["pending"].empty() && report::TakeResults(review, results));
    if (answer["pending"].empty())
    {
        answer["review"] = report::ReviewJson(review, results);
        if (FieldOf(question, "html", false))
        {
            answer["html"] = output::HtmlPage(report::ReviewReport(answer["review"]));
        }
    }
    return answer;
}

nlohmann::ordered_json
TrialsAnswer(const nlohmann::json& question, PageWatch& watch)
{
    auto results = nlohmann::ordered_json::array();
    for (const auto& trial : FieldOf(question, "trials", nlohmann::json::array()))
    {
        const auto simulate = [&](const Scenario& scenario) {
            return RunScenario(scenario,
                               {.look = watch.Look(),
                                .judges = FieldOf(trial, "judges", false),
                                .runsControl = false});
        };
        const auto scenario =
            ReaderOfSide(question)(FieldOf(trial, "settings", std::vector<std::string>()));
        results.push_back(report::TrialJson(study::RunUntilSettled(
            scenario, ParseDuration(FieldOf(trial, "window", "")), simulate)));
    }
    return {{"results", results}};
}

} // namespace etcdlab::app
