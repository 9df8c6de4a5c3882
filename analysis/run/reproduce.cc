// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/reproduce.h"

#include "analysis/closed-form/thesis-table.h"
#include "analysis/results/print-first.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"

#include <iostream>

namespace etcdlab
{

namespace
{

double
MeanPut(const Scenario& scenario, UnsavedRuns& runs)
{
    runs.emplace_back(scenario, RunScenario(scenario, {.samples = true}));
    const auto summary = MakeSummary(runs.back().second);
    const auto puts = summary.latency.find("put");
    if (puts == summary.latency.end())
    {
        throw RunError(scenario.name + ": no put succeeded; failed: " + FailuresText(summary));
    }
    if (summary.failed > 0)
    {
        std::cerr << "etcdlab: warning: " << scenario.name
                  << ": failed requests: " << FailuresText(summary) << "\n";
    }
    return puts->second.at(ALL_MEMBERS).mean;
}

} // namespace

void
Reproduce(const std::filesystem::path& results)
{
    const auto scenarios = QuickstartScenarios();
    // No warnings about timeouts: this reproduces the thesis, and its links are too slow for etcd's
    // default election timeout.
    PrintWarnings(scenarios, false);
    for (const auto& scenario : scenarios)
    {
        CheckSavingRun(ResultDirectory(scenario, results), scenario);
    }
    UnsavedRuns runs;
    const auto table =
        QuickstartTable(scenarios, [&](const Scenario& each) { return MeanPut(each, runs); });
    PrintThenWrite([&] { std::cout << table; }, [&] { SaveRuns(results, runs); });
}

} // namespace etcdlab
