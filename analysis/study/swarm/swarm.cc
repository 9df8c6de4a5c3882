// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/swarm/swarm.h"

#include "analysis/output/text.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/swarm/random-world.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/output-file.h"
#include "model/base/regular-expression.h"

namespace etcdlab::check
{
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Finding, rule, what)
}

namespace etcdlab::study
{

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(
    SwarmResult, seed, violations, undecided, broken, faults, simulatedSeconds, coverage)

namespace
{

SwarmResult
ResultOf(std::uint64_t seed, const TaskOutcome& task)
{
    if (task.IsOk())
    {
        return nlohmann::json(task.value).get<SwarmResult>();
    }
    SwarmResult result;
    result.seed = seed;
    result.broken = "the simulation process " + task.reason +
                    (task.lastError.empty() ? "" : ": " + task.lastError);
    return result;
}

/// The file for a scenario that fails, so that it can be run, read and shortened. It counts as
/// generated only while it has the text that would be written.
OutputFile
FileOfSeed(const SwarmOptions& options, std::uint64_t seed)
{
    const auto text = [&options, seed] {
        auto scenario = RandomScenario(seed, options.settings);
        // State what a World does by itself. Otherwise `run` chooses leaders and a transport.
        scenario.leaderIsElected = scenario.leader.empty();
        if (scenario.transport == Scenario::AUTO_TRANSPORT)
        {
            scenario.transport = "tcp";
        }
        return EffectiveScenario(scenario);
    };
    return {std::filesystem::path(options.directory) / fmt::format("swarm-{}.json", seed),
            [text](const auto& file) { return HasContent(file, text()); },
            text};
}

/// The range may be too long to look for each seed's file, so this goes through the directory.
void
CheckFilesOfSeeds(const SwarmOptions& options, std::uint64_t first, std::uint64_t last)
{
    CheckOutputs({FileOfSeed(options, first)});
    const RegularExpression nameOfSeed(R"(swarm-(\d{1,19})\.json)");
    std::error_code missing;
    for (const auto& entry : std::filesystem::directory_iterator(options.directory, missing))
    {
        const auto name = nameOfSeed.Match(entry.path().filename().string());
        if (const auto seed = name ? std::stoull(name->at(1)) : first; seed > first && seed <= last)
        {
            CheckOutputs({FileOfSeed(options, seed)});
        }
    }
}

} // namespace

void
SwarmTotals::Add(const SwarmResult& result)
{
    ++worlds;
    passed += result.Passed() ? 1 : 0;
    violated += result.violations.empty() ? 0 : 1;
    broken += result.broken.empty() ? 0 : 1;
    undecided += result.undecided.empty() ? 0 : 1;
    simulatedSeconds += result.simulatedSeconds;
    for (const auto& [name, count] : result.coverage)
    {
        coverage[name] += count;
        worldsWith[name] += count > 0 ? 1 : 0;
    }
}

void
SwarmTotals::ThrowFailures() const
{
    if (violated > 0)
    {
        throw Violation(
            fmt::format("{} of {} simulations violated an invariant", violated, worlds));
    }
    if (passed < worlds)
    {
        throw RunError(fmt::format(
            "some simulations could not be checked: {} undecided, {} broken", undecided, broken));
    }
}

SwarmTotals
Swarm(const SwarmOptions& options,
      const Simulator& simulator,
      const std::function<void(const SwarmResult&)>& take)
{
    const auto [firstSeed, lastSeed] = ParseSeeds(options.seeds);
    const auto seed = [first = firstSeed](std::size_t task) { return first + task; };
    if (!options.directory.empty())
    {
        CheckFilesOfSeeds(options, firstSeed, lastSeed);
    }
    SwarmTotals totals;
    RunBatch(
        lastSeed - firstSeed + 1,
        {.jobs = options.jobs, .seconds = options.limit},
        [&](std::size_t task) {
            return nlohmann::ordered_json(nlohmann::json(
                simulator.checkRandomScenario(RandomScenario(seed(task), options.settings))));
        },
        [&](std::size_t task, const TaskOutcome& done) {
            if (!done.IsOk())
            {
                RandomScenario(seed(task),
                               options.settings); // throws if the settings were the cause
            }
            const auto result = ResultOf(seed(task), done);
            totals.Add(result);
            take(result);
            if (!result.Passed() && !options.directory.empty())
            {
                WriteOutputs({FileOfSeed(options, result.seed)});
            }
            return result.Passed() || !options.first;
        });
    return totals;
}

} // namespace etcdlab::study
