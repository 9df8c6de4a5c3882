// SPDX-License-Identifier: GPL-2.0-only
// etcdlab sensitivity: shows which parameters matter.
#include "analysis/app/cli/commands.h"
#include "analysis/app/cli/sweep-options.h"
#include "analysis/output/text.h"
#include "analysis/report/sweep/sweep-headline.h"
#include "analysis/report/sweep/sweep-table.h"
#include "analysis/run/run-scenario.h"
#include "helper/scenario/read-scenario.h"

#include <memory>

namespace etcdlab::app
{

namespace
{

constexpr std::string_view SENSITIVITY_PLAN_FORMAT =
    R"(A plan is a YAML or JSON file with one axis of the type saltelli:

  scenario: baseline
  axes:
    - saltelli:
        links.api-e1.rtt: {from: 10ms, to: 200ms}
        links.e1-e2.rtt: {from: 10ms, to: 200ms}
      samples: 63
  metrics: {mean_ms: /latency_ms/put/all/mean}
)";

/// By point, the mean of a metric over all ok replications; empty if there are none.
std::vector<std::optional<double>>
MeansByPoint(const FinishedSweep& finished, std::size_t metric)
{
    struct Sum
    {
        double sum = 0;
        double count = 0;
    };
    std::vector<Sum> sums(finished.sweep.plan.points.size());
    for (const auto& row : finished.rows)
    {
        if (row.status == study::RunStatus::OK && row.metrics[metric].is_number())
        {
            sums[row.key.point].sum += row.metrics[metric].get<double>();
            ++sums[row.key.point].count;
        }
    }
    std::vector<std::optional<double>> means;
    for (const auto& sum : sums)
    {
        means.push_back(sum.count > 0 ? std::optional(sum.sum / sum.count) : std::nullopt);
    }
    return means;
}

void
Sensitivity(const SweepCommandOptions& options)
{
    auto sweep = study::ReadSweep(options.plan);
    PrintWarnings({sweep.ScenarioOf({0, 0})});
    if (sweep.plan.saltelliSamples == 0)
    {
        throw InputError(
            options.plan +
            ": /axes: expected one axis {\"saltelli\": {...}, \"samples\": ...}, because Sobol "
            "indices need that design");
    }
    if (options.dryRun)
    {
        PrintDryRun(options, sweep);
        return;
    }
    const auto dimensions = sweep.plan.points.size() / sweep.plan.saltelliSamples - 2;
    const auto finished = ExecuteSweep(options, std::move(sweep));
    std::vector<std::string> names;
    for (std::size_t i = 0; i < dimensions; ++i)
    {
        names.push_back(finished.sweep.plan.parameters[i].name);
    }
    output::Document document{
        .foot = output::Join(report::SweepWarnings(study::ReadReportedSweep(finished.file)), "\n")};
    for (std::size_t i = 0; i < finished.sweep.plan.metrics.size(); ++i)
    {
        if (finished.sweep.plan.metrics[i].counts) // the plan did not ask for this column
        {
            continue;
        }
        document.Add(
            {report::SobolTable(study::EstimateSobolIndices(MeansByPoint(finished, i), dimensions),
                                names,
                                finished.sweep.plan.metrics[i].name)});
    }
    document.foot += fmt::format("{}{} runs.\nResults: {} (table `runs`)",
                                 document.foot.empty() ? "" : "\n",
                                 finished.counts.ended,
                                 finished.file);
    Print(document);
    ComplainOfFailures(finished);
}

} // namespace

void
AddSensitivityCommand(CLI::App& app)
{
    auto options = std::make_shared<SweepCommandOptions>();
    auto* command =
        AddCommand(app,
                   {"sensitivity",
                    "Rank parameters by their effect, alone and in interaction (Sobol indices)",
                    {{"", "etcdlab sensitivity what-matters"}},
                    "A parameter's first-order index is the share of a metric's variance that it "
                    "explains alone. Its total index includes its interactions. With k parameters "
                    "and N samples, the plan has N (k + 2) points.",
                    SENSITIVITY_PLAN_FORMAT});
    command->add_option("plan", options->plan, "A plan file, or the name of a built-in plan")
        ->type_name("PLAN")
        ->required();
    AddSweepOptions(*command, *options);
    command->callback([options] { Sensitivity(*options); });
}

} // namespace etcdlab::app
