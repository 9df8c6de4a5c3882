// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/simulate-run.h"

#include "analysis/output/checksum.h"
#include "analysis/results/summary.h"
#include "helper/scenario/read-scenario.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Whether the plan asks for the members over time, which are not sampled otherwise.
bool
NeedsSamples(const SweepPlan& plan)
{
    const std::string members = "members.csv";
    return Contains(plan.keep, members) ||
           std::any_of(plan.metrics.begin(), plan.metrics.end(), [&members](const auto& metric) {
               return metric.path.file == members;
           });
}

RunRow
SimulateRun(const Sweep& sweep, RunKey run, const Simulator& simulator)
{
    auto row = sweep.OutlineOf(run);
    try
    {
        const auto scenario = sweep.ScenarioOf(run);
        row.scenario = HashOf(EffectiveScenario(scenario));
        const auto result =
            (NeedsSamples(sweep.plan) ? simulator.runWithSamples : simulator.run)(scenario);
        auto quantiles = QuantilesOf(sweep.plan.metrics);
        if (sweep.plan.keepsFigures)
        {
            quantiles.insert(quantiles.end(), {"p95", "p99.9"}); // those that people add most often
        }
        const auto summary = MakeSummary(result, quantiles);
        if (summary.ok == 0)
        {
            throw RunError("no request succeeded");
        }
        const auto files = ResultFiles(result);
        const RunFigures figures{SummaryJson(summary), files};
        TakeMetrics(sweep.plan.metrics, figures, row);
        if (sweep.plan.keepsFigures)
        {
            row.kept["summary.json"] = figures.summary.dump();
        }
        for (const auto& name : sweep.plan.keep)
        {
            if (const auto file = files.find(name); file != files.end())
            {
                row.kept[name] = file->second();
            }
        }
        row.status = RunStatus::OK;
    }
    catch (const Violation& violation)
    {
        row.status = RunStatus::VIOLATED;
        row.message = violation.what();
    }
    catch (const std::bad_alloc&)
    {
        throw; // with a memory limit, the process has already ended; without one, this is a crash
    }
    catch (const std::exception& error)
    {
        row.status = RunStatus::FAILED;
        row.message = error.what();
    }
    return row;
}

} // namespace

SweepSimulation
SimulationOfRuns(const Simulator& simulator)
{
    return
        [simulator](const Sweep& sweep, RunKey run) { return SimulateRun(sweep, run, simulator); };
}

} // namespace etcdlab
