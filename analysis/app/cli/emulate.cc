// SPDX-License-Identifier: GPL-2.0-only
// etcdlab emulate: runs a scenario with real members on simulated links.
#include "analysis/real/emulate/emulate.h"

#include "analysis/app/cli/commands.h"
#include "analysis/real/emulate/isolated-process.h"
#include "analysis/real/emulate/machine-costs.h"
#include "analysis/real/emulate/real-programs.h"
#include "analysis/real/emulate/side-by-side.h"
#include "analysis/report/emulation-report.h"
#include "analysis/report/run/run-text.h"
#include "analysis/results/print-first.h"
#include "analysis/results/summary.h"
#include "analysis/results/text.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/emulatable.h"
#include "helper/scenario/read-scenario.h"

#include <nlohmann/json.hpp>

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct EmulateOptions
{
    std::string file;
    std::vector<std::string> settings;
    std::string etcd;
    std::string apiServer;
    std::string directory;
    std::string capture;
    std::string disk = "/var/tmp";
    int tries = real::EmulationOptions().tries;
    bool compare = false;
    bool json = false;
};

/// How many seeds the simulation beside an emulation has.
constexpr std::uint64_t SEEDS = 20;

output::Document
CompareWithSimulation(Scenario scenario, const RunResult& real, const real::MachineCosts& costs)
{
    const auto emulated = real::ComparedSummary(real);
    std::vector<Summary> simulated;
    scenario = real::OnThisMachine(std::move(scenario), costs);
    for (scenario.seed = 1; scenario.seed <= SEEDS; ++scenario.seed)
    {
        simulated.push_back(real::ComparedSummary(RunScenario(scenario)));
    }
    auto document = report::SideBySideDocument(emulated, real::PairFigures(emulated, simulated));
    document.foot = report::CostsText(costs);
    return document;
}

void
Run(const EmulateOptions& options)
{
    const auto programs = real::FindPrograms(options.etcd, options.apiServer);
    const auto scenario =
        real::ReadForPrograms(options.file, options.settings, programs, PrintWarning);
    if (const auto reason = WhyNotEmulated(scenario, !programs.apiServer.empty()); !reason.empty())
    {
        throw InputError(options.file, reason);
    }
    PrintWarnings({scenario});
    const auto directory = options.directory.empty()
                               ? ResultDirectory(scenario).string() + "-emulated"
                               : options.directory;
    TryResultsPlace(directory);
    const auto place = real::GoOnIsolated(options.disk);
    RemoveResults(directory);
    std::optional<real::MachineCosts> costs;
    if (options.compare)
    {
        costs = real::MeasureMachine(
            scenario, {programs, PrintWarning, place / "idle", {}, options.tries});
    }
    const auto result = real::Emulate(
        scenario, {programs, PrintWarning, place / "run", options.capture, options.tries});
    const auto summary = MakeSummary(result);
    const auto print = [&] {
        if (options.json)
        {
            PrintJson(SummaryJson(summary));
            return;
        }
        Print(costs ? output::Document() : report::RunDocument(summary, result.requests));
    };
    PrintThenWrite(print, [&] { SaveRun(directory, scenario, result); });
    if (options.json)
    {
        return;
    }
    // The simulations come last: if one fails, what was measured is kept.
    if (costs)
    {
        Print(CompareWithSimulation(scenario, result, *costs));
    }
    std::cout << "\nResults: " << directory << "/{summary.json,requests.csv,scenario.json}\n";
}

} // namespace

void
AddEmulateCommand(CLI::App& app)
{
    auto options = std::make_shared<EmulateOptions>();
    auto* command =
        app.add_subcommand("emulate", "Run one scenario with real etcd on simulated links");
    command->add_option("scenario", options->file, "scenario file (JSON), or a shipped one's name")
        ->required();
    AddSetOption(*command, options->settings);
    command->add_option("--etcd", options->etcd, "the etcd to run, 3.4 to 3.7 [the installed one]");
    command->add_option("--kube-apiserver",
                        options->apiServer,
                        "run this API server, and load etcd through it [none]");
    command->add_option("--tries", options->tries, "runs at most, until the machine keeps time")
        ->check(CLI::Range(1, 100))
        ->capture_default_str();
    command->add_option(
        "-o,--out", options->directory, "directory for the results [results/NAME-emulated]");
    command->add_option(
        "--pcap", options->capture, "directory for the packets of each link, for Wireshark [none]");
    command->add_option("--disk", options->disk, "directory on the disk for the members' data")
        ->capture_default_str();
    command->add_flag(
        "--compare", options->compare, "simulate the same, and print both beside each other");
    AddJsonOption(*command, options->json);
    command->get_option("--compare")->excludes(command->get_option("--json"));
    command->footer(
        "Runs real etcd members, a gRPC client and, if the scenario has a proxy, HAProxy, each in "
        "a\n"
        "network namespace of its own. ns-3 carries their packets in real time, with the "
        "scenario's\n"
        "delays, rates, losses and faults. The results are the files that `run` writes.\n\n"
        "Needs Linux, and root where users may not make namespaces. `scenarios/setup.sh "
        "--emulation`\n"
        "installs what it runs. Nothing is left behind, however it ends.\n\n"
        "  etcdlab emulate baseline --compare\n"
        "  etcdlab emulate optimised --kube-apiserver ./kube-apiserver --compare\n"
        "  sudo etcdlab emulate leader-crash --etcd ./etcd-v3.6.0/etcd");
    command->callback([options] { Run(*options); });
}

} // namespace etcdlab::app
