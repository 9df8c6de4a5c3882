// SPDX-License-Identifier: GPL-2.0-only
// etcdlab run: simulates a scenario and saves the results.
#include "analysis/app/cli/commands.h"
#include "analysis/report/run/run-text.h"
#include "analysis/results/print-first.h"
#include "analysis/results/summary.h"
#include "analysis/results/targets.h"
#include "analysis/results/text.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"

#include <nlohmann/json.hpp>

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct RunOptions
{
    std::string file;
    std::vector<std::string> settings;
    std::string directory;
    std::string capture;
    bool json = false;
};

/// Run a scenario. If a promise is broken there are no results; then save the evidence, and the
/// scenario to repeat the run.
RunResult
RunOrKeepEvidence(const Scenario& scenario,
                  const std::filesystem::path& directory,
                  const RunWatch& watch)
{
    try
    {
        return RunScenario(scenario, watch);
    }
    catch (const Violation& violation)
    {
        try
        {
            ReplaceResults(directory,
                           {{"scenario.json", [&] { return EffectiveScenario(scenario); }},
                            {"violation.txt", [&] { return violation.Evidence(); }}});
        }
        catch (const FileError& error)
        {
            std::cerr << violation.Evidence() << "etcdlab: " << error.what() << "\n";
            throw Violation(violation.what(), violation.Evidence());
        }
        throw Violation(violation.what() + std::string(" (evidence: ") +
                            (directory / "violation.txt").string() + ")",
                        violation.Evidence());
    }
    catch (const RunError&)
    {
        RemoveResults(directory);
        throw;
    }
}

void
PrintRunAnswer(const RunResult& result, const Summary& summary, bool json)
{
    if (json)
    {
        PrintJson(SummaryJson(summary));
        return;
    }
    auto document = report::RunDocument(summary, result.requests);
    if (summary.kubernetes)
    {
        document.Add({output::TextPart(ReleasesText(*summary.kubernetes))});
    }
    if (result.monitoring)
    {
        document.Add({output::TextPart("Prometheus' targets at the end:\n" +
                                       TargetsTable(result.monitoring->targets))});
    }
    Print(document);
}

/// What the run left, and commands that tell more of it.
std::string
FurtherText(const RunResult& result, const std::string& directory)
{
    return "\nResults: " + directory + "/{summary.json,requests.csv,members.csv,scenario.json" +
           (result.monitoring ? ",targets.json,metrics.om" : "") +
           (result.kubernetes ? ",etcd-requests.csv,api-requests.csv,pods.csv" : "") +
           "}\nNext:    etcdlab ladder " + ShellWord(directory + "/scenario.json") +
           " --request slowest    where the slowest request spent its time\n" +
           "         etcdlab report " + ShellWord(directory) +
           "    all of it over time, in report.html\n";
}

void
Run(const RunOptions& options)
{
    const auto scenario = ReadScenarioFile(options.file, options.settings);
    if (!options.capture.empty() && !scenario.transport.starts_with("tcp"))
    {
        throw InputError("--pcap",
                         "the transport \"" + scenario.transport +
                             "\" sends no packets: expected \"tcp\"");
    }
    PrintWarnings({scenario});
    const auto directory = options.directory.empty() ? ResultDirectory(scenario)
                                                     : std::filesystem::path(options.directory);
    TryResultsPlace(directory);
    const auto result =
        RunOrKeepEvidence(scenario, directory, {.capture = options.capture, .samples = true});
    const auto summary = MakeSummary(result);
    PrintThenWrite([&] { PrintRunAnswer(result, summary, options.json); },
                   [&] { SaveRun(directory, scenario, result); });
    if (!options.json)
    {
        std::cout << FurtherText(result, directory.string());
    }
    if (summary.ok == 0)
    {
        throw RunError(scenario.name + ": no request succeeded");
    }
}

} // namespace

void
AddRunCommand(CLI::App& app)
{
    auto options = std::make_shared<RunOptions>();
    auto* command = app.add_subcommand("run", "Simulate one scenario and keep the results");
    command->add_option("scenario", options->file, "scenario file (JSON), or a shipped one's name")
        ->required();
    AddSetOption(*command, options->settings);
    command->add_option("-o,--out", options->directory, "directory for the results [results/NAME]");
    command->add_option(
        "--pcap", options->capture, "directory for the packets of each link, for Wireshark [none]");
    AddJsonOption(*command, options->json);
    command->footer(
        "The first line says what happened. --json prints summary.json.\n\n"
        "Writes summary.json (latencies per operation and member, bytes, syncs), requests.csv (a "
        "row\n"
        "per request), members.csv (logs, traffic and leaders over time) and scenario.json (the\n"
        "effective scenario: running it again gives the same bytes). With a Prometheus also\n"
        "targets.json (its page Targets) and metrics.om (what it recorded, as OpenMetrics "
        "text).\n\n"
        "  etcdlab run baseline\n"
        "  etcdlab run baseline --set links.api-e1.rtt=20ms --out results/near-e1");
    command->callback([options] { Run(*options); });
}

} // namespace etcdlab::app
