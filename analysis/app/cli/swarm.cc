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
    PrepareRuns();
    const auto start = std::chrono::steady_clock::now();
    const auto totals = Swarm(options, study::Ns3Simulator(), [](const study::SwarmResult& result) {
        Print({.parts = {report::SwarmFindings(result)}});
    });
    Print(report::SwarmDocument(totals));
    // On standard error, because it differs between identical runs.
    const auto seconds = std::max(
        1e-9, std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
    std::cerr << fmt::format("{:.2f} worlds/s, {:.0f} simulated seconds per second, {:.1f} s\n",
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
    auto* command = app.add_subcommand(
        "swarm", "Simulate random worlds in which much goes wrong, and judge them");
    command
        ->add_option(
            "--seeds", options->seeds, "the worlds: one for each seed, as in 17 or 1-500 [1-100]")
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
    command->add_option("-j,--jobs", options->jobs, "worlds at a time [one for each core]")
        ->check(CLI::Range(1, 1024));
    command
        ->add_option("--limit",
                     options->limit,
                     "seconds on the clock after which a world is given up as broken [300]")
        ->check(CLI::Range(1, 86400));
    command->add_flag("--first", options->first, "stop at the first world that has not passed");
    command->add_option("-o,--out",
                        options->directory,
                        "directory for the scenarios of worlds that have not passed [none]");
    command->footer(
        "Every world is judged: Raft's promises at each step, what clients saw for "
        "linearizability, "
        "and what\nthey were told against what members hold in the end. Exit code 0: all passed; "
        "3: a "
        "promise was broken;\n1: a world could not be judged. The same seeds give the same text, "
        "whatever the number of jobs.\n\n"
        "  etcdlab swarm --seeds 1-1000\n"
        "  etcdlab swarm --seeds 17        repeat one world");
    command->callback([options] { RunSwarm(*options); });
}

} // namespace etcdlab::app
