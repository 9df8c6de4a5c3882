// SPDX-License-Identifier: GPL-2.0-only
// etcdlab capacity: finds the highest sustainable request rate.
#include "analysis/study/capacity/capacity.h"

#include "analysis/app/cli/commands.h"
#include "analysis/output/renderers.h"
#include "analysis/report/capacity-report.h"
#include "analysis/results/save-run.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"

#include <iostream>

namespace etcdlab::app
{
namespace
{

struct CapacityOptions
{
    std::string file;
    std::vector<std::string> settings;
    std::string p99;
    std::string report;
    bool json = false;
};

std::optional<Duration>
TargetOf(const CapacityOptions& options)
{
    try
    {
        return options.p99.empty() ? std::nullopt : std::optional(ParseDuration(options.p99));
    }
    catch (const std::invalid_argument& error)
    {
        throw InputError("--p99", error.what());
    }
}

void
CapacityCommand(CapacityOptions options)
{
    options.settings.insert(options.settings.begin(), "transport=message");
    const auto scenario = ReadScenarioFile(options.file, options.settings);
    const auto target = TargetOf(options);
    TryPlace(options.report);
    PrintWarnings({scenario});
    const auto capacity = FindCapacity(scenario, options.file, target, study::Ns3Simulator());
    const auto document = report::CapacityDocument(capacity);
    PrintThenWrite(
        [&] { options.json ? PrintJson(report::CapacityJson(capacity)) : Print(document); },
        [&] {
            if (!options.report.empty())
            {
                WriteFileAtomically(options.report, output::HtmlPage(document));
                (options.json ? std::cerr : std::cout) << "Report: " << options.report << "\n";
            }
        });
}

} // namespace

void
AddCapacityCommand(CLI::App& app)
{
    auto options = std::make_shared<CapacityOptions>();
    auto* command = app.add_subcommand(
        "capacity", "Find the highest request rate that a cluster sustains, and its bottleneck");
    command
        ->add_option(
            "scenario", options->file, "scenario file (JSON), or the name of a built-in one")
        ->required();
    command
        ->add_option("--p99",
                     options->p99,
                     "find the highest rate with at most this p99 latency, as in 50ms")
        ->type_name("DURATION");
    command->add_option(
        "-o,--out", options->report, "also write an HTML report with the curve to this file");
    AddSetOption(*command, options->settings);
    AddJsonOption(*command, options->json);
    command->footer("Rates are totals over all API servers. The runs use the transport message, "
                    "unless --set names another.\n\n"
                    "  etcdlab capacity lan\n"
                    "  etcdlab capacity lan --p99 5ms --out capacity.html");
    command->callback([options] { CapacityCommand(*options); });
}

} // namespace etcdlab::app
