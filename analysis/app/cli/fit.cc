// SPDX-License-Identifier: GPL-2.0-only
// etcdlab fit: finds values of settings with which runs give measured figures.
#include "analysis/app/cli/commands.h"
#include "analysis/results/print-first.h"
#include "analysis/results/summary.h"
#include "analysis/results/text.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/trust/fit.h"
#include "helper/scenario/plan-reader.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct FitOptions
{
    std::string plan;
    std::string directory = "results";
};

double
Figure(const RunResult& result, const study::FitStep& step)
{
    const auto json = nlohmann::json::parse(SummaryText(MakeSummary(result)));
    const nlohmann::json::json_pointer pointer(step.metric);
    if (!json.contains(pointer) || !json.at(pointer).is_number())
    {
        throw study::FitError(step.scenario.string() + ": its summary.json has no number at " +
                       step.metric);
    }
    return json.at(pointer);
}

Scenario
Read(const study::FitStep& step, const std::vector<std::string>& settings)
{
    auto scenario = ReadScenarioFile(step.scenario, settings);
    scenario.automatic.reset(); // the search needs the same requests at every value
    return scenario;
}

std::vector<std::string>
With(std::vector<std::string> settings, const study::FitStep& step, double value)
{
    settings.push_back(step.vary + "=" + study::FitSetting(step, value));
    return settings;
}

/// Check the scenarios, settings and directories of all steps before the first run.
void
CheckPlan(const study::FitPlan& plan, const std::string& directory)
{
    std::vector<std::string> settings;
    std::vector<Scenario> scenarios;
    for (const auto& step : plan.steps)
    {
        Read(step, With(settings, step, step.high));
        settings = With(settings, step, step.low);
        scenarios.push_back(Read(step, settings));
        TryResultsPlace(ResultDirectory(scenarios.back(), directory));
    }
    PrintWarnings(scenarios);
}

void
PrintFitted(const study::FitPlan& plan,
            const std::vector<std::vector<std::string>>& rows,
            const std::vector<std::string>& fitted)
{
    if (!plan.description.empty())
    {
        std::cout << plan.description << "\n\n";
    }
    std::cout << AlignedColumns(rows, 4) << "\nFitted:";
    for (const auto& setting : fitted)
    {
        std::cout << " --set " << setting;
    }
    std::cout << "\n";
}

void
Fit(const FitOptions& options)
{
    const auto plan = study::ReadFitPlan(ReadInputFile(options.plan), options.plan);
    CheckPlan(plan, options.directory);
    UnsavedRuns runs;
    std::vector<std::string> fitted;
    std::vector<std::vector<std::string>> rows = {{"scenario",
                                                   "fitted",
                                                   "value",
                                                   "figure",
                                                   "target",
                                                   "simulated",
                                                   "with nothing fitted",
                                                   "runs"}};
    for (const auto& step : plan.steps)
    {
        const double unfitted = Figure(RunScenario(Read(step, {})), step);
        const auto found = Fit(step, [&](double value) {
            return Figure(RunScenario(Read(step, With(fitted, step, value))), step);
        });
        fitted = With(fitted, step, found.value);
        const auto scenario = Read(step, fitted);
        runs.emplace_back(scenario, RunScenario(scenario, {.samples = true}));
        rows.push_back({scenario.name,
                        step.vary,
                        study::FitSetting(step, found.value),
                        step.metric,
                        TrimmedNumber(step.target, 3),
                        TrimmedNumber(found.metric, 3),
                        TrimmedNumber(unfitted, 3),
                        std::to_string(found.runs)});
    }
    PrintThenWrite([&] { PrintFitted(plan, rows, fitted); },
                   [&] { SaveRuns(options.directory, runs); });
    std::cout << "Everything else is predicted. Results: " << options.directory << "\n";
}

} // namespace

void
AddFitCommand(CLI::App& app)
{
    auto options = std::make_shared<FitOptions>();
    auto* command = app.add_subcommand(
        "fit", "Find the values of settings that make runs give measured figures");
    command->add_option("plan", options->plan, "plan file (JSON), or a shipped one's name")
        ->required();
    command->add_option("-o,--out", options->directory, "directory for the fitted runs [results]");
    command->footer(
        "A plan has steps; each varies one setting of one scenario until one figure of its\n"
        "summary.json is as measured, with what the steps before it found.\n\n"
        "  etcdlab fit fit-request-latency");
    command->callback([options] {
        options->plan = FileCalled(options->plan, "plan").string();
        Fit(*options);
    });
}

} // namespace etcdlab::app
