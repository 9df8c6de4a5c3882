// SPDX-License-Identifier: GPL-2.0-only
// etcdlab fit: finds values of settings with which runs give measured figures.
#include "analysis/study/trust/fit.h"

#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/input/plan-reader.h"
#include "analysis/output/text.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "analysis/stored/run-figures.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"

#include <cmath>
#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

constexpr std::string_view FIT_PLAN_FORMAT = R"(A plan is a YAML or JSON file:

  steps:
    - scenario: baseline
      vary: delay_factor
      from: 0.3
      to: 1.5
      metric: /latency_ms/put/all/mean
      target: 351
)";

struct FitOptions
{
    std::string plan;
    std::string directory = "results";
};

/// Empty if the run has no number at the step's metric.
std::optional<double>
MetricOf(const RunResult& result, const study::FitStep& step)
{
    const auto quantile = FigurePath(step.metric).Quantile();
    const nlohmann::json json = SummaryJson(
        MakeSummary(result, quantile.empty() ? std::vector<std::string>() : std::vector{quantile}));
    const nlohmann::json::json_pointer pointer(step.metric);
    return json.contains(pointer) && json.at(pointer).is_number()
               ? std::optional(json.at(pointer).get<double>())
               : std::nullopt;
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
        CheckSavingRun(ResultDirectory(scenarios.back(), directory), scenarios.back());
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
        std::cout << " --set " << ShellWord(setting);
    }
    std::cout << "\n";
}

/// @param fitted the settings that earlier steps found
study::FitResult
Search(const study::FitStep& step, const std::vector<std::string>& fitted)
{
    const auto found = study::Fit(step, [&](double value) {
        const auto settings = With(fitted, step, value);
        const auto metric = MetricOf(RunScenario(Read(step, settings)), step);
        if (!metric)
        {
            throw study::FitError(fmt::format("{}: with {}, its summary.json has no number at {}",
                                              step.scenario.string(),
                                              settings.back(),
                                              step.metric));
        }
        return *metric;
    });
    if (found.isNearest)
    {
        PrintWarning(fmt::format("no value of {} is within the tolerance of the target {}. The "
                                 "closest is {}, which gives {}",
                                 step.vary,
                                 TrimmedNumber(step.target, 3),
                                 study::FitSetting(step, found.value),
                                 TrimmedNumber(found.metric, 3)));
    }
    if (found.isArbitrary)
    {
        PrintWarning(
            fmt::format("both ends of the range reach the target, so {} does not determine {}",
                        step.metric,
                        step.vary));
    }
    return found;
}

/// Warn if the latest step has moved the metric of an earlier one with the same scenario.
void
WarnOfUndoneSteps(const study::FitPlan& plan, const UnsavedRuns& runs)
{
    const auto& latest = plan.steps[runs.size() - 1];
    for (std::size_t i = 0; i + 1 < runs.size(); ++i)
    {
        const auto& step = plan.steps[i];
        const auto now =
            step.scenario == latest.scenario ? MetricOf(runs.back().second, step) : std::nullopt;
        if (now && now != MetricOf(runs[i].second, step) &&
            std::abs(*now - step.target) > step.tolerance * std::abs(step.target))
        {
            PrintWarning(fmt::format("fitting {} has moved {} to {}, away from its target of {}",
                                     latest.vary,
                                     step.metric,
                                     TrimmedNumber(*now, 3),
                                     TrimmedNumber(step.target, 3)));
        }
    }
}

void
Fit(const FitOptions& options)
{
    const auto plan = study::ReadFitPlan(ReadInputFile(options.plan), options.plan);
    CheckPlan(plan, options.directory);
    UnsavedRuns runs;
    std::vector<std::string> fitted;
    std::vector<std::vector<std::string>> rows = {
        {"scenario", "fitted", "value", "metric", "target", "simulated", "before fitting", "runs"}};
    for (const auto& step : plan.steps)
    {
        const auto unfitted = MetricOf(RunScenario(Read(step, {})), step);
        study::FitResult found;
        try
        {
            found = Search(step, fitted);
        }
        catch (const study::FitError&)
        {
            if (!fitted.empty())
            {
                PrintFitted(plan, rows, fitted); // what the earlier steps found
            }
            throw;
        }
        fitted = With(fitted, step, found.value);
        const auto scenario = Read(step, fitted);
        runs.emplace_back(scenario, RunScenario(scenario, {.samples = true}));
        WarnOfUndoneSteps(plan, runs);
        rows.push_back({scenario.name,
                        step.vary,
                        study::FitSetting(step, found.value),
                        step.metric,
                        TrimmedNumber(step.target, 3),
                        TrimmedNumber(found.metric, 3),
                        unfitted ? TrimmedNumber(*unfitted, 3) : "-",
                        std::to_string(found.runs)});
    }
    PrintThenWrite([&] { PrintFitted(plan, rows, fitted); },
                   [&] { SaveRuns(options.directory, runs); });
    std::cout << "All other values are predictions.\nResults: " << options.directory << "\n";
}

} // namespace

void
AddFitCommand(CLI::App& app)
{
    auto options = std::make_shared<FitOptions>();
    auto* command =
        AddCommand(app,
                   {"fit",
                    "Calibrate settings so that the simulation matches your measurements",
                    {{"", "etcdlab fit fit-request-latency"}},
                    "Each step varies one setting until one value in summary.json reaches its "
                    "target. It uses the settings that earlier steps found.",
                    FIT_PLAN_FORMAT});
    command->add_option("plan", options->plan, "A plan file, or the name of a built-in plan")
        ->type_name("PLAN")
        ->required();
    AddOutputOption(*command,
                    "-o,--out",
                    options->directory,
                    "Directory for the results of the fitted runs [results]",
                    "DIR");
    AddForceOption(*command);
    command->callback([options] {
        options->plan = FileCalled(options->plan, "plan").string();
        Fit(*options);
    });
}

} // namespace etcdlab::app
