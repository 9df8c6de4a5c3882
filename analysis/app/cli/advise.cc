// SPDX-License-Identifier: GPL-2.0-only
// etcdlab advise: which cluster to build.
#include "analysis/study/advise/advise.h"

#include "analysis/app/cli/commands.h"
#include "analysis/report/advice/advice-json.h"
#include "analysis/report/advice/advice-report.h"
#include "analysis/report/advice/remarks.h"
#include "analysis/report/advice/timers-report.h"
#include "analysis/report/compare/clients-report.h"
#include "analysis/report/run/run-text.h"
#include "analysis/results/numbers/text.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/yaml/scenario-file.h"
#include "helper/scenario/document.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/errors.h"
#include "model/base/output-file.h"

#include <fmt/core.h>
#include <iostream>
#include <memory>
#include <unistd.h>

namespace etcdlab::app
{

namespace
{

struct AdviseCommandOptions : study::AdviseOptions
{
    std::string output;  //!< A file for the best choice's scenario; empty: none.
    std::string layouts; //!< A directory for those of the best few; empty: none.
    bool json = false;
    bool details = false;
    bool asksForTimers = false;
    study::TimersOptions timers;
    std::string picture; //!< Files for the timers' trade-off, without an extension; empty: none.
};

/// Timers are for a scenario, or for a table. Everything else is for a plan or a table.
std::filesystem::path
InputFile(const AdviseCommandOptions& options)
{
    if (options.asksForTimers)
    {
        try
        {
            return FileCalled(options.label, "plan");
        }
        catch (const InputError&)
        {
            return FileCalled(options.label, "scenario");
        }
    }
    return FileCalled(options.label, "plan");
}

std::optional<RttMatrix>
ReadTableAndWarn(const AdviseCommandOptions& options)
{
    auto matrix = study::TableToAdviseOn(options);
    for (const auto& doubt : matrix ? matrix->doubts : std::vector<std::string>())
    {
        std::cerr << options.label << ": warning: " << doubt << "\n";
    }
    return matrix;
}

/// It is only for those who watch.
void
PrintEstimate(const study::Advice& advice, const AdviseCommandOptions& options)
{
    if (const auto best = AnswerByFormula(advice); best && ::isatty(STDERR_FILENO) != 0)
    {
        std::cerr << "Estimate from the formulas: " << report::AdviceAnswer(*best, options.question)
                  << "\n";
    }
}

void
PrintAdvice(const study::Advice& advice,
            const AdviseCommandOptions& options,
            const std::optional<RttMatrix>& matrix)
{
    if (options.json)
    {
        auto json =
            report::WholeAdviceJson(advice.choices, advice.finalists.clusters, options, matrix);
        json["clients"] = report::ClientWaysJson(advice.clients);
        if (!advice.warning.empty())
        {
            json["warnings"].push_back(advice.warning);
        }
        PrintJson(json);
        return;
    }
    const auto all =
        matrix ? CountPlacements(*matrix, options.placement) : advice.alternatives.count;
    Print(report::AdviceDocument(
        advice, options.question, all, options.details || options.question.all));
    if (advice.choices.front().failure.empty())
    {
        PrintNext({},
                  {{"Assumed",
                    report::AssumptionsLine(advice.scenario,
                                            advice.choices.front().runs.at(0).facts.transport)}});
    }
}

/// The files of --layouts, without their texts.
std::vector<OutputFile>
LayoutFiles(const AdviseCommandOptions& options)
{
    std::vector<OutputFile> files;
    for (std::size_t rank = 1; !options.layouts.empty() && rank <= study::BEST_FEW; ++rank)
    {
        files.push_back(
            {std::filesystem::path(options.layouts) / fmt::format("choice-{}.yaml", rank),
             EditedByPeople});
    }
    return files;
}

void
SaveChoices(const study::Advice& advice, const AdviseCommandOptions& options)
{
    const auto giveText = [](OutputFile& file, Scenario scenario, const std::string& name) {
        scenario.name = name;
        std::ranges::replace(scenario.name, '/', '-');
        file.text = [scenario, path = file.path] { return ScenarioFileText(scenario, path); };
    };
    auto files = LayoutFiles(options);
    std::string command = "etcdlab review";
    for (std::size_t rank = 0; rank < std::min(files.size(), advice.choices.size()); ++rank)
    {
        const auto& choice = advice.choices[rank];
        const auto alternative = advice.finalists.indices[choice.alternative];
        giveText(files[rank], advice.alternatives.read(alternative).scenario, choice.name);
        command += " " + ShellWord(files[rank].path.string());
    }
    if (advice.choices.front().failure.empty())
    {
        auto& best = files.emplace_back(OutputFile{options.output, EditedByPeople});
        giveText(best, advice.scenario, best.path.stem().string());
    }
    WriteOutputs(files);
    if (!options.layouts.empty() && !options.json)
    {
        PrintNext({command});
    }
}

void
AdviseOnClusters(AdviseCommandOptions& options)
{
    const auto matrix = ReadTableAndWarn(options);
    auto advice = AdviseByFormula(options, matrix);
    PrintWarningOfQuorum(advice.finalists.clusters.front().scenario);
    auto files = LayoutFiles(options);
    files.push_back({options.output, EditedByPeople});
    CheckOutputs(files);
    PrintEstimate(advice, options);
    options.comparesClients = options.details || options.question.all;
    options.question.showsRunnersUp = options.details;
    SimulateAdvice(advice, options, study::Ns3Simulator());
    PrintThenWrite([&] { PrintAdvice(advice, options, matrix); },
                   [&] { SaveChoices(advice, options); });
    advice.ThrowFailures();
}

void
AdviseOnTimers(AdviseCommandOptions& options)
{
    if (!options.picture.empty())
    {
        output::CheckPlotFiles(options.picture);
    }
    const auto& simulator = study::Ns3Simulator();
    const auto cluster = ClusterForTimers(options, ReadTableAndWarn(options));
    PrintWarningOfQuorum(cluster.scenario);
    const auto advice =
        AdviseTimers(cluster.name, cluster.scenario, options.timers, options.jobs, simulator);
    const auto print = [&] {
        options.json ? PrintJson(report::TimersAdviceJson(advice.choices, advice.question))
                     : Print(report::TimersDocument(advice.choices, advice.question));
        if (!options.json)
        {
            PrintNext(
                {},
                {{"Assumed",
                  report::AssumptionsLine(cluster.scenario, cluster.scenario.FirstTransport())}});
        }
    };
    PrintThenWrite(print, [&] {
        if (!options.picture.empty())
        {
            const auto drawn =
                output::DrawPlot(report::TimersPlot(advice.choices), options.picture);
            std::cerr << drawn.warnings;
            (options.json ? std::cerr : std::cout) << drawn.files;
        }
    });
    if (const auto warning = MessageOrderWarning(cluster.scenario, simulator); !warning.empty())
    {
        std::cerr << options.label << ": warning: " << warning << "\n";
    }
}

} // namespace

void
AddAdviseCommand(CLI::App& app)
{
    auto options = std::make_shared<AdviseCommandOptions>();
    auto* command = AddCommand(
        app,
        {"advise",
         "Choose regions for the members, or the heartbeat interval and election timeout",
         {{"The best sites for three members, from a built-in table of RTTs",
           "etcdlab advise regions"},
          {"Five members and an API server in Frankfurt, saved as a scenario",
           "etcdlab advise regions --members 5 --api-server frankfurt --out best.yaml"},
          {"The heartbeat interval and election timeout for links that lose packets",
           "etcdlab advise lan --timers --set default_link.loss=0.1%"}},
         "All variants are ranked by formula. The best three are then simulated with each leader, "
         "and the best one with the loss of each site. Instead of a table you can give a plan, "
         "which has a scenario and axes like that of `etcdlab sweep`.",
         RTT_TABLE_FORMAT});
    command
        ->add_option(
            "input",
            options->label,
            "A table of RTTs or a plan; with --timers also a scenario. A file or a built-in name")
        ->type_name("PLAN")
        ->required();
    command->add_option("--members", options->placement.members, "Number of members to place [3]")
        ->check(CLI::Range(1, 9));
    AddRepeatable(*command,
                  "--api-server",
                  options->apiServers,
                  "A site with an API server, or `all` [each member's site]")
        ->type_name("SITE");
    command->add_option("--with", options->question.with, "A site that must have a member")
        ->type_name("SITE");
    Choices(
        command->add_option("--topology",
                            options->placement.topology,
                            "Whether each API server uses its co-located member, or all members "
                            "[stacked if most members share a site with an API server]"),
        {"stacked", "external"});
    command
        ->add_option("--price-per-gb",
                     options->placement.pricePerGb,
                     "Price of traffic between sites, in US dollars")
        ->check(CLI::NonNegativeNumber);
    command
        ->add_option("--survive",
                     options->placement.survives,
                     "What the cluster must be able to lose without losing its quorum [site]")
        ->type_name("site|member")
        ->transform([](const std::string& text) -> std::string {
            if (text != "member" && text != "site")
            {
                throw InputError("--survive", Mismatch("site or member", Quoted(text)));
            }
            return text == "site" ? "1" : "0"; // CLI11 reads an enum as its number.
        });
    command
        ->add_option(
            "--operation", options->question.operation, "The operation whose latency decides [put]")
        ->type_name("NAME");
    command->add_flag("--all",
                      options->question.all,
                      "Simulate site losses and client faults for every variant that is shown. "
                      "--keep and --json imply this");
    auto* keep =
        command->add_option("-k,--keep", options->question.keep, "Number of variants to show [10]")
            ->check(CLI::Range(1, 10'000));
    command
        ->add_option("-n,--replications",
                     options->question.replications,
                     "Runs of each variant, with consecutive seeds [3]")
        ->check(CLI::Range(1, 10'000));
    auto* timers = command->add_flag("--timers",
                                     options->asksForTimers,
                                     "Choose the heartbeat interval and election timeout instead");
    command
        ->add_option("--false-elections",
                     options->timers.spuriousElections,
                     "With --timers: acceptable spurious elections per month [1]")
        ->check(CLI::PositiveNumber)
        ->needs(timers);
    AddOutputOption(*command,
                    "--picture",
                    options->picture,
                    "With --timers: plot the trade-off as NAME.pdf and NAME.svg",
                    "NAME")
        ->needs(timers);
    AddProxyRestartOption(*command, options->proxyRestart);
    AddOutputOption(
        *command, "-o,--out", options->output, "Save the best variant as a scenario", "FILE")
        ->excludes(timers);
    AddOutputOption(*command,
                    "--layouts",
                    options->layouts,
                    "Save the best three variants as scenarios, for `etcdlab review`",
                    "DIR")
        ->excludes(timers);
    AddForceOption(*command);
    AddDetailsOption(*command, options->details);
    AddJsonOption(*command, options->json);
    AddSetOption(*command, options->settings);
    AddJobsOption(*command, options->jobs);
    command->callback([options, keep] {
        options->question.all = options->question.all || options->json || keep->count() > 0;
        options->label = InputFile(*options).string();
        options->content = ReadInputFile(options->label);
        PrepareRuns();
        options->asksForTimers ? AdviseOnTimers(*options) : AdviseOnClusters(*options);
    });
}

} // namespace etcdlab::app
