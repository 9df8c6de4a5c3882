// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/compare.h"

#include "analysis/output/text.h"
#include "analysis/report/compare/comparison-headline.h"
#include "analysis/report/compare/comparison-report.h"
#include "analysis/report/compare/paired-comparison.h"
#include "analysis/results/print-first.h"
#include "analysis/results/replications.h"
#include "analysis/results/save-run.h"
#include "analysis/results/summary.h"
#include "analysis/study/batch/batch.h"
#include "helper/scenario/read-scenario.h"

#include <iostream>
#include <limits>
#include <map>
#include <optional>

namespace etcdlab::study
{

namespace
{

namespace fs = std::filesystem;

/// Whether an input is a result: a directory, or its summary.json. Others are scenarios.
bool
IsResult(const fs::path& input)
{
    return fs::is_directory(input) || input.filename() == "summary.json";
}

struct Input
{
    std::string path;                 //!< as the user gave it
    std::optional<Scenario> scenario; //!< to be run; empty: the result exists
    fs::path directory;               //!< of the result
    Summary result = {};              //!< if it exists
};

/// Read all inputs before any run, so that an error in the last one appears immediately.
std::vector<Input>
ReadInputs(const CompareOptions& options)
{
    std::vector<Input> inputs;
    for (const auto& path : options.inputs)
    {
        if (IsResult(path))
        {
            const auto directory =
                fs::is_directory(path) ? fs::path(path) : fs::absolute(path).parent_path();
            inputs.push_back({path, {}, directory, ReadSummary(path)});
            continue;
        }
        auto scenario = ReadScenarioFile(path, options.settings);
        const auto directory = ResultDirectory(scenario, options.directory);
        inputs.push_back({path, std::move(scenario), directory});
    }
    return inputs;
}

/// Check that no run overwrites a result with which it is compared.
void
CheckDirectories(const std::vector<Input>& inputs)
{
    std::map<fs::path, const Input*> taken;
    for (const auto& input : inputs)
    {
        const auto [other, added] = taken.emplace(fs::weakly_canonical(input.directory), &input);
        const Input& first = *other->second;
        if (added || (!first.scenario && !input.scenario))
        {
            continue;
        }
        if (first.scenario && input.scenario)
        {
            throw InputError(
                fmt::format("both {} and {} are called \"{}\": their results would go to the same "
                            "directory; name one of them (\"name\"), or run one with --out",
                            first.path,
                            input.path,
                            input.scenario->name));
        }
        const Input& run = first.scenario ? first : input;
        const Input& result = first.scenario ? input : first;
        throw InputError(result.path,
                         "the results of " + run.path +
                             " would go there; give another directory (--out), or a name");
    }
}

/// The scenario that was run, or that stands beside a result.
std::optional<Scenario>
ScenarioOfInput(const Input& input)
{
    const auto saved = input.directory / "scenario.json";
    return input.scenario || !fs::exists(saved) ? input.scenario : ReadScenarioFile(saved);
}

/// Print the answer, then the runs side by side. @param runs by input, then by seed
void
PrintComparison(const std::vector<Input>& inputs,
                const std::vector<std::vector<Summary>>& runs,
                const std::vector<MissingSeed>& missing,
                bool json)
{
    std::vector<Side> sides;
    std::vector<Summary> firsts;
    nlohmann::ordered_json all;
    for (std::size_t i = 0; i < inputs.size(); ++i)
    {
        sides.push_back({ScenarioOfInput(inputs[i]), runs[i]});
        firsts.push_back(runs[i].front());
        all["runs"].push_back(SummaryJson(runs[i].front()));
    }
    const bool seeds = runs[0].size() > 1;
    const auto headline = AnswerComparison(sides).headline;
    if (!json)
    {
        std::cout << headline.Text() << "\n"
                  << (seeds ? CompareReplications(runs, missing) : CompareSummaries(firsts))
                  << std::flush;
        return;
    }
    all = seeds ? ReplicationsJson(runs, missing) : all;
    all["answer"] = headline.sentence;
    all["factors"] = FactorsJson(sides);
    PrintJson(all);
}

/// Run each scenario once, and compare them with the results that exist.
void
CompareSingleRuns(const std::vector<Input>& inputs, bool json, const Simulator& simulator)
{
    std::vector<std::vector<Summary>> runs;
    std::vector<std::pair<const Input*, RunResult>> made;
    for (const auto& input : inputs)
    {
        if (input.scenario)
        {
            made.emplace_back(&input, simulator.runWithSamples(*input.scenario));
        }
        runs.push_back({input.scenario ? MakeSummary(made.back().second) : input.result});
    }
    const auto save = [&made] {
        for (const auto& [input, result] : made)
        {
            SaveRun(input->directory, *input->scenario, result);
        }
    };
    PrintThenWrite([&] { PrintComparison(inputs, runs, {}, json); }, save);
}

/// Run a scenario and save its result, for a further seed inside the first's.
nlohmann::ordered_json
RunReplication(const Input& input, std::uint64_t replication, const Simulator& simulator)
{
    auto scenario = *input.scenario;
    scenario.seed += replication;
    const bool first = replication == 0;
    const auto result = (first ? simulator.runWithSamples : simulator.run)(scenario);
    nlohmann::ordered_json told = {{"summary", SummaryJson(MakeSummary(result))}};
    try
    {
        SaveRun(first ? input.directory : ReplicationDirectory(input.directory, scenario.seed),
                scenario,
                result);
    }
    catch (const FileError& error)
    {
        told["unsaved"] = error.what(); // its figures still count
    }
    return told;
}

/// Collects runs of all scenarios with the same seeds, in any order.
class PairedSeeds
{
  public:
    PairedSeeds(const std::vector<Input>& inputs, std::uint64_t seeds)
        : m_inputs(inputs),
          m_seeds(seeds, Seed{std::vector<std::optional<Summary>>(inputs.size()), ""})
    {
    }

    /// @param task counts the scenarios of the first seed, then those of the next
    void Take(std::size_t task, const TaskOutcome& run)
    {
        auto& seed = m_seeds[task / m_inputs.size()];
        const auto number = task % m_inputs.size();
        const auto& scenario = m_inputs[number].scenario->name;
        if (run.IsOk())
        {
            seed.runs[number] = ParseSummary(run.value.at("summary").dump(), scenario);
            m_unsaved = run.value.value("unsaved", m_unsaved);
            return;
        }
        m_violated = m_violated || run.status == RunStatus::VIOLATED;
        seed.why += (seed.why.empty() ? "" : "; ") + scenario + ": " + run.Failure();
    }

    /// Print the comparison after all runs. @throws Violation, RunError if seeds are missing
    void Print(bool json) const
    {
        std::vector<std::vector<Summary>> runs(m_inputs.size());
        std::vector<MissingSeed> missing;
        for (std::size_t i = 0; i < m_seeds.size(); ++i)
        {
            const auto& seed = m_seeds[i];
            if (std::all_of(seed.runs.begin(), seed.runs.end(), [](const auto& run) {
                    return run.has_value();
                }))
            {
                for (std::size_t number = 0; number < runs.size(); ++number)
                {
                    runs[number].push_back(*seed.runs[number]);
                }
                continue;
            }
            missing.push_back(
                {m_inputs[0].scenario->seed + i, seed.why.empty() ? "interrupted" : seed.why});
        }
        if (!runs[0].empty())
        {
            PrintComparison(m_inputs, runs, missing, json);
        }
        if (!missing.empty())
        {
            const auto what = fmt::format(
                "{} of {} seeds came to a result; the first that is missing is seed {}: {}",
                runs[0].size(),
                m_seeds.size(),
                missing[0].seed,
                missing[0].why);
            m_violated ? throw Violation(what) : throw RunError(what);
        }
        if (!m_unsaved.empty())
        {
            throw RunError(m_unsaved);
        }
    }

  private:
    struct Seed
    {
        std::vector<std::optional<Summary>> runs; //!< by scenario
        std::string why;                          //!< why a run has no result
    };

    const std::vector<Input>& m_inputs;
    std::vector<Seed> m_seeds;
    bool m_violated = false;
    std::string m_unsaved; //!< why the files of a run could not be written
};

void
RunReplications(const std::vector<Input>& inputs,
                const CompareOptions& options,
                const Simulator& simulator)
{
    PairedSeeds replications(inputs, options.replications);
    RunBatch(
        inputs.size() * options.replications,
        {.jobs = options.jobs, .title = "compare", .logsProgress = true, .interruptible = true},
        [&](std::size_t task) {
            return RunReplication(inputs[task % inputs.size()], task / inputs.size(), simulator);
        },
        [&](std::size_t task, const TaskOutcome& run) {
            replications.Take(task, run);
            return true;
        });
    replications.Print(options.json);
}

/// Check that all inputs are scenarios that can run with the same seeds.
void
CheckReplications(const std::vector<Input>& inputs, std::uint64_t replications)
{
    for (const auto& input : inputs)
    {
        if (!input.scenario)
        {
            throw InputError(
                input.path,
                "--replications takes scenarios, which are run; this is the result of one run");
        }
        if (input.scenario->seed != inputs.front().scenario->seed)
        {
            throw InputError(fmt::format("{}: /seed: expected {}, that of {}, found {}: "
                                         "--replications compares runs of the same seeds",
                                         input.path,
                                         inputs.front().scenario->seed,
                                         inputs.front().path,
                                         input.scenario->seed));
        }
        if (input.scenario->seed > std::numeric_limits<std::uint64_t>::max() - (replications - 1))
        {
            throw InputError(fmt::format("{}: /seed: {} has not {} seeds after it",
                                         input.path,
                                         input.scenario->seed,
                                         replications - 1));
        }
    }
}

} // namespace

void
CompareRuns(const CompareOptions& options, const Simulator& simulator)
{
    if (options.inputs.size() < 2 && options.replications < 2)
    {
        throw InputError("compare: expected two scenarios or results or more, or one and --clients "
                         "or --replications; "
                         "found one: " +
                         options.inputs.front());
    }
    const auto inputs = ReadInputs(options);
    CheckDirectories(inputs);
    if (options.replications > 1)
    {
        CheckReplications(inputs, options.replications);
    }
    std::vector<Scenario> scenarios;
    for (const auto& input : inputs)
    {
        if (input.scenario)
        {
            TryResultsPlace(input.directory);
            scenarios.push_back(*input.scenario);
        }
    }
    PrintWarnings(scenarios);
    if (options.replications > 1)
    {
        RunReplications(inputs, options, simulator);
        return;
    }
    CompareSingleRuns(inputs, options.json, simulator);
}

void
CompareClients(const CompareOptions& options, const Simulator& simulator)
{
    std::vector<Scenario> scenarios;
    for (const auto& path : options.inputs)
    {
        if (IsResult(path))
        {
            throw InputError(path, "--clients takes scenarios, which are run; this is a result");
        }
        auto scenario = ReadScenarioFile(path, options.settings);
        CheckClientWays(scenario, path);
        if (std::any_of(scenarios.begin(), scenarios.end(), [&](const auto& other) {
                return other.name == scenario.name;
            }))
        {
            throw InputError(path,
                             "another scenario is called \"" + scenario.name +
                                 "\", too; name one of them (\"name\")");
        }
        scenarios.push_back(std::move(scenario));
    }
    PrintWarnings(scenarios);
    nlohmann::ordered_json all;
    std::string text;
    for (const auto& scenario : scenarios)
    {
        const auto figures =
            SimulateClients(scenario, options.proxyRestart, options.jobs, simulator);
        all[scenario.name] = ClientWaysJson(figures);
        text += (text.empty() ? "" : "\n") + ClientWaysText(scenario.name, figures);
    }
    if (options.json)
    {
        PrintJson(all);
        return;
    }
    std::cout << text;
}

} // namespace etcdlab::study
