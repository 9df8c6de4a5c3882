// SPDX-License-Identifier: GPL-2.0-only
// etcdlab capacity: finds the highest sustainable request rate.
#include "analysis/study/capacity/capacity.h"

#include "analysis/app/cli/commands.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/renderers.h"
#include "analysis/report/capacity-report.h"
#include "analysis/report/run/run-text.h"
#include "analysis/results/files/save-run.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "helper/scenario/read-scenario.h"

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
    auto scenario = ReadScenarioFile(options.file, options.settings);
    const auto target = TargetOf(options);
    const OutputFile page{options.report, output::HTML_PAGE};
    CheckOutputs({page});
    PrintWarnings({scenario});
    const auto capacity = FindCapacity(scenario, options.file, target, study::Ns3Simulator());
    scenario.transport = capacity.transport;
    scenario.workload.rate = capacity.best.value_or(capacity.curve.front()).offered /
                             static_cast<double>(capacity.apiServers);
    const auto document = report::CapacityDocument(capacity, report::AssumptionsLine(scenario));
    PrintThenWrite(
        [&] { options.json ? PrintJson(report::CapacityJson(capacity)) : Print(document); },
        [&] {
            if (!options.report.empty())
            {
                WriteOutput(page, output::HtmlPage(document));
                (options.json ? std::cerr : std::cout) << "Report: " << options.report << "\n";
            }
        });
}

} // namespace

void
AddCapacityCommand(CLI::App& app)
{
    auto options = std::make_shared<CapacityOptions>();
    auto* command = AddCommand(
        app,
        {"capacity",
         "Find the saturation point and the bottleneck",
         {{"The highest request rate that the cluster sustains", "etcdlab capacity lan"},
          {"The highest rate with a p99 of at most 10 ms, and a report with the curve",
           "etcdlab capacity lan --p99 10ms --out capacity.html"}},
         "Rates are totals over all API servers. Unless the scenario states a leader, the "
         "result is that with the leader that sustains least. A congested link needs "
         "packets, which can take minutes.",
         SCENARIO_FORMAT});
    AddScenarioArgument(*command, options->file);
    command->add_option("--p99", options->p99, "Latency target, such as 50ms")
        ->type_name("DURATION");
    AddOutputOption(*command,
                    "-o,--out",
                    options->report,
                    "Also write an HTML report with the latency-throughput curve",
                    "FILE");
    AddForceOption(*command);
    AddSetOption(*command, options->settings);
    AddJsonOption(*command, options->json);
    command->callback([options] { CapacityCommand(*options); });
}

} // namespace etcdlab::app
