// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-table.h"

#include "analysis/output/text.h"
#include "analysis/results/mean-interval.h"
#include "analysis/results/statistics.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

namespace etcdlab::study
{

namespace
{

using Json = nlohmann::json;

/// The rows of runs that are ok, by point.
using OkRows = std::map<std::size_t, std::vector<const RunRow*>>;

/// Of how many requests each run's quantiles are, and which of them are too few.
std::string
Quantiles(const SweepPlan& plan, const std::vector<RunRow>& rows)
{
    std::string text;
    for (std::size_t i = 1; i < plan.metrics.size(); ++i)
    {
        if (!plan.metrics[i].counts)
        {
            continue;
        }
        std::vector<std::uint64_t> counts;
        for (const auto& row : rows)
        {
            if (row.status == RunStatus::OK && row.metrics[i].is_number())
            {
                counts.push_back(row.metrics[i].get<std::uint64_t>());
            }
        }
        if (counts.empty())
        {
            continue;
        }
        const auto [least, most] = std::minmax_element(counts.begin(), counts.end());
        const auto& quantile = plan.metrics[i - 1];
        const double share = QuantileShare(quantile.path.Quantile()).value();
        text += quantile.name + " is of " +
                output::SpanText(std::to_string(*least), std::to_string(*most)) + " requests in each run";
        const double needed = std::ceil(1 / std::max(1 - share, 1e-9) - 1e-6);
        if (share < 1 && static_cast<double>(*least) < needed)
        {
            text += ". Too few: of less than " + TrimmedNumber(needed, 0) +
                    ", it is close to the slowest request";
        }
        text += "\n";
    }
    return text.empty() ? "" : "\n" + text;
}

/// Points whose interval is still longer than the stopping rule asks.
std::string
Unreached(const SweepPlan& plan, const OkRows& done)
{
    std::size_t count = 0;
    for (const auto& [point, rows] : done)
    {
        std::vector<double> values;
        for (const auto* row : rows)
        {
            if (const auto value = RuleMetric(plan, *row))
            {
                values.push_back(*value);
            }
        }
        count += plan.until && !values.empty() && !plan.until->IsMet(values) ? 1 : 0;
    }
    return count == 0
               ? ""
               : "\nThe rule \"until\" is not met at " + std::to_string(count) + " of " +
                     std::to_string(done.size()) + " points: they need more \"replications\".\n";
}

/// Metrics that no run has, and why.
std::string
Lacking(const SweepPlan& plan, const std::vector<RunRow>& rows)
{
    std::string text;
    for (std::size_t i = 0; i < plan.metrics.size(); ++i)
    {
        const auto ok = [](const RunRow& row) { return row.status == RunStatus::OK; };
        const auto first = std::find_if(rows.begin(), rows.end(), ok);
        const bool none = std::all_of(first, rows.end(), [&](const RunRow& row) {
            return !ok(row) || row.metrics[i].is_null();
        });
        if (!plan.metrics[i].counts && first != rows.end() && none && first->empty.contains(i))
        {
            text +=
                "\nNo run has " + plan.metrics[i].name + ": " + first->empty.at(i).message + "\n";
        }
    }
    return text;
}

/// The errors, grouped by status and message.
std::string
Failures(const SweepPlan& plan, const std::vector<RunRow>& rows)
{
    std::map<std::pair<std::string, std::string>, std::vector<const RunRow*>> kinds;
    for (const auto& row : rows)
    {
        if (row.status != RunStatus::OK)
        {
            kinds[{NameOf(row.status), row.message}].push_back(&row);
        }
        for (const auto& [metric, cell] : row.empty)
        {
            if (cell.status != RunStatus::OK && !plan.metrics[metric].counts)
            {
                kinds[{NameOf(cell.status),
                       "repeated for " + plan.metrics[metric].name + ": " + cell.message}]
                    .push_back(&row);
            }
        }
    }
    std::string text;
    std::size_t shown = 0;
    for (const auto& [kind, all] : kinds)
    {
        if (++shown > 10)
        {
            text += "\n... and " + std::to_string(kinds.size() - 10) +
                    " kinds of failure more: see column message\n";
            break;
        }
        const auto& first = *all.front();
        text += "\n" + std::to_string(all.size()) + " " + kind.first + ": " + kind.second +
                "\n  first at point " + std::to_string(first.key.point) + " (" +
                plan.DescribePoint(first.key.point) + "); to repeat it:\n  " + first.command + "\n";
    }
    return text;
}

/// What to know of the figures: quantiles of few requests, intervals that are still too long, metrics
/// that no run has. Then what went wrong, how often, and how to repeat the first of each kind.
std::string
TableNotes(const SweepPlan& plan, const std::vector<RunRow>& rows, const OkRows& done)
{
    return Quantiles(plan, rows) + Unreached(plan, done) + Lacking(plan, rows) +
           Failures(plan, rows);
}

constexpr std::size_t MOST_ROWS = 60;

std::string
CellText(const std::optional<PlanValue>& value)
{
    return value ? value->text : "-";
}

/// "343.37 +- 0.21", "343.37 (1 of 3)" if not all runs have it. For texts, the text that they share.
std::string
MetricText(std::vector<Json> values)
{
    const auto runs = values.size();
    std::erase_if(values, [](const Json& value) { return value.is_null(); });
    if (values.empty())
    {
        return "-";
    }
    const auto share = values.size() == runs ? ""
                                             : " (" + std::to_string(values.size()) + " of " +
                                                   std::to_string(runs) + ")";
    if (values.front().is_string())
    {
        const bool same = std::all_of(
            values.begin(), values.end(), [&](const Json& value) { return value == values[0]; });
        return (same ? values.front().get<std::string>() : "differs") + share;
    }
    std::vector<double> numbers;
    for (const auto& value : values)
    {
        numbers.push_back(value.is_boolean() ? (value.get<bool>() ? 1 : 0) : value.get<double>());
    }
    const auto interval = IntervalOfMean(numbers, 0.95);
    const auto mean = TrimmedNumber(interval.mean, 3);
    return (std::isfinite(interval.halfWidth) ? mean + " +- " + TrimmedNumber(interval.halfWidth, 3)
                                              : mean) +
           share;
}

std::string
Table(const SweepPlan& plan, const OkRows& done)
{
    std::vector<std::vector<std::string>> table = {{"point"}};
    for (const auto& parameter : plan.parameters)
    {
        table.front().push_back(parameter.name);
    }
    table.front().emplace_back("ok");
    for (const auto& metric : plan.metrics)
    {
        if (!metric.counts)
        {
            table.front().push_back(metric.name);
        }
    }
    for (const auto& [point, rows] : done)
    {
        if (table.size() > MOST_ROWS)
        {
            break;
        }
        auto& line = table.emplace_back();
        line.push_back(std::to_string(point));
        for (const auto& value : plan.points[point].values)
        {
            line.push_back(CellText(value));
        }
        line.push_back(std::to_string(rows.size()));
        for (std::size_t i = 0; i < plan.metrics.size(); ++i)
        {
            if (plan.metrics[i].counts)
            {
                continue;
            }
            std::vector<Json> values;
            for (const auto* row : rows)
            {
                values.push_back(row->metrics[i]);
            }
            line.push_back(MetricText(values));
        }
    }
    std::string text = AlignedColumns(table, plan.parameters.size() + 1);
    if (done.size() > MOST_ROWS)
    {
        text += "... and " + std::to_string(done.size() - MOST_ROWS) + " points more\n";
    }
    return text;
}

} // namespace

std::string
DescribeSweep(const SweepPlan& plan, const std::vector<RunRow>& rows)
{
    OkRows done;
    for (const auto& row : rows)
    {
        auto& all = done[row.key.point]; // so that a point where every run failed has a line, too
        if (row.status == RunStatus::OK)
        {
            all.push_back(&row);
        }
    }
    return Table(plan, done) + TableNotes(plan, rows, done);
}

std::string
Describe(const SweepEstimate& e)
{
    const auto time = [&](double secondsEach) {
        const auto of = [&](std::uint64_t runs) {
            return output::LongTimeText(std::ceil(static_cast<double>(runs) / static_cast<double>(e.jobs)) *
                         secondsEach, 1);
        };
        return "about " + output::SpanText(of(e.fewest), of(e.most));
    };
    const auto other = e.otherTransport.empty()
                           ? ""
                           : "         " + time(e.otherSecondsEach) +
                                 R"( with the setting "transport": ")" + e.otherTransport + "\"\n";
    const auto size = [&](std::uint64_t runs) {
        return TrimmedNumber(static_cast<double>(runs * e.bytesEach) / 1e6, 2) + " MB";
    };
    return "points:  " + std::to_string(e.points) +
           "\nruns:    " + output::SpanText(std::to_string(e.fewest), std::to_string(e.most)) +
           "\ntime:    " + time(e.secondsEach) + " with " + std::to_string(e.jobs) +
           " at a time; one took " + TrimmedNumber(e.secondsEach, 3) + " s\n" + other +
           "results: about " + output::SpanText(size(e.fewest), size(e.most)) + "\n";
}

} // namespace etcdlab::study
