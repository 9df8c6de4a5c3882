// SPDX-License-Identifier: GPL-2.0-only
// etcdlab compare: compares scenarios or results.
#include "analysis/study/compare/compare.h"

#include "analysis/app/cli/commands.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/trust/observe.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

/// Whether the only input is a file of measured figures, as `import` writes it.
bool
IsMeasured(const study::CompareOptions& options)
{
    return options.inputs.size() == 1 && options.inputs.front().ends_with(".measured.json");
}

void
CompareAsAsked(const study::CompareOptions& options)
{
    PrepareRuns();
    if (options.clients)
    {
        study::CompareClients(options, study::Ns3Simulator());
    }
    else if (IsMeasured(options))
    {
        std::cout << study::MeasuredClusterText(
            study::SimulateMeasured(options.inputs.front(), study::Ns3Simulator()));
    }
    else
    {
        study::CompareRuns(options, study::Ns3Simulator());
    }
}

} // namespace

void
AddCompareCommand(CLI::App& app)
{
    auto options = std::make_shared<study::CompareOptions>();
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
