// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep.h"

#include "analysis/input/plan-reader.h"
#include "analysis/output/checksum.h"
#include "analysis/output/text.h"
#include "analysis/results/downtime.h"
#include "analysis/results/files/result-files.h"
#include "analysis/results/outages/outages.h"
#include "analysis/results/summary.h"
#include "analysis/study/batch/progress.h"
#include "analysis/study/leaders/every-leader.h"
#include "analysis/study/sweep/input-files.h"
#include "analysis/study/sweep/possible-figures.h"
#include "analysis/study/sweep/sweep-comparison.h"
#include "helper/scenario/checks.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/shipped.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <algorithm>

namespace etcdlab::study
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

/// Each run reads its files again, so an edit would otherwise reach only the later runs.
void
CheckInputFiles(const Sweep& sweep, std::size_t point)
{
    const auto& plan = sweep.plan;
    if (plan.files.empty())
    {
        return;
    }
    const auto now = HashInputFiles(plan, sweep.scenario, {&plan.points.at(point), 1});
    if (const auto changed = ChangedFile(plan.files, now); !changed.empty())
    {
        throw RunError(changed + " has changed since the sweep began");
    }
}

FurtherMetrics
FurtherMetricsOf(const SweepPlan& plan)
{
    FurtherMetrics further{.quantiles = QuantilesOf(plan.metrics)};
    if (plan.keepsFigures) // These are those that people add most often.
    {
        further.quantiles.insert(further.quantiles.end(), {"p95", "p99.9"});
    }
    for (const auto& metric : plan.metrics)
    {
        further.metrics.push_back(MetricAtPath(metric.path.text, metric.name));
    }
    return further;
}

RunRow
SimulateRun(const Sweep& sweep, RunKey run, const Simulator& simulator)
{
    auto row = sweep.OutlineOf(run);
    try
    {
        const auto scenario = sweep.ScenarioOf(run);
        row.scenario = output::HashOf(EffectiveScenario(scenario));
        const auto further = FurtherMetricsOf(sweep.plan);
        const auto runs = RunEveryLeader(
            scenario, NeedsSamples(sweep.plan) ? simulator.runWithSamples : simulator.run, further);
        const auto& result = runs.front();
        CheckInputFiles(sweep, run.point);
        const auto summary = MakeSummary(result, further.quantiles);
        if (summary.ok == 0 &&
            !scenario.HasScheduledEvents()) // Otherwise it is the worst case of a fault.
        {
            throw RunError("no request succeeded");
        }
        std::vector<std::string> codes;
        std::ranges::transform(summary.facts.warnings, std::back_inserter(codes), &Warning::code);
        codes.erase(std::unique(codes.begin(), codes.end()), codes.end());
        if (AveragedOverLeaders(summary).failed + summary.failed > 0)
        {
            codes.emplace_back("failed-requests");
        }

        row.warnings = output::Join(codes, ",");
        const auto files = ResultFiles(result);
        const RunFigures figures{SummaryJson(summary), files};
        if (sweep.plan.keepsFigures)
        {
            row.kept["summary.json"] = EncodeJson(figures.summary);
        }
        if (runs.size() > 1)
        {
            TakeMeansOverLeaders(sweep.plan.metrics, runs, row);
        }
        else
        {
            TakeMetrics(sweep.plan.metrics, figures, row);
        }
        MarkLastingTimes(sweep.plan.metrics, summary, row);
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

/// @param text the plan's, for the place of a metric that no run can have
void
CheckMetrics(const Sweep& sweep, const std::string& text, const std::string& label)
{
    PossibleMetrics possible(sweep);
    for (const auto& metric : sweep.plan.metrics)
    {
        const auto objection = metric.counts ? "" : possible.Objection(metric.path);
        if (!objection.empty())
        {
            ParseDocument(text, label)
                .Fail(Below("/metrics", metric.name),
                      fmt::format("no run has {}: {}", metric.path.text, objection));
        }
    }
}

std::string
PipedCommand(const std::string& scenario)
{
    return "printf %s " + ShellWord(scenario) + " | etcdlab run /dev/stdin";
}

/// A shipped scenario is named, and a short one of one's own is in the command. Else nothing.
std::string
PortableCommand(const std::filesystem::path& file, nlohmann::json scenario)
{
    if (std::error_code no;
        std::filesystem::equivalent(file, ShippedDirectory() / file.filename(), no))
    {
        return "etcdlab run " + file.stem().string();
    }
    scenario.erase("$schema");
    scenario.erase("description");
    scenario.emplace("name", file.stem().string());
    constexpr std::size_t LONGEST = 2000; // every row has it
    const auto text = EncodeJson(scenario);
    return text.size() > LONGEST ? "" : PipedCommand(text);
}

/// The points without results, to check what is compared before anything runs.
ReportedSweep
OutlineOfPoints(const SweepPlan& plan)
{
    ReportedSweep outline;
    for (const auto& [name, column, derived, generated] : plan.parameters)
    {
        if (derived)
        {
            outline.derived.insert(outline.names.size());
        }
        outline.parameters.push_back(column);
        outline.names.push_back(name.substr(name.starts_with('$') ? 1 : 0));
    }
    for (const auto& point : plan.points)
    {
        auto& cells = outline.points.emplace_back().values;
        for (const auto& value : point.values)
        {
            cells.push_back(value ? CellOf(*value) : nlohmann::json());
        }
    }
    return outline;
}

[[noreturn]] void
RefusePoint(const SweepPlan& plan, std::size_t point, const InputError& error)
{
    throw InputError(
        fmt::format("point {} ({}): {}", point, plan.DescribePoint(point), error.what()));
}

void
CheckPoint(const Sweep& sweep, std::size_t point)
{
    const auto scenario = sweep.ScenarioOf({point, 0});
    try
    {
        CheckRunSize(scenario);
    }
    catch (const InputError& error)
    {
        RefusePoint(sweep.plan, point, error);
    }
}

} // namespace

SweepSimulation
SimulationOfRuns(const Simulator& simulator)
{
    return
        [simulator](const Sweep& sweep, RunKey run) { return SimulateRun(sweep, run, simulator); };
}

Scenario
Sweep::ScenarioOf(RunKey run) const
{
    try
    {
        if (!lastRead || lastRead->first != run.point)
        {
            const auto& point = plan.points.at(run.point);
            lastRead = {run.point,
                        ReadScenarioText(plan.ScenarioText(scenario, point),
                                         plan.scenario.string(),
                                         point.settings)};
        }
        auto read = lastRead->second;
        read.seed = plan.SeedOf(run.point, run.replication);
        return read;
    }
    catch (const InputError& error)
    {
        RefusePoint(plan, run.point, error);
    }
}

void
Sweep::CheckPoints(Shard shard) const
{
    BatchProgress progress("checking", 0, "points");
    for (std::size_t point = 0; point < plan.points.size(); ++point)
    {
        if (shard.Has(point))
        {
            CheckPoint(*this, point);
            progress.Show(point + 1, plan.points.size(), 0);
        }
    }
}

std::string
Sweep::CommandOf(RunKey run) const
{
    auto line = command.empty() ? "etcdlab run " + ShellWord(plan.scenario.string()) : command;
    const auto& point = plan.points.at(run.point);
    if (point.topology)
    {
        line = PipedCommand(plan.ScenarioText(scenario, point));
    }
    else if (!point.scenario.empty())
    {
        line = "etcdlab run " + ShellWord(plan.inputs["scenarios"][point.scenario]["file"]);
    }
    for (const auto& setting : point.settings)
    {
        line += " --set " + ShellWord(setting);
    }
    return fmt::format("{} --set seed={}", line, plan.SeedOf(run.point, run.replication));
}

RunRow
Sweep::OutlineOf(RunKey run) const
{
    RunRow row;
    row.key = run;
    row.seed = plan.SeedOf(run.point, run.replication);
    row.command = CommandOf(run);
    row.metrics.resize(plan.metrics.size());
    return row;
}

Sweep
ReadSweep(const std::filesystem::path& path)
{
    const auto file = FileCalled(path.string(), "plan");
    return ReadSweepText(ReadInputFile(file), file.string());
}

Sweep
ReadSweepText(const std::string& text, const std::string& label)
{
    Sweep sweep;
    sweep.plan = ReadSweepPlan(text, label);
    auto& plan = sweep.plan;
    auto scenario = nlohmann::json::object();
    if (plan.hasScenario)
    {
        if (!plan.points.front().topology)
        {
            ReadScenarioFile(plan.scenario, {}); // reports errors with their lines
        }
        // Later changes of the file only affect later sweeps.
        scenario = FlattenedScenario(plan.scenario, plan.scenario);
    }
    sweep.scenario = EncodeJson(scenario);
    AddInputFiles(plan, sweep.scenario);
    sweep.command = PortableCommand(plan.scenario, scenario);
    if (!plan.compare.empty())
    {
        FindCompared(OutlineOfPoints(plan), plan.compare);
    }
    CheckMetrics(sweep, text, label);
    return sweep;
}

} // namespace etcdlab::study
