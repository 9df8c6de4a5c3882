// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/compare/compare.h"

#include "analysis/output/text.h"
#include "analysis/results/files/result-files.h"
#include "analysis/results/files/save-run.h"
#include "analysis/stored/own-program.h"
#include "analysis/stored/replications.h"
#include "analysis/stored/saved-scenario.h"
#include "analysis/study/leaders/every-leader.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>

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

/// Each variant is named after its values: "lan-members=3".
std::vector<CompareInput>
VariedInputs(const std::string& path, const CompareOptions& options)
{
    const auto read = ReaderOf(path);
    std::vector<CompareInput> inputs;
    for (const auto& variant : VariantsOf(read, options.settings, options.shorthand, options.vary))
    {
        auto scenario = read(variant.settings);
        auto values = output::Join(variant.values, ",", [](const auto& value) {
            return value.first.substr(value.first.find_last_of("./") + 1) + "=" + value.second;
        });
        std::erase(values, '"');
        std::ranges::replace(values, '/', '_'); // it also names a directory
        scenario.name += values.empty() ? "" : "-" + values;
        inputs.push_back({.path = path,
                          .scenario = scenario,
                          .directory = options.isResultDirectory
                                           ? fs::path(options.directory)
                                           : ResultDirectory(scenario, options.directory),
                          .variant = options.inputs.size() == 1 ? variant : Variant()});
    }
    return inputs;
}

std::vector<CompareInput>
ReadInputs(const CompareOptions& options)
{
    std::vector<CompareInput> inputs;
    for (const auto& path : options.inputs)
    {
        if (IsResult(path))
        {
            const auto directory =
                fs::is_directory(path) ? fs::path(path) : fs::absolute(path).parent_path();
            inputs.push_back({path, {}, directory, ReadSummary(path)});
            ProtectResults(directory);
            continue;
        }
        std::ranges::move(VariedInputs(path, options), std::back_inserter(inputs));
    }
    return inputs;
}

/// Check that each run has a directory of its own, in which it may and can save all its seeds.
void
CheckDirectories(const std::vector<CompareInput>& inputs, std::uint64_t replications)
{
    std::map<fs::path, const CompareInput*> taken;
    for (const auto& input : inputs)
    {
        if (!input.scenario)
        {
            continue;
        }
        auto scenario = *input.scenario;
        CheckSavingEveryLeader(input.directory, scenario);
        const auto [other, added] = taken.emplace(fs::weakly_canonical(input.directory), &input);
        if (!added)
        {
            throw InputError(fmt::format(
                "both {} and {} are called \"{}\", so their results would go to the same "
                "directory: give one of them another `name`, or run it with --out",
                other->second->path,
                input.path,
                scenario.name));
        }
        for (std::uint64_t replication = 1; replication < replications; ++replication)
        {
            const auto directory = ReplicationDirectory(input.directory, ++scenario.seed);
            if (fs::exists(directory))
            {
                CheckSavingRun(directory, scenario);
            }
        }
    }
}

/// Check that all inputs are scenarios that can run with so many seeds.
void
CheckReplications(const std::vector<CompareInput>& inputs, std::uint64_t replications)
{
    for (const auto& input : inputs)
    {
        if (!input.scenario)
        {
            throw InputError(input.path,
                             "--replications needs either only scenarios or only results, but "
                             "this is the result of a run");
        }
        if (input.scenario->seed > std::numeric_limits<std::uint64_t>::max() - (replications - 1))
        {
            throw InputError(
                fmt::format("{}: /seed: {} is too large to be followed by {} more seeds",
                            input.path,
                            input.scenario->seed,
                            replications - 1));
        }
    }
}

/// The runs with consecutive seeds that an earlier comparison saved with a result.
std::vector<Summary>
SavedSeeds(const CompareInput& input, std::uint64_t firstSeed, std::uint64_t replications)
{
    auto runs = ReadReplications(input.directory);
    runs.insert(runs.begin(), input.result);
    std::erase_if(runs, [&](const Summary& run) {
        return run.facts.seed < firstSeed || run.facts.seed - firstSeed >= replications;
    });
    if (runs.size() < replications)
    {
        throw InputError(input.path,
                         fmt::format("--replications: expected the results of {} seeds from {} on, "
                                     "found {}: compare the scenarios to simulate more",
                                     replications,
                                     firstSeed,
                                     runs.size()));
    }
    return runs;
}

/// For results, the consecutive seeds that all of them have.
std::uint64_t
DefaultReplications(const std::vector<CompareInput>& inputs)
{
    const auto isRun = [](const CompareInput& input) { return input.scenario.has_value(); };
    if (std::ranges::any_of(inputs, isRun))
    {
        return std::ranges::all_of(inputs, isRun) ? DEFAULT_REPLICATIONS : 1;
    }
    auto fewest = std::numeric_limits<std::uint64_t>::max();
    for (const auto& input : inputs)
    {
        const auto first = inputs.front().result.facts.seed;
        std::uint64_t count = 1;
        for (const auto& further : ReadReplications(input.directory))
        {
            count +=
                input.result.facts.seed == first && further.facts.seed == first + count ? 1 : 0;
        }
        fewest = std::min(fewest, count);
    }
    return fewest;
}

bool
HasOpenVerdict(const std::vector<Contender>& all, const DecidingMetric& by)
{
    for (std::size_t i = 0; i < all.size(); ++i)
    {
        for (std::size_t j = 0; j < i; ++j)
        {
            if (VerdictOf(all[j].runs, all[i].runs, by).IsOpen())
            {
                return true;
            }
        }
    }
    return false;
}

/// The scenario that was run, or that stands beside a result.
std::optional<Scenario>
ScenarioOfInput(const CompareInput& input)
{
    const auto saved = input.directory / "scenario.json";
    return input.scenario || !fs::exists(saved) ? input.scenario
                                                : ReadSavedScenario(saved).scenario;
}

/// Run a scenario and save its result, for a further seed inside the first's.
nlohmann::ordered_json
RunReplication(const CompareInput& input, std::uint64_t replication, const Simulator& simulator)
{
    auto scenario = *input.scenario;
    scenario.seed += replication;
    const bool first = replication == 0;
    const auto runs = RunEveryLeader(scenario, first ? simulator.runWithSamples : simulator.run);
    nlohmann::ordered_json told = {{"summary", SummaryJson(MakeSummary(runs.front()))}};
    try
    {
        if (first)
        {
            SaveEveryLeader(input.directory, scenario, runs);
        }
        else
        {
            SaveRun(ReplicationDirectory(input.directory, scenario.seed), scenario, runs.front());
        }
    }
    catch (const FileError& error)
    {
        told["unsaved"] = error.what(); // its figures still count
    }
    return told;
}

} // namespace

ComparedRuns::ComparedRuns(const CompareOptions& options)
    : m_options(options)
{
    if (options.inputs.size() < 2 && options.replications < 2 && options.vary.empty())
    {
        throw InputError("compare",
                         Mismatch("at least two scenarios or results, or one with --vary, "
                                  "--clients or --replications",
                                  "only " + options.inputs.front()));
    }
    m_inputs = ReadInputs(options);
    m_runs.resize(m_inputs.size());
    if (Scenarios().empty() &&
        (!options.settings.empty() || !options.vary.empty() || options.shorthand != Shorthand()))
    {
        throw InputError(options.settings.empty() ? "compare" : "--set",
                         Mismatch("a scenario to change", "only results"));
    }
    auto& replications = m_options.replications;
    m_mayAddSeeds = replications == 0 && Scenarios().size() == m_inputs.size();
    replications = replications > 0 ? replications : DefaultReplications(m_inputs);
    const auto most = m_mayAddSeeds ? REPLICATIONS_IF_OPEN : replications;
    if (most > 1 && !Scenarios().empty())
    {
        CheckReplications(m_inputs, most);
    }
    CheckDirectories(m_inputs, most);
}

std::vector<Scenario>
ComparedRuns::Scenarios() const
{
    std::vector<Scenario> scenarios;
    for (const auto& input : m_inputs)
    {
        if (input.scenario)
        {
            scenarios.push_back(*input.scenario);
            if (const auto& runs = m_runs[static_cast<std::size_t>(&input - m_inputs.data())];
                !runs.empty())
            {
                scenarios.back().transport = runs.front().facts.transport;
            }
        }
    }
    return scenarios;
}

bool
ComparedRuns::UseOneTransport()
{
    std::set<std::string> chosen;
    std::vector<Scenario*> automatic;
    for (std::size_t i = 0; i < m_inputs.size(); ++i)
    {
        if (auto& scenario = m_inputs[i].scenario;
            scenario && scenario->transport == Scenario::AUTO_TRANSPORT)
        {
            automatic.push_back(&*scenario);
            for (const auto& run : m_runs[i])
            {
                chosen.insert(run.facts.transport);
            }
        }
    }
    if (chosen.size() < 2 || !m_missing.empty())
    {
        return false;
    }
    for (auto* scenario : automatic)
    {
        scenario->transport = "tcp";
    }
    m_runs.assign(m_inputs.size(), {});
    return true;
}

Comparison
ComparedRuns::Run(const Simulator& simulator, const DecidingMetric& by)
{
    auto comparison = Complete(simulator);
    if (m_mayAddSeeds && m_missing.empty() && HasOpenVerdict(ContendersOf(comparison.sides), by))
    {
        m_options.replications = REPLICATIONS_IF_OPEN;
        return Complete(simulator);
    }
    return comparison;
}

Comparison
ComparedRuns::Complete(const Simulator& simulator)
{
    do
    {
        m_options.replications > 1 && !Scenarios().empty() ? RunSeeds(simulator)
                                                           : RunOnce(simulator);
    } while (UseOneTransport());
    Comparison comparison{{}, m_missing};
    for (std::size_t i = 0; i < m_inputs.size() && !m_runs[i].empty(); ++i)
    {
        comparison.sides.push_back(
            {ScenarioOfInput(m_inputs[i]), m_runs[i], m_inputs[i].variant, !m_inputs[i].scenario});
    }
    return comparison;
}

void
ComparedRuns::RunOnce(const Simulator& simulator)
{
    for (std::size_t i = 0; i < m_inputs.size(); ++i)
    {
        const auto& input = m_inputs[i];
        if (input.scenario)
        {
            m_toSave[i] = RunEveryLeader(*input.scenario, simulator.runWithSamples);
        }
        m_runs[i] = input.scenario ? std::vector{MakeSummary(m_toSave[i].front())}
                    : m_options.replications > 1
                        ? SavedSeeds(input, m_inputs[0].result.facts.seed, m_options.replications)
                        : std::vector{input.result};
    }
}

void
ComparedRuns::RunSeeds(const Simulator& simulator)
{
    struct Seed
    {
        std::vector<Summary> runs;         //!< By input, if all have a result.
        std::vector<std::string> failures; //!< Why runs have none.
    };

    const auto finished = m_runs.front().size();
    std::vector<Seed> seeds(m_options.replications - finished);
    const auto count =
        m_inputs.size(); // tasks count the inputs of one seed, then those of the next
    RunBatch(
        count * seeds.size(),
        {.jobs = m_options.jobs, .title = "compare", .interruptible = true},
        [&](std::size_t task) {
            return RunReplication(m_inputs[task % count], finished + task / count, simulator);
        },
        [&](std::size_t task, const TaskOutcome& run) {
            auto& seed = seeds[task / count];
            const auto& name = m_inputs[task % count].scenario->name;
            if (run.IsOk())
            {
                seed.runs.push_back(ParseSummary(EncodeJson(run.value.at("summary")), name));
                m_saveError = run.value.value("unsaved", m_saveError);
            }
            else
            {
                seed.failures.push_back(name + ": " + run.Failure());
                m_violated = m_violated || run.status == RunStatus::VIOLATED;
            }
            return true;
        });
    for (std::size_t i = 0; i < seeds.size(); ++i)
    {
        const auto& [runs, failures] = seeds[i];
        if (runs.size() < count)
        {
            m_missing.push_back({m_inputs[0].scenario->seed + finished + i,
                                 failures.empty() ? "interrupted" : output::Join(failures, "; ")});
            continue;
        }
        for (std::size_t input = 0; input < count; ++input)
        {
            m_runs[input].push_back(runs[input]);
        }
    }
}

void
ComparedRuns::Finish() const
{
    for (const auto& [i, runs] : m_toSave)
    {
        SaveEveryLeader(m_inputs[i].directory, *m_inputs[i].scenario, runs);
    }
    if (!m_missing.empty())
    {
        const auto what =
            fmt::format("{} of {} seeds have a result. The first without one is seed {}: {}",
                        m_runs[0].size(),
                        m_options.replications,
                        m_missing[0].seed,
                        m_missing[0].why);
        m_violated ? throw Violation(what) : throw RunError(what);
    }
    if (!m_saveError.empty())
    {
        throw RunError(m_saveError);
    }
}

std::vector<std::string>
ComparedRuns::InputWarnings() const
{
    std::vector<std::string> warnings;
    std::set<std::string> codes;
    for (const auto& input : m_inputs)
    {
        codes.insert(input.scenario ? ThisProgram().code : OwnCodeIn(input.result.facts.commit));
        if (input.scenario && HasOutdatedReplications(input.directory))
        {
            warnings.push_back(input.directory.string() +
                               " also holds seeds of an earlier comparison with other settings, in "
                               "seed-N; etcdlab ignores them");
        }
    }
    if (codes.size() - codes.count("") > 1)
    {
        warnings.emplace_back("these results come from different versions of a program's own code");
    }
    return warnings;
}

std::vector<Scenario>
ReadClientScenarios(const CompareOptions& options)
{
    std::vector<Scenario> scenarios;
    for (const auto& path : options.inputs)
    {
        if (IsResult(path))
        {
            throw InputError(path,
                             "--clients needs scenarios to run, but this is the result of a run");
        }
        for (const auto& input : VariedInputs(path, options))
        {
            const auto& scenario = *input.scenario;
            CheckClientWays(scenario, path);
            if (std::ranges::count(scenarios, scenario.name, &Scenario::name) > 0)
            {
                throw InputError(path,
                                 "another scenario is also called \"" + scenario.name +
                                     "\": give one of them another `name`");
            }
            scenarios.push_back(scenario);
        }
    }
    return scenarios;
}

} // namespace etcdlab::study
