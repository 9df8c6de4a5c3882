// SPDX-License-Identifier: GPL-2.0-only
// etcdlab sweep, merge, verify: does the runs of a plan, merges files of results, and repeats them.
#include "analysis/study/sweep/sweep.h"

#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/submit-sweep.h"
#include "analysis/app/cli/sweep-options.h"
#include "analysis/output/text.h"
#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-table.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/simulator/ns3-simulator.h"
#include "analysis/study/sweep/merge.h"
#include "analysis/study/sweep/same-model.h"
#include "model/base/file.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

void
RunSweepCommand(const SweepCommandOptions& options)
{
    auto sweep = study::ReadSweep(options.plan);
    PrintWarnings({sweep.ScenarioOf({0, 0})});
    if (options.dryRun)
    {
        PrintDryRun(options, sweep);
        return;
    }
    if (options.engine == "slurm")
    {
        TryPlace(FileOf(options, {}), MissingDirectories::MADE);
        sweep.CheckPoints();
        SubmitSweep(options, sweep);
        return;
    }
    const auto finished = ExecuteSweep(options, std::move(sweep));
    const auto& plan = finished.sweep.plan;
    auto document = report::SweepTable(plan, finished.rows);
    const auto reported = study::ReadReportedSweep(finished.file);
    document.headline = report::SweepHeadline(reported);
    document.remarks = report::SweepWarnings(reported);
    document.parts.insert(document.parts.begin(), output::TextPart(plan.description));
    document.foot = fmt::format("{} runs, {} of them from before; +- is the half width of the 95 % "
                                "interval\nResults: {}, table runs",
                                finished.counts.ended,
                                finished.counts.earlier,
                                finished.file);
    Print(document);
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
    const auto added =
        study::MergeSweeps(options.out, {options.parts.begin(), options.parts.end()}, OnAllCores());
    std::cout << added << " rows added to " << options.out << "\n";
}

} // namespace

void
AddSweepCommand(CLI::App& app)
{
    auto options = std::make_shared<SweepCommandOptions>();
    auto* command =
        app.add_subcommand("sweep", "Run all points of a plan, and go on where it was left");
    AddSweepOptions(*command, *options);
    command->add_flag(
        "--allow-failed", options->allowFailed, "exit with 0 once all runs have ended, ok or not");
    auto* engine =
        command
            ->add_option("--engine", options->engine, "here, or slurm: submit a job array [here]")
            ->check(CLI::IsMember({"here", "slurm"}));
    engine->excludes("--out")->excludes("--shard")->excludes("--set-aside");
    command->add_option("--shards", options->shards, "tasks of the array [16]")
        ->check(CLI::Range(1, 100'000));
    command->footer("Runs happen in processes of their own; one that crashes, hangs or eats memory "
                    "is recorded as that, and\n"
                    "stops no other. What has ended is kept whatever happens; the same command "
                    "does the rest.\n\n"
                    "  etcdlab sweep leader-or-proxy --dry-run\n"
                    "  etcdlab sweep leader-or-proxy");
    command->callback([options] { RunSweepCommand(*options); });
}

void
AddMergeCommand(CLI::App& app)
{
    auto options = std::make_shared<MergeOptions>();
    auto* command = app.add_subcommand("merge", "Join the results of a sweep's shards");
    command->add_option("out", options->out, "file to add to; made if it is missing")->required();
    command->add_option("parts", options->parts, "files of shards")->required();
    command->footer("Refuses files of other sweeps, and rows that contradict each other; doing it "
                    "again adds nothing.\n\n"
                    "  etcdlab merge results/all.db results/plan.*-of-16.db");
    command->callback([options] { Merge(*options); });
}

void
AddVerifyCommand(CLI::App& app)
{
    auto options = std::make_shared<VerifyOptions>();
    auto* command = app.add_subcommand("verify", "Prove that a sweep's results come from a plan");
    command->add_option("file", options->file, "results of a sweep")->required();
    command->add_option(
        "plan", options->plan, "plan file, or a shipped one's name [the one in the file]");
    command->add_option("--runs", options->runs, "repeat only so many, spread over the plan [all]")
        ->check(CLI::PositiveNumber);
    command->footer("The file must have all runs of the plan and no others, and each must come out "
                    "the same again.\n"
                    "Exit code 1 if not.\n\n"
                    "  etcdlab sweep leader-or-proxy\n"
                    "  etcdlab verify results/leader-or-proxy.db leader-or-proxy --runs 5");
    command->callback([options] {
        std::cout << study::VerifySweep(options->file, options->plan, options->runs, OnAllCores())
                  << "\n";
    });
}

} // namespace etcdlab::app
