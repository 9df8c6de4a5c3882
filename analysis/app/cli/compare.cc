// SPDX-License-Identifier: GPL-2.0-only
// etcdlab compare: compares scenarios or results.
#include "analysis/study/compare/compare.h"

#include "analysis/app/cli/commands.h"
#include "analysis/report/compare/clients-report.h"
#include "analysis/report/compare/comparison-report.h"
#include "analysis/report/compare/measured-report.h"
#include "analysis/results/save-run.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/trust/observe.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct CompareCommandOptions : study::CompareOptions
{
    bool json = false;
    bool clients = false;
    Duration proxyRestart = study::PROXY_RESTART;
};

void
CompareRuns(const CompareCommandOptions& options)
{
    study::ComparedRuns runs(options);
    PrintWarnings(runs.Scenarios());
    const auto comparison = runs.Run(study::Ns3Simulator());
    const auto print = [&] {
        if (!comparison.sides.empty())
        {
            options.json ? PrintJson(report::ComparisonJson(comparison))
                         : Print(report::ComparisonDocument(comparison));
        }
    };
    PrintThenWrite(print, [&] { runs.Finish(); });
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
    options.json ? PrintJson(json) : Print(document);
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
        Print(report::MeasuredTables(study::SimulateMeasured(first, study::Ns3Simulator())));
    }
    else
    {
        CompareRuns(options);
    }
}

} // namespace

void
AddCompareCommand(CLI::App& app)
{
    auto options = std::make_shared<CompareCommandOptions>();
    auto* command =
        app.add_subcommand("compare", "Put two or more scenarios or results side by side");
    command
        ->add_option(
            "scenarios",
            options->inputs,
            "scenario files or names of shipped ones (they are run), or result directories "
            "(they are read); or one file of measured figures, CLUSTER.measured.json")
        ->required()
        ->expected(1, 100);
    AddSetOption(*command, options->settings);
    auto* out = command->add_option(
        "-o,--out", options->directory, "directory for the results of runs [results]");
    auto* replications =
        command
            ->add_option(
                "-n,--replications",
                options->replications,
                "runs of each scenario, with consecutive seeds; differences are then those of "
                "pairs, with 95 % intervals")
            ->check(CLI::Range(1, 10'000));
    command
        ->add_flag("--clients",
                   options->clients,
                   "of each scenario, the ways in which API servers can reach the members: round "
                   "robin, leader proxy, clients that know the leader, the nearest member")
        ->excludes(out)
        ->excludes(replications);
    AddProxyRestartOption(*command, options->proxyRestart);
    command
        ->add_option("-j,--jobs",
                     options->jobs,
                     "with --replications or --clients, runs at a time [one for each core]")
        ->check(CLI::Range(1, 1024));
    AddJsonOption(*command, options->json);
    command->footer("Single runs are put side by side. What differs beyond chance takes "
                    "--replications.\n\n"
                    "  etcdlab compare baseline optimised-nagle --replications 10\n"
                    "  etcdlab compare baseline optimised\n"
                    "  etcdlab compare results/baseline results/near-e1\n"
                    "  etcdlab compare baseline --clients");
    command->callback([options] { CompareAsAsked(*options); });
}

} // namespace etcdlab::app
