// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/reproduce.h"

#include "analysis/closed-form/thesis-table.h"
#include "analysis/results/print-first.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"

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
        std::cerr << "etcdlab: warning: " << scenario.name << ": failed: " << FailuresText(summary)
                  << "\n";
    }
    return puts->second.at(ALL_MEMBERS).mean;
}

} // namespace

void
Reproduce(const std::filesystem::path& results)
{
    const auto shipped = ShippedDirectory();
    const auto read = [&shipped](const char* name) { return ReadScenarioFile(shipped / name, {}); };
    const auto baseline = read("baseline.json");
    const auto optimised = read("optimised.json");
    const auto baselineThesis = read("baseline-thesis.json");
    const auto optimisedThesis = read("optimised-thesis.json");
    // No warnings about timeouts: this reproduces the thesis, and its links are too slow for etcd's
    // default election timeout.
    PrintWarnings({baseline, optimised, baselineThesis, optimisedThesis}, false);

    for (const auto* scenario : {&baseline, &optimised, &baselineThesis, &optimisedThesis})
    {
        TryResultsPlace(ResultDirectory(*scenario, results));
    }
    UnsavedRuns runs;
    const auto arithmetic = ThesisArithmetic(baselineThesis, optimisedThesis);
    const auto measured = MeasuredColumn(shipped / "reference/etcd-3.4.23-seed-links.json");
    const QuickstartColumn thesis{"simulated, thesis' accounting",
                                  MeanPut(baselineThesis, runs),
                                  MeanPut(optimisedThesis, runs)};
    const QuickstartColumn etcd{
        "simulated, etcd's protocol", MeanPut(baseline, runs), MeanPut(optimised, runs)};
    PrintThenWrite([&] { std::cout << QuickstartTable(arithmetic, thesis, etcd, measured); },
                   [&] { SaveRuns(results, runs); });
}

} // namespace etcdlab
