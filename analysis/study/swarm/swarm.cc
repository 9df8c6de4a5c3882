// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/swarm/swarm.h"

#include "analysis/output/text.h"
#include "analysis/study/batch/batch.h"
#include "analysis/study/swarm/random-world.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/file.h"

#include <chrono>
#include <cstdio>
#include <iostream>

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
    result.broken = "the process that simulated it " + task.reason +
                    (task.lastError.empty() ? "" : ": " + task.lastError);
    return result;
}

/// On standard error, because it differs between identical runs.
void
PrintThroughput(const SwarmTotals& totals, std::chrono::steady_clock::time_point start)
{
    const auto elapsed = std::chrono::steady_clock::now() - start;
    const auto seconds = std::max(1e-9, std::chrono::duration<double>(elapsed).count());
    std::fprintf(stderr,
                 "%.2f worlds/s, %.0f simulated seconds per second, %.1f s\n",
                 static_cast<double>(totals.worlds) / seconds,
                 totals.simulatedSeconds / seconds,
                 seconds);
}

/// Save a world as a scenario, so that it can be run, read and shortened.
void
Save(const std::filesystem::path& directory, std::uint64_t seed)
{
    const auto scenario = RandomScenario(seed);
    std::filesystem::create_directories(directory);
    WriteFileAtomically(directory / (scenario.name + ".json"), EffectiveScenario(scenario));
}

} // namespace

void
Swarm(const SwarmOptions& options, const Simulator& simulator)
{
    const auto [firstSeed, lastSeed] = ParseSeeds(options.seeds);
    const auto seed = [first = firstSeed](std::size_t task) { return first + task; };
    const auto start = std::chrono::steady_clock::now();
    if (!options.directory.empty())
    {
        TryPlace(std::filesystem::path(options.directory) /
                     (fmt::format("swarm-{}.json", firstSeed)),
                 MissingDirectories::MADE);
    }
    SwarmTotals totals;
    RunBatch(
        lastSeed - firstSeed + 1,
        {.jobs = options.jobs, .seconds = options.limit},
        [&](std::size_t task) {
            return nlohmann::ordered_json(
                nlohmann::json(simulator.checkRandomScenario(seed(task))));
        },
        [&](std::size_t task, const TaskOutcome& done) {
            const auto result = ResultOf(seed(task), done);
            totals.Add(result);
            std::cout << Describe(result) << std::flush;
            if (!result.Passed() && !options.directory.empty())
            {
                Save(options.directory, result.seed);
            }
            return result.Passed() || !options.first;
        });
    std::cout << Describe(totals) << std::flush;
    PrintThroughput(totals, start);
    if (totals.violated > 0)
    {
        throw Violation(
            fmt::format("{} of {} worlds broke a promise", totals.violated, totals.worlds));
    }
    if (totals.passed < totals.worlds)
    {
        throw RunError(fmt::format("not every world could be judged: {} undecided, {} broken",
                                   totals.undecided,
                                   totals.broken));
    }
}

} // namespace etcdlab::study
