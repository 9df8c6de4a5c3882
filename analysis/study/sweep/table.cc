// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/table.h"

#include "analysis/results/mean-interval.h"
#include "analysis/results/text.h"
#include "analysis/study/sweep/table-notes.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

using Json = nlohmann::json;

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

std::string
About(double seconds)
{
    return seconds < 100    ? TrimmedNumber(seconds, 1) + " s"
           : seconds < 6000 ? TrimmedNumber(seconds / 60, 0) + " min"
                            : TrimmedNumber(seconds / 3600, 1) + " h";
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
            return About(std::ceil(static_cast<double>(runs) / static_cast<double>(e.jobs)) *
                         secondsEach);
        };
        return "about " + SpanText(of(e.fewest), of(e.most));
    };
    const auto other = e.otherTransport.empty()
                           ? ""
                           : "         " + time(e.otherSecondsEach) +
                                 R"( with the setting "transport": ")" + e.otherTransport + "\"\n";
    const auto size = [&](std::uint64_t runs) {
        return TrimmedNumber(static_cast<double>(runs * e.bytesEach) / 1e6, 2) + " MB";
    };
    return "points:  " + std::to_string(e.points) +
           "\nruns:    " + SpanText(std::to_string(e.fewest), std::to_string(e.most)) +
           "\ntime:    " + time(e.secondsEach) + " with " + std::to_string(e.jobs) +
           " at a time; one took " + TrimmedNumber(e.secondsEach, 3) + " s\n" + other +
           "results: about " + SpanText(size(e.fewest), size(e.most)) + "\n";
}

} // namespace etcdlab
