// SPDX-License-Identifier: GPL-2.0-only
// etcdlab capacity: finds the limit of the request rate, or of another setting.
#include "analysis/study/capacity/capacity.h"

#include "analysis/app/cli/commands.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/renderers.h"
#include "analysis/report/review/capacity-report.h"
#include "analysis/report/run/run-text.h"
#include "analysis/results/files/save-run.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "helper/scenario/read-scenario.h"

#include <fmt/core.h>
#include <iostream>

namespace etcdlab::app
{
namespace
{

struct CapacityOptions
{
    study::CapacityQuestion question;
    study::Shorthand shorthand;
    std::string p99;
    std::string report;
    bool json = false;
};

study::CapacityQuestion
QuestionOf(const CapacityOptions& options)
{
    auto question = options.question;
    question.read = study::ReaderOf(question.label);
    question.settings = study::WithShorthand(question.read, question.settings, options.shorthand);
    try
    {
        if (!options.p99.empty())
        {
            question.objectives.push_back(
                fmt::format("request_p99_ms <= {:f}", Milliseconds(ParseDuration(options.p99))));
        }
    }
    catch (const std::invalid_argument& error)
    {
        throw InputError("--p99", error.what());
    }
    return question;
}

void
CapacityCommand(CapacityOptions options)
{
    const auto question = QuestionOf(options);
    auto scenario = question.read(question.settings);
    const OutputFile page{options.report, output::HTML_PAGE};
    CheckOutputs({page});
    PrintWarnings({scenario});
    const auto capacity = FindCapacity(question, {study::Ns3Simulator().run, study::DefaultJobs()});
    scenario.transport = capacity.transport.empty() ? scenario.transport : capacity.transport;
    if (capacity.axis == study::Capacity::RATE)
    {
        scenario.workload.rate = capacity.best.value_or(capacity.curve.front()).value /
                                 static_cast<double>(capacity.apiServers);
    }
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
         "Find the limit of the request rate, or of any setting",
         {{"The highest request rate that the cluster sustains", "etcdlab capacity lan"},
          {"The highest rate with a p99 of at most 10 ms, and a report with the curve",
           "etcdlab capacity lan --p99 10ms --out capacity.html"},
          {"How far the API server may be from e2",
           "etcdlab capacity baseline --vary links.api-e2.rtt --objective 'write_mean_ms <= 500'"}},
         "With Kubernetes, it finds the number of workers at which the p99 of API writes exceeds "
         "1 s. Rates are totals over all API servers. Unless the scenario states a leader, the "
         "result is that with the worst one. A congested link needs packets, which can take "
         "minutes.",
         SCENARIO_FORMAT});
    AddScenarioArgument(*command, options->question.label);
    command
        ->add_option(
            "--vary",
            options->question.vary,
            "The setting whose limit is sought, and the range to search [the request rate]")
        ->type_name("KEY[=FROM..TO]");
    AddObjectiveOption(*command, options->question.objectives);
    command->get_option("--objective")
        ->description("What must hold up to the limit, such as 'write_mean_ms<=50ms'");
    command->add_option("--p99", options->p99, "Short for --objective 'request_p99_ms <= DURATION'")
        ->type_name("DURATION");
    AddOutputOption(
        *command, "-o,--out", options->report, "Also write an HTML report with the curve", "FILE");
    AddForceOption(*command);
    AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->question.settings);
    AddJsonOption(*command, options->json);
    command->callback([options] { CapacityCommand(*options); });
}

} // namespace etcdlab::app
