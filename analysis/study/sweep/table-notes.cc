// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/table-notes.h"

#include "analysis/results/statistics.h"
#include "analysis/results/text.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdlab
{

namespace
{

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
                SpanText(std::to_string(*least), std::to_string(*most)) + " requests in each run";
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

} // namespace

std::string
SpanText(const std::string& least, const std::string& most)
{
    return least == most ? least : least + " to " + most;
}

std::string
TableNotes(const SweepPlan& plan, const std::vector<RunRow>& rows, const OkRows& done)
{
    return Quantiles(plan, rows) + Unreached(plan, done) + Lacking(plan, rows) +
           Failures(plan, rows);
}

} // namespace etcdlab
