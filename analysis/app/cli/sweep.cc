// SPDX-License-Identifier: GPL-2.0-only
// etcdlab sweep, merge, verify: does the runs of a plan, merges files of results, and repeats them.
#include "analysis/study/sweep/sweep.h"

#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/submit-sweep.h"
#include "analysis/app/cli/sweep-options.h"
#include "analysis/output/output-kinds.h"
#include "analysis/output/text.h"
#include "analysis/report/run/run-text.h"
#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-json.h"
#include "analysis/report/sweep/sweep-table.h"
#include "analysis/report/sweep/sweep-verdict.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/sweep/merge.h"
#include "analysis/study/sweep/same-model.h"
#include "analysis/study/sweep/varied-plan.h"
#include "model/base/regular-expression.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

constexpr std::string_view SWEEP_PLAN_FORMAT =
    R"(A plan is a YAML or JSON file. It can also generate topologies, sample, and derive settings:

  scenario: lan
  settings: {member.disk: nvme}
  axes:
    - grid:
        topology.members: [3, 5]
        default_link.rtt: {from: 1ms, to: 100ms, count: 5, scale: log}
  metrics: [write_mean_ms, write_p99_ms]
  replications: 3
)";

struct SweepOrVaryOptions : SweepCommandOptions, study::SweepArguments
{
    std::string by;
    bool details = false;
    bool json = false;
};

void
PrintSweep(const SweepOrVaryOptions& options, const FinishedSweep& finished)
{
    const auto& plan = finished.sweep.plan;
    auto reported = study::ReadReportedSweep(finished.file);
    reported.compare = plan.compare; // The file may be read-only.
    const auto by = options.by.empty() ? std::nullopt
                                       : std::optional(study::EnsureColumn(reported, options.by));
    const auto written = study::InWrittenOrder(reported);
    const auto comparison = study::PlannedComparison(written, by);
    const auto headline = report::SweepHeadline(reported, by, comparison);
    if (options.json)
    {
        auto json = report::SweepJson(reported, headline, comparison);
        json["file"] = finished.file;
        PrintJson(json);
        return;
    }
    const bool showsColumns = options.IsPlan() || options.details;
    auto document = showsColumns
                        ? report::SweepTable(plan, finished.rows, comparison && !options.details)
                        : report::VariedSweepTable(plan,
                                                   finished.rows,
                                                   reported,
                                                   by ? study::ColumnMetric(reported, *by)
                                                      : study::DecidingMetric());
    document.headline = headline;
    document.warnings = showsColumns ? report::SweepWarnings(reported) : document.warnings;
    auto first = comparison ? report::VerdictTables(*comparison) : std::vector<output::Part>();
    first.push_back(output::TextPart(plan.description));
    document.parts.insert(document.parts.begin(), first.begin(), first.end());
    const auto simulated = finished.counts.ended - finished.counts.earlier;
    document.foot = fmt::format(
        "{} runs, {} of them already in the file.{}\nAssumed: {}{}\nResults: {} (table `runs`)",
        finished.rows.size(),
        finished.rows.size() - simulated,
        showsColumns ? report::IntervalsLegend(reported) : "",
        plan.points.size() > 1 ? "at the first point, " : "",
        report::AssumptionsLine(finished.sweep.ScenarioOf({0, 0})),
        finished.file);
    Print(document);
}

void
PrintDoubtsAboutTables(const study::SweepPlan& plan)
{
    for (const auto& table : plan.inputs.value("tables", nlohmann::json::object()))
    {
        std::ranges::for_each(table.at("doubts").get<std::vector<std::string>>(), PrintWarning);
    }
}

void
RunSweepCommand(const SweepOrVaryOptions& options)
{
    auto sweep = options.IsPlan() ? study::AmendedSweep(options) : study::VariedSweep(options);
    if (!options.by.empty() &&
        std::ranges::count(sweep.plan.metrics, options.by, &study::SweepMetric::name) == 0)
    {
        study::MetricNamed(options.by); // refuses an unknown name before the runs
    }
    PrintWarnings({sweep.ScenarioOf({0, 0})});
    PrintDoubtsAboutTables(sweep.plan);
    if (const auto comma =
            RegularExpression(R"(\[ ?(\d{1,9},\d{1,9}), |, (\d{1,9},\d{1,9})(,| ?\]))")
                .Search(sweep.plan.text))
    {
        PrintWarning(options.plan + ": " + comma->at(1) + comma->at(2) +
                     " is read as two values; write a number with a decimal point, and without a "
                     "thousands separator");
    }
    if (options.dryRun)
    {
        PrintDryRun(options, sweep);
        return;
    }
    if (options.engine == "slurm")
    {
        CheckOutputs({{FileOf(options, {}), output::SWEEP_DATABASE}});
        sweep.CheckPoints();
        SubmitSweep(options, sweep);
        return;
    }
    const auto finished = ExecuteSweep(options, std::move(sweep));
    PrintSweep(options, finished);
    if (!options.allowFailed)
    {
        ComplainOfFailures(finished);
    }
}

study::SweepOptions
OnAllCores()
{
    PrepareRuns();
    return {.jobs = study::DefaultJobs(),
            .simulate = study::SimulationOfRuns(study::Ns3Simulator())};
}

struct VerifyOptions
{
    std::string file;
    std::string plan;
    std::size_t runs = 0;
};

struct MergeOptions
{
    std::string out;
    std::vector<std::string> parts;
};

void
Merge(const MergeOptions& options)
{
    const auto [added, updated] =
        study::MergeSweeps(options.out, {options.parts.begin(), options.parts.end()}, OnAllCores());
    std::cout << added << " rows added to " << options.out
              << (updated > 0 ? fmt::format(", and {} updated\n", updated) : "\n");
    const auto merged = study::ReadReportedSweep(options.out);
    for (const auto& caveat : report::SweepCaveats(merged))
    {
        std::cout << caveat << "\n";
    }
    if (!study::UnfinishedText(merged).empty())
    {
        std::cout << "Finish the remaining shards, and merge them into the same file.\n";
    }
}

} // namespace

void
AddSweepCommand(CLI::App& app)
{
    auto options = std::make_shared<SweepOrVaryOptions>();
    auto* command = AddCommand(
        app,
        {"sweep",
         "Run every combination of some settings, and store the results",
         {{"Two cluster sizes at three RTTs, with three seeds each",
           "etcdlab sweep lan --vary topology.members=3,5 --vary default_link.rtt=1ms,10ms,50ms -n "
           "3"},
          {"Several scenarios, with and without a proxy",
           "etcdlab sweep three-zones three-regions --vary proxy=null,{} --compare proxy"},
          {"A plan, after an estimate of its time", "etcdlab sweep leader-or-proxy --dry-run"},
          {"", "etcdlab sweep leader-or-proxy"}},
         "Each run has its own process, so a crash or timeout stops no other. Every finished run "
         "is stored at once. After an interruption, the same command continues.",
         SWEEP_PLAN_FORMAT});
    command
        ->add_option("plan",
                     options->files,
                     "A plan, several scenarios, or with --vary one. Files or built-in names")
        ->type_name("PLAN|SCENARIO")
        ->required()
        ->expected(1, 1000);
    auto amending = AddShorthandOptions(*command, options->shorthand);
    AddSetOption(*command, options->settings);
    amending.push_back(command->get_option("--set"));
    auto* vary = AddVaryOption(*command, options->vary);
    amending.push_back(command
                           ->add_option("-n,--replications",
                                        options->replications,
                                        "Repetitions of each point, with consecutive seeds [as in "
                                        "the plan; without one 1, or 5 with faults]")
                           ->check(CLI::Range(std::uint64_t{1}, study::MOST_REPLICATIONS)));
    amending.push_back(AddRepeatable(*command,
                                     "--keep",
                                     options->keep,
                                     "Also store this result file of each run, such as requests")
                           ->type_name("NAME"));
    AddCompareOption(*command, options->compare);
    AddByOption(*command, options->by);
    AddDetailsOption(*command, options->details);
    AddSweepOptions(*command, *options);
    AddJsonOption(*command, options->json);
    command->get_option("--json")->excludes("--dry-run");
    command->add_flag("--allow-failed", options->allowFailed, "Exit with 0 even if runs failed");
    Choices(
        command->add_option("--engine",
                            options->engine,
                            "Run on this machine, or submit a plan as a Slurm job array [here]"),
        {"here", "slurm"})
        ->excludes("--out")
        ->excludes("--shard")
        ->excludes("--set-aside")
        ->excludes("--json")
        ->excludes(vary);
    command
        ->add_option(
            "--shards",
            options->shards,
            "Number of tasks in the job array, each with one CPU unless --jobs is given [16]")
        ->check(CLI::Range(1, 100'000));
    command->callback([options, command, amending] {
        options->plan = options->files.front();
        const auto isGiven = [](const CLI::Option* option) { return option->count() > 0; };
        if (options->engine == "slurm" &&
            (!options->IsPlan() || std::ranges::any_of(amending, isGiven)))
        {
            throw InputError("--engine slurm",
                             "its tasks read the plan's file, so put all scenarios, settings and "
                             "replications into that");
        }
        if (options->files.size() > 1)
        {
            options->plan = "scenarios";
        }
        if (options->engine == "slurm" && command->count("--jobs") == 0)
        {
            options->jobs = 1; // the nodes may have fewer cores than this machine
        }
        RunSweepCommand(*options);
    });
}

void
AddMergeCommand(CLI::App& app)
{
    auto options = std::make_shared<MergeOptions>();
    auto* command = AddCommand(app,
                               {"merge",
                                "Merge the results of a sweep's shards",
                                {{"", "etcdlab merge results/all.db results/plan.*-of-16.db"}},
                                "It refuses files of other sweeps, and rows that contradict each "
                                "other. Merging a file twice adds nothing."});
    AddOutputOption(*command,
                    "out",
                    options->out,
                    "The file to add to, which is created if it is missing",
                    "FILE")
        ->required();
    command->add_option("parts", options->parts, "The files of the shards")
        ->type_name("FILE")
        ->required();
    command->callback([options] { Merge(*options); });
}

void
AddVerifyCommand(CLI::App& app)
{
    auto options = std::make_shared<VerifyOptions>();
    auto* command =
        AddCommand(app,
                   {"verify",
                    "Check that a sweep's results can be reproduced from its plan",
                    {{"", "etcdlab verify results/leader-or-proxy.db --runs 5"}},
                    "The file must contain all runs of the plan and no other points, and "
                    "each must give the same result again. Otherwise the exit code is 1."});
    command->add_option("file", options->file, "The results of a sweep")
        ->type_name("FILE")
        ->required();
    command
        ->add_option("plan",
                     options->plan,
                     "A plan file, or the name of a built-in plan [the one in the results]")
        ->type_name("PLAN");
    command
        ->add_option(
            "--runs", options->runs, "Repeat only this many runs, spread over the plan [all]")
        ->check(CLI::PositiveNumber);
    command->callback([options] {
        std::cout << study::VerifySweep(options->file, options->plan, options->runs, OnAllCores())
                  << "\n";
    });
}

} // namespace etcdlab::app
