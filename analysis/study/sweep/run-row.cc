// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/run-row.h"

#include "analysis/results/files/result-files.h"
#include "analysis/study/metrics/readings.h"
#include "helper/scenario/document.h"

#include <algorithm>
#include <sstream>

namespace etcdlab::study
{

using Json = nlohmann::json;

bool
Replaces(RunStatus now, RunStatus earlier)
{
    // A run that ends by itself does so each time. The others were ended by their machine.
    const auto worth = [](RunStatus status) {
        return status == RunStatus::OK         ? 3
               : status == RunStatus::VIOLATED ? 2
               : status == RunStatus::FAILED   ? 1
                                               : 0;
    };
    return worth(now) >= worth(earlier);
}

RunStatus
EndOf(const RunRow& row)
{
    const auto failed = std::find_if(row.empty.begin(), row.empty.end(), [](const auto& cell) {
        return cell.second.status != RunStatus::OK;
    });
    return row.status == RunStatus::OK && failed != row.empty.end() ? failed->second.status
                                                                    : row.status;
}

bool
IsComplete(const RunRow& row, bool retryFailed)
{
    if (retryFailed && EndOf(row) != RunStatus::OK)
    {
        return false;
    }
    for (std::size_t i = 0; row.status == RunStatus::OK && i < row.metrics.size(); ++i)
    {
        if (row.metrics[i].is_null() && !row.empty.contains(i))
        {
            return false; // the metric is newer than the row
        }
    }
    return true;
}

bool
RecordRow(const SweepPlan& plan, const RunRow& row, SweepSchedule& schedule)
{
    return schedule.Record(row.key, RuleMetric(plan, row), row.status == RunStatus::OK);
}

std::optional<double>
RuleMetric(const SweepPlan& plan, const RunRow& row)
{
    for (std::size_t i = 0; plan.until && row.status == RunStatus::OK && i < plan.metrics.size();
         ++i)
    {
        if (plan.metrics[i].name == plan.until->metric && row.metrics[i].is_number())
        {
            return row.metrics[i].get<double>();
        }
    }
    return {};
}

std::vector<std::string>
QuantilesOf(const std::vector<SweepMetric>& metrics)
{
    std::vector<std::string> names;
    for (const auto& metric : metrics)
    {
        if (const auto name = metric.path.Quantile(); !name.empty())
        {
            names.push_back(name);
        }
    }
    return names;
}

void
TakeMetrics(const std::vector<SweepMetric>& metrics, const RunFigures& figures, RunRow& row)
{
    row.metrics.resize(metrics.size());
    for (std::size_t i = 0; i < metrics.size(); ++i)
    {
        if (!row.metrics[i].is_null() || row.empty.contains(i))
        {
            continue;
        }
        if (figures.summary.contains("mean_over_leaders"))
        {
            row.metrics[i] = Json(figures.summary["mean_over_leaders"])
                                 .value(KeyOfMetric(metrics[i].path.text), Json());
            continue;
        }
        const auto known =
            std::ranges::find(MetricTable(), metrics[i].path.text, &MetricInfo::path);
        if (known != MetricTable().end() && !HasValue(figures.summary, *known))
        {
            row.empty[i] = {RunStatus::OK,
                            "the run had no such event, or it was stopped before it had settled"};
            continue;
        }
        try
        {
            row.metrics[i] = figures.Take(metrics[i].path);
        }
        catch (const std::runtime_error& error)
        {
            row.empty[i] = {RunStatus::OK, error.what()};
        }
    }
}

void
TakeMeansOverLeaders(const std::vector<SweepMetric>& metrics,
                     const std::vector<RunResult>& runs,
                     RunRow& row)
{
    std::vector<RunRow> rows;
    for (const auto& run : runs)
    {
        auto summary = MakeSummary(run, QuantilesOf(metrics));
        summary.facts.leaders.clear();
        const auto files = ResultFiles(run);
        TakeMetrics(metrics, {SummaryJson(summary), files}, rows.emplace_back());
    }
    for (std::size_t i = 0; i < metrics.size(); ++i)
    {
        WeightedReadings numbers;
        Json other; // A text such as "failed" outweighs any number.
        for (std::size_t leader = 0; leader < rows.size(); ++leader)
        {
            const auto& cell = rows[leader].metrics[i];
            if (cell.is_number())
            {
                numbers.emplace_back(Reading{cell.get<double>()},
                                     runs[0].facts.leaders[leader].Weight());
            }
            other = other.is_null() && !cell.is_number() ? cell : other;
        }
        if (other.is_null() && numbers.empty())
        {
            row.empty[i] = rows[0].empty.at(i);
        }
        else
        {
            row.metrics[i] =
                other.is_null() ? Json(SixDecimals(MeanOfReadings(numbers).value)) : other;
        }
    }
}

void
MarkLastingTimes(const std::vector<SweepMetric>& metrics, const Summary& summary, RunRow& row)
{
    if (!summary.facts.settling)
    {
        return;
    }
    const auto readings = ReadingsOf(summary).byPath;
    for (std::size_t i = 0; i < metrics.size(); ++i)
    {
        const auto& path = metrics[i].path.text;
        const auto found = readings.find(path);
        if (found != readings.end() &&
            IsLastingTime(MetricAtPath(path, metrics[i].name), found->second))
        {
            row.metrics[i] = LASTING_TEXT;
        }
    }
}

std::vector<std::string>
WarningCodesIn(const Json& cell)
{
    std::vector<std::string> codes;
    std::istringstream text(cell.is_string() ? cell.get<std::string>() : "");
    for (std::string code; std::getline(text, code, ',');)
    {
        codes.push_back(code);
    }
    return codes;
}

} // namespace etcdlab::study
