// SPDX-License-Identifier: GPL-2.0-only
// etcdlab review: which layout survives what.
#include "analysis/app/cli/commands.h"
#include "analysis/output/output-kinds.h"
#include "analysis/report/review/review-json.h"
#include "analysis/report/review/review-report.h"
#include "analysis/results/numbers/text.h"
#include "analysis/run/run-scenario.h"
#include "analysis/study/batch/batch.h"
#include "model/base/json-text.h"

#include <memory>

namespace etcdlab::app
{

namespace
{

struct ReviewCommandOptions : study::ReviewOptions
{
    std::vector<std::string> files;
    std::vector<std::string> settings;
    study::Shorthand shorthand;
    std::string directory = "results/review";
    std::size_t jobs = study::DefaultJobs();
    bool json = false;
    bool details = false;
};

/// Those that have no result yet.
void
SimulateTrials(const study::Review& review,
               std::size_t jobs,
               std::vector<std::vector<nlohmann::json>>& results)
{
    std::vector<std::pair<std::size_t, const study::ReviewTrial*>> tasks;
    for (std::size_t layout = 0; layout < review.layouts.size(); ++layout)
    {
        const auto& trials = review.layouts[layout].trials;
        for (auto i = results[layout].size(); i < trials.size(); ++i)
        {
            tasks.emplace_back(layout, &trials[i]);
        }
    }
    const auto simulate = [&review](const Scenario& scenario) {
        return RunScenario(scenario, {.judges = review.judges, .runsControl = false});
    };
    study::RunBatch(
        tasks.size(),
        {.jobs = jobs, .title = "simulating"},
        [&](std::size_t i) {
            const auto [layout, trial] = tasks[i];
            return report::TrialJson(study::RunUntilSettled(
                review.layouts[layout].input.read(trial->settings), trial->window, simulate));
        },
        [&](std::size_t i, const study::TaskOutcome& outcome) {
            const auto [layout, trial] = tasks[i];
            outcome.ThrowFailure(review.layouts[layout].input.file + trial->options);
            results[layout].emplace_back(outcome.value);
            return true;
        });
}

nlohmann::ordered_json
SimulateReview(study::Review review, std::size_t jobs)
{
    std::vector<std::vector<nlohmann::json>> results(review.layouts.size());
    PrepareRuns();
    do
    {
        SimulateTrials(review, jobs, results);
    } while (report::TakeResults(review, results));
    return report::ReviewJson(review, results);
}

std::string
StemOf(const std::string& file)
{
    return std::filesystem::path(file).stem().string();
}

void
ReviewLayouts(const ReviewCommandOptions& options)
{
    std::vector<study::ReviewInput> inputs;
    for (const auto& file : options.files)
    {
        const auto read = study::ReaderOf(file);
        const auto stem = StemOf(file);
        const bool isUnique = std::ranges::count(options.files, stem, StemOf) == 1;
        inputs.push_back({file,
                          read,
                          study::WithShorthand(read, options.settings, options.shorthand),
                          isUnique ? stem : file});
    }
    const auto plan = study::PlanReview(inputs, options);
    for (const auto& layout : plan.layouts)
    {
        PrintWarnings({layout.scenario});
    }
    const OutputFile file{std::filesystem::path(options.directory) / report::REVIEW_FILE,
                          output::REVIEW_JSON};
    CheckOutputs({file});
    const auto review = SimulateReview(plan, options.jobs);
    PrintThenWrite(
        [&] {
            options.json ? PrintJson(review)
                         : Print(report::ReviewDocument(review, options.details));
        },
        [&] { WriteOutput(file, EncodeJson(review, {.indent = 2}) + "\n"); });
    if (!options.json)
    {
        PrintNext({"etcdlab report " + ShellWord(options.directory)},
                  {{"Assumed", review["assumed"]}, {"Results", options.directory}});
    }
    if (std::ranges::none_of(review["layouts"],
                             [](const auto& layout) { return layout.value("meets", true); }))
    {
        throw ObjectivesMissed();
    }
}

} // namespace

void
AddReviewCommand(CLI::App& app)
{
    auto options = std::make_shared<ReviewCommandOptions>();
    auto* command = AddCommand(
        app,
        {"review",
         "Compare variants in all their failures, and check objectives",
         {{"What a cluster survives", "etcdlab review three-regions"},
          {"Test a cluster in CI", "etcdlab review cluster.yaml --objective 'survive node-loss'"},
          {"Expected downtime, if each node fails twice a year for 12 hours",
           "etcdlab review cluster.yaml --failure-rate node-loss=2,12h"}},
         "The single failures are " + SpokenList(study::FailureNames(study::FailureKind::SINGLES)) +
             ". Each is simulated at every target and with every leader, and the worst case is "
             "reported, or the 90th percentile of repeated failovers. --details adds the double "
             "failures, and the command that repeats each "
             "cell.",
         SCENARIO_FORMAT});
    command
        ->add_option("scenarios",
                     options->files,
                     "The variants: scenario files, or names of built-in scenarios")
        ->type_name("SCENARIO")
        ->required()
        ->expected(1, study::MOST_LAYOUTS);
    AddObjectiveOption(*command, options->objectives);
    AddRepeatable(*command,
                  "--failure-rate",
                  options->failureRates,
                  "Failures per year of each target, and the time to repair one")
        ->type_name("KIND=N,DURATION");
    Choices(command->add_option(
                "--pairs",
                options->pairs,
                "The double failures to simulate. The quorum rule decides the others [survived]"),
            {"none", "survived", "all"});
    command
        ->add_option("--rate",
                     options->shorthand.rate,
                     "Requests per second of all API servers together [the scenario's rate, or "
                     "30/s]")
        ->type_name("RATE");
    AddSetOption(*command, options->settings);
    command
        ->add_option("-n,--replications",
                     options->replications,
                     "Runs of each case, with consecutive seeds [1]")
        ->check(CLI::Range(1, 1000));
    AddOutputOption(*command,
                    "-o,--out",
                    options->directory,
                    "Directory for the results [results/review]",
                    "DIR");
    AddForceOption(*command);
    AddDetailsOption(*command, options->details);
    AddJobsOption(*command, options->jobs);
    AddJsonOption(*command, options->json);
    command->callback([options] { ReviewLayouts(*options); });
}

} // namespace etcdlab::app
