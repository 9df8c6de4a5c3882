// SPDX-License-Identifier: GPL-2.0-only
// etcdlab reproduce: repeats the thesis' comparison, beside simulated and measured latencies.
#include "analysis/app/cli/commands.h"
#include "analysis/closed-form/thesis-table.h"
#include "analysis/results/files/save-run.h"
#include "analysis/results/summary.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"

#include <iostream>
#include <memory>

namespace etcdlab::app
{

namespace
{

struct ReproduceOptions
{
    std::string directory = "results";
};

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

} // namespace

void
AddReproduceCommand(CLI::App& app)
{
    auto options = std::make_shared<ReproduceOptions>();
    auto* command = AddCommand(
        app,
        {"reproduce",
         "Compare round robin with a leader proxy: a thesis' arithmetic, simulated and measured",
         {{"", "etcdlab reproduce"}},
         "It simulates the scenarios baseline and optimised, both with etcd's protocol and with "
         "the thesis' simpler model of a forwarded write. The table also shows what real etcd "
         "3.4.23 took on the same links."});
    AddOutputOption(
        *command, "-o,--out", options->directory, "Directory for the results [results]", "DIR");
    AddForceOption(*command);
    command->callback([options] { Reproduce(options->directory); });
}

} // namespace etcdlab::app
