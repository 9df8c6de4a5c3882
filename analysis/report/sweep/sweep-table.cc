// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-table.h"

#include "analysis/output/text.h"
#include "analysis/report/variant-table.h"
#include "analysis/report/warning-words.h"
#include "analysis/results/numbers/mean-interval.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <utility>

namespace etcdlab::report
{

namespace
{

using Json = nlohmann::json;

/// The rows of runs that are ok, by point.
using OkRows = std::map<std::size_t, std::vector<const study::RunRow*>>;

/// Of how many requests each run's quantiles are.
std::string
Quantiles(const study::SweepPlan& plan, const std::vector<study::RunRow>& rows)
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
            if (row.status == study::RunStatus::OK && row.metrics[i].is_number())
            {
                counts.push_back(row.metrics[i].get<std::uint64_t>());
            }
        }
        if (counts.empty())
        {
            continue;
        }
        const auto [least, most] = std::minmax_element(counts.begin(), counts.end());
        text += plan.metrics[i - 1].name + " is computed from " +
                output::SpanText(std::to_string(*least), std::to_string(*most)) +
                " requests in each run.\n";
    }
    return text;
}

/// Metrics that no run has, and why.
std::vector<Part>
Lacking(const study::SweepPlan& plan, const std::vector<study::RunRow>& rows)
{
    std::vector<Part> parts;
    for (std::size_t i = 0; i < plan.metrics.size(); ++i)
    {
        const auto ok = [](const study::RunRow& row) { return row.status == study::RunStatus::OK; };
        const auto first = std::find_if(rows.begin(), rows.end(), ok);
        const bool none = std::all_of(first, rows.end(), [&](const study::RunRow& row) {
            return !ok(row) || row.metrics[i].is_null();
        });
        if (!plan.metrics[i].counts && first != rows.end() && none && first->empty.contains(i))
        {
            parts.push_back(
                TextPart("No run has " + plan.metrics[i].name + ": " + first->empty.at(i).message));
        }
    }
    return parts;
}

/// The errors, grouped by status and message, and how to repeat the first of each kind.
std::vector<Part>
Failures(const study::SweepPlan& plan, const std::vector<study::RunRow>& rows)
{
    std::map<std::pair<std::string, std::string>, std::vector<const study::RunRow*>> kinds;
    for (const auto& row : rows)
    {
        if (row.status != study::RunStatus::OK)
        {
            kinds[{NameOf(row.status), row.message}].push_back(&row);
        }
        for (const auto& [metric, cell] : row.empty)
        {
            if (cell.status != study::RunStatus::OK && !plan.metrics[metric].counts)
            {
                kinds[{NameOf(cell.status),
                       "repeated for " + plan.metrics[metric].name + ": " + cell.message}]
                    .push_back(&row);
            }
        }
    }
    constexpr std::size_t MOST_KINDS = 10;
    std::vector<Part> parts;
    for (const auto& [kind, all] : kinds)
    {
        if (parts.size() == MOST_KINDS)
        {
            parts.push_back(
                TextPart(fmt::format("... and {} more kinds of failure: see the column \"message\"",
                                     kinds.size() - MOST_KINDS)));
            break;
        }
        const auto& first = *all.front();
        parts.push_back(
            TextPart(fmt::format("{} {}: {}\n  first at point {} ({}); to reproduce it:\n    {}",
                                 all.size(),
                                 kind.first,
                                 kind.second,
                                 first.key.point,
                                 plan.DescribePoint(first.key.point),
                                 first.command)));
    }
    return parts;
}

constexpr std::size_t MOST_ROWS = 60;

std::string
CellText(const std::optional<study::PlanValue>& value)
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
    const auto share = values.size() == runs ? "" : fmt::format(" ({} of {})", values.size(), runs);
    for (const auto* text : {FAILED_LATENCY_TEXT, LASTING_TEXT})
    {
        if (const auto count = std::ranges::count(values, Json(text)); count > 0)
        {
            return fmt::format("{} ({} of {})", text, count, runs);
        }
    }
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

/// The codes of a point's warnings, as far as they affect a column.
std::string
WarningsCell(const study::SweepPlan& plan, const std::vector<const study::RunRow*>& rows)
{
    MetricGroups shown = metric_group::NONE;
    for (const auto& metric : plan.metrics)
    {
        shown |= study::MetricAtPath(metric.path.text, metric.name).group;
    }
    std::set<std::string> codes;
    for (const auto* row : rows)
    {
        std::ranges::copy_if(study::WarningCodesIn(row->warnings),
                             std::inserter(codes, codes.end()),
                             [shown](const std::string& code) { return IsShown(code, shown); });
    }
    return output::Join(codes, ",");
}

Part
MeansTable(const study::SweepPlan& plan, const OkRows& done)
{
    Rows table = {{"point"}};
    std::vector<std::size_t> shown; // The properties of topologies would double its width.
    for (std::size_t i = 0; i < plan.parameters.size(); ++i)
    {
        if (!plan.parameters[i].IsProperty())
        {
            shown.push_back(i);
            table.front().push_back(plan.parameters[i].name);
        }
    }
    table.front().emplace_back("ok");
    for (const auto& metric : plan.metrics)
    {
        if (!metric.counts)
        {
            table.front().push_back(metric.name);
        }
    }
    const bool warns = std::ranges::any_of(
        done, [&plan](const auto& point) { return !WarningsCell(plan, point.second).empty(); });
    if (warns)
    {
        table.front().emplace_back("warnings");
    }
    for (const auto& [point, rows] : done)
    {
        if (table.size() > MOST_ROWS)
        {
            break;
        }
        auto& line = table.emplace_back();
        line.push_back(std::to_string(point));
        for (const auto i : shown)
        {
            line.push_back(CellText(plan.points[point].values[i]));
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
        if (warns)
        {
            line.push_back(WarningsCell(plan, rows));
        }
    }
    return ColumnsPart(table,
                       shown.size() + 1,
                       done.size() > MOST_ROWS
                           ? fmt::format("... and {} more points", done.size() - MOST_ROWS)
                           : "");
}

} // namespace

Document
SweepTable(const study::SweepPlan& plan, const std::vector<study::RunRow>& rows, bool isBrief)
{
    OkRows done;
    for (const auto& row : rows)
    {
        auto& all = done[row.key.point]; // so that a point where every run failed has a line, too
        if (row.status == study::RunStatus::OK)
        {
            all.push_back(&row);
        }
    }
    Document document;
    if (!isBrief || done.size() <= MOST_ROWS)
    {
        document.parts = {MeansTable(plan, done), TextPart(Quantiles(plan, rows))};
    }
    document.Add(Lacking(plan, rows));
    document.Add(Failures(plan, rows));
    return document;
}

Document
VariedSweepTable(const study::SweepPlan& plan,
                 const std::vector<study::RunRow>& rows,
                 const study::ReportedSweep& stored,
                 const study::DecidingMetric& by)
{
    const auto sweep = study::InWrittenOrder(stored);
    std::vector<const study::ReportedPoint*> points;
    std::ranges::transform(
        sweep.points, std::back_inserter(points), [](const auto& each) { return &each; });
    points.resize(std::min(points.size(), MOST_ROWS));
    Document document;
    if (const auto all = study::ContendersAt(sweep, points, study::IndependentParameters(sweep));
        !all.empty())
    {
        const auto metrics = ShownMetrics(all, by, false);
        const auto more = sweep.points.size() - points.size();
        document.parts = {VariantTable(all, metrics, by),
                          TextPart(more > 0 ? fmt::format("... and {} more points", more) : "")};
        document.warnings = WarningLinesOfVariants(all, metrics);
    }
    document.Add(Failures(plan, rows));
    return document;
}

Part
EstimatePart(const SweepEstimate& e)
{
    const auto time = [&](double secondsEach) {
        const auto of = [&](std::uint64_t runs) {
            return output::LongTimeText(
                std::ceil(static_cast<double>(runs) / static_cast<double>(e.jobs)) * secondsEach,
                1);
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
    return TextPart(
        fmt::format("points:  {}\nruns:    {}\ntime:    {} with {} at a time; a run takes "
                    "about {} s\n{}results: about {}",
                    e.points,
                    output::SpanText(std::to_string(e.fewest), std::to_string(e.most)),
                    time(e.secondsEach),
                    e.jobs,
                    TrimmedNumber(e.secondsEach, 3),
                    other,
                    output::SpanText(size(e.fewest), size(e.most))));
}

Part
SobolTable(const study::SobolIndices& indices,
           const std::vector<std::string>& parameters,
           const std::string& metric)
{
    if (indices.samples == 0)
    {
        return TextPart(metric + ": no sample is complete");
    }
    const auto caption = fmt::format(
        "{}: mean {}, variance {}, {} samples{}",
        metric,
        TrimmedNumber(indices.mean, 4),
        TrimmedNumber(indices.variance, 4),
        indices.samples,
        indices.lacking == 0 ? "" : fmt::format(", excluding {} without a value", indices.lacking));
    if (indices.variance == 0)
    {
        return TextPart(caption +
                        "\nThe metric is constant, so none of the parameters has an effect.");
    }
    std::vector<std::size_t> order(parameters.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::stable_sort(order.begin(), order.end(), [&](auto a, auto b) {
        return indices.total[a].value > indices.total[b].value;
    });
    const auto range = [](const study::IndexEstimate& e) {
        return FixedNumber(e.low, 3) + " to " + FixedNumber(e.high, 3);
    };
    Rows table = {{"parameter", "first order", "95 % interval", "total", "95 % interval"}};
    for (const auto i : order)
    {
        table.push_back({parameters[i],
                         FixedNumber(indices.first[i].value, 3),
                         range(indices.first[i]),
                         FixedNumber(indices.total[i].value, 3),
                         range(indices.total[i])});
    }
    return {output::Table{.rows = table, .caption = caption}};
}

} // namespace etcdlab::report
