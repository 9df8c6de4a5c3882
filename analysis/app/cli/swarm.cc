// SPDX-License-Identifier: GPL-2.0-only
// etcdlab swarm: simulates random worlds with many faults, and judges them.
#include "analysis/study/swarm/swarm.h"

#include "analysis/app/cli/commands.h"
#include "analysis/output/text.h"
#include "analysis/report/swarm-report.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/swarm/random-world.h"

#include <chrono>
#include <iostream>
#include <memory>

namespace etcdlab::app
{
namespace
{

void
RunSwarm(const study::SwarmOptions& options)
{
    const auto first =
        study::RandomScenario(study::ParseSeeds(options.seeds).first, options.settings);
    if (first.Quorum().IsFlexible()) // their sizes depend on each scenario's members
    {
        PrintWarning("flexible quorums are not etcd's behaviour");
    }
    PrepareRuns();
    const auto start = std::chrono::steady_clock::now();
    const auto totals =
        Swarm(options, study::Ns3Simulator(), [&](const study::SwarmResult& result) {
            Print({.parts = {report::SwarmFindings(result, options.settings)}});
        });
    Print(report::SwarmDocument(totals));
    // On standard error, because it differs between identical runs.
    const auto seconds = std::max(
        1e-9, std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
    std::cerr << fmt::format("{:.2f} scenarios/s, {:.0f} simulated seconds per second, {:.1f} s\n",
                             static_cast<double>(totals.worlds) / seconds,
                             totals.simulatedSeconds / seconds,
                             seconds);
    totals.ThrowFailures();
}

} // namespace

void
AddSwarmCommand(CLI::App& app)
{
    auto options = std::make_shared<study::SwarmOptions>();
    auto* command =
        AddCommand(app,
                   {"swarm",
                    "Test the model with random scenarios and faults",
                    {{"", "etcdlab swarm --seeds 1-1000"},
                     {"Repeat one scenario", "etcdlab swarm --seeds 17"},
                     {"Test one policy", "etcdlab swarm --set client.balancer=nearest"}},
                    "Each run is checked for Raft's invariants, linearizability and durability. "
                    "The exit code is 0 if all passed, 3 after a violation, and 1 if a run could "
                    "not be checked. The output does not depend on the number of jobs."});
    command
        ->add_option(
            "--seeds", options->seeds, "One scenario for each seed, such as 17 or 1-500 [1-100]")
        ->type_name("RANGE")
        ->check([](const std::string& text) -> std::string {
            try
            {
                study::ParseSeeds(text);
                return "";
            }
            catch (const std::invalid_argument& error)
            {
                return error.what();
            }
        });
    AddSetOption(*command, options->settings);
    AddJobsOption(*command, options->jobs);
    command
        ->add_option(
            "--limit", options->limit, "Time limit of each run, in wall-clock seconds [300]")
        ->check(CLI::Range(1, 86400));
    command->add_flag("--first", options->first, "Stop at the first scenario that fails");
    AddOutputOption(*command,
                    "-o,--out",
                    options->directory,
                    "Save the scenarios that fail in this directory",
                    "DIR");
    AddForceOption(*command);
    command->callback([options] { RunSwarm(*options); });
}

} // namespace etcdlab::app
