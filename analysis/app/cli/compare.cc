// SPDX-License-Identifier: GPL-2.0-only
// etcdlab compare: compares scenarios or results.
#include "analysis/app/cli/compare.h"

#include "analysis/app/cli/commands.h"
#include "analysis/report/compare/clients-report.h"
#include "analysis/report/compare/comparison-report.h"
#include "analysis/report/compare/measured-report.h"
#include "analysis/report/review/objective-check.h"
#include "analysis/report/run/run-text.h"
#include "analysis/results/files/save-run.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/trust/observe.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct CompareCommandOptions : study::CompareOptions, ComparisonOutput
{
    bool clients = false;
    Duration proxyRestart = study::PROXY_RESTART;
};

/// Those of the first side, and of the first one that assumes something else.
std::vector<output::Field>
AssumedFields(const std::vector<Scenario>& scenarios)
{
    const auto first = report::AssumptionsLine(scenarios.front());
    const auto other = std::ranges::find_if(scenarios, [&first](const Scenario& each) {
        return report::AssumptionsLine(each) != first;
    });
    if (other == scenarios.end())
    {
        return {{"Assumed", first}};
    }
    return {{"Assumed", "in " + scenarios.front().name + ", " + first},
            {"Assumed", "in " + other->name + ", " + report::AssumptionsLine(*other)}};
}

void
CompareClients(const CompareCommandOptions& options)
{
    const auto scenarios = study::ReadClientScenarios(options);
    PrintWarnings(scenarios);
    nlohmann::ordered_json json;
    output::Document document;
    for (const auto& scenario : scenarios)
    {
        const auto figures =
            SimulateClients(scenario, options.proxyRestart, options.jobs, study::Ns3Simulator());
        json[scenario.name] = report::ClientWaysJson(figures);
        document.Add(report::ClientWaysParts(scenario.name, figures));
    }
    if (options.json)
    {
        PrintJson(json);
        return;
    }
    Print(document);
    PrintNext({}, AssumedFields(scenarios));
}

void
CompareAsAsked(const CompareCommandOptions& options)
{
    PrepareRuns();
    const auto& first = options.inputs.front();
    if (options.clients)
    {
        CompareClients(options);
    }
    else if (options.inputs.size() == 1 &&
             first.ends_with(".measured.json")) // as `import` writes it
    {
        if (!options.vary.empty() || !options.objectives.empty() ||
            options.shorthand != study::Shorthand())
        {
            throw InputError(first,
                             "measurements are compared with the scenario as it was imported, so "
                             "its load, settings and objectives cannot be changed");
        }
        Print(report::MeasuredTables(study::SimulateMeasured(first, study::Ns3Simulator())));
    }
    else
    {
        CompareRuns(options, options);
    }
}

} // namespace

void
CompareRuns(const study::CompareOptions& inputs, const ComparisonOutput& options)
{
    study::ComparedRuns runs(inputs);
    const auto by = options.by.empty() ? study::DecidingMetric()
                                       : study::MetricNamed(options.by, runs.Scenarios().empty());
    PrintWarnings(runs.Scenarios());
    study::ObjectivesOf({}, options.objectives); // Refuse a wrong one before any run.
    const auto comparison = runs.Run(study::Ns3Simulator(), by);
    std::vector<Scenario> scenarios;
    std::ranges::transform(comparison.sides, std::back_inserter(scenarios), [](const auto& side) {
        return side.scenario.value_or(Scenario());
    });
    const auto check = report::CheckObjectives(study::ObjectivesOf(scenarios, options.objectives),
                                               comparison.sides,
                                               {study::Ns3Simulator().run, inputs.jobs});
    const auto checked = [&check](auto output) {
        check.AddTo(output);
        return output;
    };
    const auto print = [&] {
        if (!comparison.sides.empty())
        {
            options.json
                ? PrintJson(checked(report::ComparisonJson(comparison, by)))
                : Print(checked(report::ComparisonDocument(comparison, by, options.details)));
        }
    };
    PrintThenWrite(print, [&] { runs.Finish(); });
    if (!options.json && !runs.Scenarios().empty())
    {
        auto fields = AssumedFields(runs.Scenarios());
        if (inputs.isResultDirectory)
        {
            fields.push_back({"Results", inputs.directory});
        }
        PrintNext({}, fields);
    }
    std::ranges::for_each(runs.InputWarnings(), PrintWarning);
    if (!check.isMet)
    {
        throw ObjectivesMissed();
    }
}

void
AddCompareCommand(CLI::App& app)
{
    auto options = std::make_shared<CompareCommandOptions>();
    auto* command = AddCommand(
        app,
        {"compare",
         "Compare scenarios, results, or the values of one setting",
         {{"Three members against five", "etcdlab compare lan --vary topology.members=3,5"},
          {"Two scenarios, with confidence intervals from ten seeds",
           "etcdlab compare baseline optimised --replications 10"},
          {"Two faults", "etcdlab compare lan --vary fault=crash:leader@5s,pause:leader@5s"},
          {"Results that you already have", "etcdlab compare results/baseline results/optimised"},
          {"Round robin, a leader proxy and leader-aware clients",
           "etcdlab compare three-regions --clients"}},
         "A variant wins only if it is better in some primary metric and worse in none. Otherwise "
         "the summary states the trade-off. More --replications resolve smaller differences.",
         SCENARIO_FORMAT});
    command
        ->add_option("scenarios",
                     options->inputs,
                     "Scenarios to run, or results directories to read, or one "
                     "CLUSTER.measured.json from `etcdlab import`")
        ->type_name("SCENARIO")
        ->required()
        ->expected(1, 100);
    AddVaryOption(*command, options->vary);
    AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->settings);
    auto* out = AddOutputOption(
        *command, "-o,--out", options->directory, "Directory for the results [results]", "DIR");
    AddForceOption(*command);
    auto* replications =
        command
            ->add_option("-n,--replications",
                         options->replications,
                         "Repetitions of each scenario, with consecutive seeds "
                         "[5, or 20 if those leave the verdict open; for results, all]")
            ->check(CLI::Range(1, 10'000));
    AddByOption(*command, options->by);
    AddObjectiveOption(*command, options->objectives);
    AddDetailsOption(*command, options->details);
    command
        ->add_flag("--clients",
                   options->clients,
                   "Compare how API servers reach etcd: round robin, a leader proxy, leader-aware "
                   "clients, the nearest member")
        ->excludes(out)
        ->excludes("--by")
        ->excludes("--objective")
        ->excludes(replications);
    AddProxyRestartOption(*command, options->proxyRestart);
    AddJobsOption(*command, options->jobs);
    AddJsonOption(*command, options->json);
    command->callback([options] { CompareAsAsked(*options); });
}

} // namespace etcdlab::app
