// SPDX-License-Identifier: GPL-2.0-only
// etcdlab emulate: runs a scenario with real members on simulated links.
#include "analysis/real/emulate/emulate.h"

#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/real/emulatable.h"
#include "analysis/real/emulate/isolated-process.h"
#include "analysis/real/emulate/machine-costs.h"
#include "analysis/real/emulate/real-programs.h"
#include "analysis/real/emulate/side-by-side.h"
#include "analysis/report/emulation-report.h"
#include "analysis/report/run/run-text.h"
#include "analysis/results/files/result-files.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"

#include <nlohmann/json.hpp>

#include <cmath>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct EmulateOptions
{
    std::string file;
    std::vector<std::string> settings;
    study::Shorthand shorthand;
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
    if (scenario.leader.empty()) // It is compared with the member that the real cluster elected.
    {
        scenario.leader = real.facts.firstLeader.value_or(real.facts.leader);
    }
    for (scenario.seed = 1; scenario.seed <= SEEDS; ++scenario.seed)
    {
        simulated.push_back(real::ComparedSummary(RunScenario(scenario)));
    }
    auto document = report::SideBySideDocument(emulated, real::PairFigures(emulated, simulated));
    document.foot = report::CostsText(costs);
    return document;
}

/// Nothing shows when real members have settled, so an open length allows for the usual recovery.
void
ExtendPastEvents(Scenario& scenario)
{
    constexpr std::chrono::seconds RECOVERY{15}; // an election, and etcd's request timeout of 7 s
    if (!scenario.HasScheduledEvents() || !scenario.AutomaticLengths().count)
    {
        return;
    }
    const Duration end =
        std::chrono::ceil<std::chrono::seconds>(scenario.LastScheduledEvent()) + RECOVERY;
    auto& length = scenario.kubernetes ? scenario.kubernetes->duration : scenario.workload.duration;
    length = std::max(length, end);
    scenario.automatic.reset();
}

void
Run(const EmulateOptions& options)
{
    const auto programs = real::FindPrograms(options.etcd, options.apiServer);
    const auto settings =
        study::WithShorthand(study::ReaderOf(options.file), options.settings, options.shorthand);
    auto scenario = real::ReadForPrograms(options.file, settings, programs, PrintWarning);
    ExtendPastEvents(scenario);
    if (auto& load = scenario.workload; load.rate > 0 && load.duration > Duration{0})
    {
        // The real client counts its requests.
        load.count = static_cast<std::uint64_t>(
            std::ceil(load.rate * ToSeconds(std::exchange(load.duration, {}))));
    }
    if (const auto reason = WhyNotEmulated(scenario, !programs.apiServer.empty()); !reason.empty())
    {
        throw InputError(options.file, reason);
    }
    PrintWarnings({scenario});
    const auto directory = options.directory.empty()
                               ? ResultDirectory(scenario).string() + "-emulated"
                               : options.directory;
    CheckSavingRun(directory, scenario);
    const auto place = real::GoOnIsolated(options.disk);
    RemoveResults(directory);
    std::optional<real::MachineCosts> costs;
    if (options.compare)
    {
        costs = real::MeasureMachine(scenario,
                                     {programs, PrintWarning, place / "idle", {}, options.tries});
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
    PrintNext({"etcdlab report " + ShellWord(directory)}, {{"Results", directory}});
}

} // namespace

void
AddEmulateCommand(CLI::App& app)
{
    auto options = std::make_shared<EmulateOptions>();
    auto* command = AddCommand(
        app,
        {"emulate",
         "Run a scenario with real etcd on simulated links",
         {{"Real etcd next to the simulation", "etcdlab emulate baseline --compare"},
          {"Through a real API server",
           "etcdlab emulate optimised --kube-apiserver ./kube-apiserver --compare"},
          {"With another release of etcd",
           "sudo etcdlab emulate leader-crash --etcd ./etcd-v3.6.0/etcd"}},
         "Each etcd member, the gRPC client and any HAProxy run in network namespaces of their "
         "own. ns-3 carries their packets in real time, with the scenario's delays, rates, losses "
         "and faults. The results have the format of `etcdlab run`.\n\n"
         "It needs Linux, and root if users cannot create namespaces. `scenarios/setup.sh "
         "--emulation` installs the programs. It cleans up after itself, even if it is killed.",
         SCENARIO_FORMAT});
    AddScenarioArgument(*command, options->file);
    AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->settings);
    command
        ->add_option(
            "--etcd", options->etcd, "The etcd program to run, 3.4 to 3.7 [the installed one]")
        ->type_name("FILE");
    command
        ->add_option("--kube-apiserver",
                     options->apiServer,
                     "Run this API server, and send the load through it")
        ->type_name("FILE");
    command
        ->add_option("--tries",
                     options->tries,
                     "Most attempts, if the machine cannot keep up with real time [3]")
        ->check(CLI::Range(1, 100));
    AddOutputOption(*command,
                    "-o,--out",
                    options->directory,
                    "Directory for the results [results/NAME-emulated]",
                    "DIR");
    AddOutputOption(*command,
                    "--pcap",
                    options->capture,
                    "Capture the packets of each link in this directory, for Wireshark",
                    "DIR");
    AddForceOption(*command);
    command->add_option("--disk", options->disk, "Directory for the members' data [/var/tmp]")
        ->type_name("DIR");
    command->add_flag("--compare",
                      options->compare,
                      "Also simulate the scenario, and print both results side by side");
    AddJsonOption(*command, options->json);
    command->get_option("--compare")->excludes(command->get_option("--json"));
    command->callback([options] { Run(*options); });
}

} // namespace etcdlab::app
