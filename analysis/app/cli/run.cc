// SPDX-License-Identifier: GPL-2.0-only
// etcdlab run: simulates a scenario and saves the results.
#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/compare.h"
#include "analysis/app/cli/print-first.h"
#include "analysis/report/review/objective-check.h"
#include "analysis/report/run/run-text.h"
#include "analysis/results/files/result-files.h"
#include "analysis/results/files/targets.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/summary.h"
#include "analysis/run/out-of-memory.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/leaders/every-leader.h"
#include "analysis/study/simulator/ns3-simulator.h"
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
    std::vector<std::string> objectives;
    study::Shorthand shorthand;
    std::string directory;
    std::string capture;
    std::uint64_t replications = 1;
    bool json = false;
    bool details = false;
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
PrintRunAnswer(const RunResult& result,
               const Summary& summary,
               const report::ObjectiveCheck& check,
               const RunOptions& options)
{
    if (options.json)
    {
        auto json = SummaryJson(summary);
        check.AddTo(json);
        PrintJson(json);
        return;
    }
    auto document = report::RunDocument(summary, result.requests, options.details);
    check.AddTo(document);
    if (summary.kubernetes && options.details)
    {
        document.Add({output::PreformattedPart(ReleasesText(*summary.kubernetes))});
    }
    if (result.monitoring && options.details)
    {
        document.Add({output::PreformattedPart("Prometheus targets at the end of the run:\n" +
                                               TargetsTable(result.monitoring->targets))});
    }
    Print(document);
}

void
PrintFurtherSteps(const RunOptions& options,
                  const Scenario& scenario,
                  const RunResult& result,
                  const std::string& directory)
{
    const auto saved = ShellWord(directory + "/scenario.json");
    const bool overloaded = result.facts.bottleneck && scenario.HasSteadyState();
    PrintNext(
        {overloaded
             ? "etcdlab capacity " + (options.settings.empty() ? ShellWord(options.file) : saved)
             : "etcdlab ladder " + saved + study::SingleRunOptions(scenario, result.facts) +
                   " --request slowest",
         "etcdlab report " + ShellWord(directory)},
        {{"Assumed", report::AssumptionsLine(scenario, result.facts.transport)},
         {"Results", directory}});
}

/// It is a comparison with one variant.
void
RunRepetitions(const RunOptions& options, const std::filesystem::path& directory)
{
    CompareRuns(
        {.inputs = {options.file},
         .settings = options.settings,
         .directory = directory.string(),
         .replications = options.replications,
         .shorthand = options.shorthand,
         .isResultDirectory = true},
        {.json = options.json, .details = options.details, .objectives = options.objectives});
}

void
Run(const RunOptions& options, const Scenario& scenario)
{
    if (!options.capture.empty() && scenario.transport == "message")
    {
        throw InputError("--pcap",
                         "the transport \"" + scenario.transport +
                             "\" simulates no packets: add --set transport=tcp");
    }
    const auto objectives = study::ObjectivesOf({scenario}, options.objectives);
    PrintWarnings({scenario});
    const auto directory = options.directory.empty() ? ResultDirectory(scenario)
                                                     : std::filesystem::path(options.directory);
    if (options.replications > 1)
    {
        RunRepetitions(options, directory);
        return;
    }
    study::CheckSavingEveryLeader(directory, scenario);
    const auto runs = study::RunEveryLeader(scenario, [&](const Scenario& each) {
        const bool hasSeveral = study::PossibleLeaders(scenario).size() > 1;
        const auto capture = hasSeveral && !options.capture.empty()
                                 ? study::LeaderDirectory(options.capture, each.leader)
                                 : std::filesystem::path(options.capture);
        return RunOrKeepEvidence(each, directory, {.capture = capture, .samples = true});
    });
    const auto& result = runs.front();
    const auto summary = MakeSummary(result);
    const auto check = report::CheckObjectives(
        objectives, {{scenario, {summary}}}, {study::Ns3Simulator().run, study::DefaultJobs()});
    PrintThenWrite([&] { PrintRunAnswer(result, summary, check, options); },
                   [&] { study::SaveEveryLeader(directory, scenario, runs); });
    if (!options.json)
    {
        PrintFurtherSteps(options, scenario, result, directory.string());
    }
    if (summary.ok == 0)
    {
        throw RunError(scenario.name + ": no request succeeded");
    }
    if (!check.isMet)
    {
        throw ObjectivesMissed();
    }
}

} // namespace

void
AddRunCommand(CLI::App& app)
{
    auto options = std::make_shared<RunOptions>();
    auto* command = AddCommand(
        app,
        {"run",
         "Simulate a scenario: latency, throughput and outages",
         {{"Latency at 500 writes per second", "etcdlab run cluster.yaml --rate 500/s"},
          {"The leader crashes after 10 s, and restarts 20 s later",
           "etcdlab run cluster.yaml --rate 100/s --fault crash:leader@10s+20s"},
          {"A region is lost",
           "etcdlab run three-regions --rate 100/s --fault site-loss:us-east@5s"},
          {"A disk with an fsync p99 of 20 ms",
           "etcdlab run lan --rate 100/s --set member.disk.sync_times='p50 2ms, p99 20ms'"}},
         "The run lasts until its statistics are stable and its faults have settled. A length "
         "only chooses the requests that are measured. Unless the scenario states a leader, each "
         "member that can lead is simulated as the leader.\n\n"
         "The results directory gets summary.json, requests.csv (a row for each request), "
         "members.csv (each member over time) and scenario.json, which repeats the run exactly.",
         SCENARIO_FORMAT});
    AddScenarioArgument(*command, options->file);
    AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->settings);
    AddOutputOption(*command,
                    "-o,--out",
                    options->directory,
                    "Directory for the results [results/NAME]",
                    "DIR");
    auto* pcap =
        AddOutputOption(*command,
                        "--pcap",
                        options->capture,
                        "Capture the packets of each link in this directory, for Wireshark",
                        "DIR");
    command
        ->add_option("-n,--replications",
                     options->replications,
                     "Repetitions with consecutive seeds, which are summed up as in compare [1]")
        ->check(CLI::Range(1, 10'000))
        ->excludes(pcap);
    AddForceOption(*command);
    AddObjectiveOption(*command, options->objectives);
    AddDetailsOption(*command, options->details);
    AddJsonOption(*command, options->json);
    command->callback([options] {
        const auto scenario = ReadWithOptions(options->file, options->settings, options->shorthand);
        try
        {
            Run(*options, scenario);
        }
        catch (const std::bad_alloc&) // The summary and the files need memory too.
        {
            throw OutOfMemory(scenario);
        }
    });
}

} // namespace etcdlab::app
