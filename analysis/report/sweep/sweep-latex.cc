// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/sweep/sweep-latex.h"

#include "analysis/output/quoting.h"
#include "analysis/output/text.h"
#include "analysis/results/numbers/headline.h"
#include "analysis/study/sweep/plot-axes.h"
#include "analysis/study/sweep/sweep-comparison.h"
#include "analysis/study/sweep/sweep-view.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace etcdlab::report
{

namespace
{

using RowPoints = std::vector<const study::ReportedPoint*>;

struct LatexColumn
{
    std::string head;
    std::function<study::PairedInterval(const study::ReportedPoint&)> valueAt;
    std::optional<std::size_t> metric = {}; //!< Unset for a ratio.
};

/// With three digits, or as many more as it takes to tell the limits apart.
std::string
LatexInterval(const study::PairedInterval& value)
{
    const double width = value.high - value.low;
    if (width <= std::abs(value.estimate) * 1e-6)
    {
        return ThreeDigits(value.estimate);
    }
    const auto decimalsOf = [](double number) {
        return -static_cast<int>(std::floor(std::log10(number)));
    };
    const int decimals =
        std::max({0, decimalsOf(width), decimalsOf(std::max(std::abs(value.estimate), width)) + 2});
    return fmt::format(
        "{0:.{3}f} [{1:.{3}f}, {2:.{3}f}]", value.estimate, value.low, value.high, decimals);
}

std::string
LatexCell(const LatexColumn& column, const RowPoints& points)
{
    const auto isLasting = [&column](const auto* point) {
        return point->lasting.contains(*column.metric);
    };
    if (column.metric && std::ranges::any_of(points, isLasting))
    {
        return "until repair";
    }
    std::vector<study::PairedInterval> values;
    double sum = 0;
    for (const auto* point : points)
    {
        if (const auto value = column.valueAt(*point); value.count > 0)
        {
            sum += values.emplace_back(value).estimate;
        }
    }
    if (values.empty())
    {
        return "--";
    }
    const auto mean = ThreeDigits(sum / static_cast<double>(values.size()));
    if (values.size() > 1)
    {
        const auto [least, most] =
            std::ranges::minmax(values, {}, &study::PairedInterval::estimate);
        return fmt::format(
            "{} ({}--{})", mean, ThreeDigits(least.estimate), ThreeDigits(most.estimate));
    }
    const auto& value = values.front();
    return value.count > 1 && std::isfinite(value.high) ? LatexInterval(value) : mean;
}

std::vector<LatexColumn>
LatexColumns(const study::ReportedSweep& sweep, const std::vector<std::string>& metrics)
{
    std::vector<LatexColumn> columns;
    for (const auto& name : metrics.empty() ? sweep.metrics : metrics)
    {
        const auto metric = study::FindMetric(sweep, name);
        columns.push_back({study::ColumnMetric(sweep, metric).AxisLabel(),
                           [metric](const auto& point) { return study::PlainMean(point, metric); },
                           metric});
    }
    if (sweep.compare.empty())
    {
        return columns;
    }
    const auto comparison = study::CompareSweep(
        sweep,
        study::FindCompared(sweep, sweep.compare),
        study::FindMetric(sweep, (metrics.empty() ? sweep.metrics : metrics).front()));
    std::map<const study::ReportedPoint*, study::PairedInterval> ratios;
    for (const auto& variant : comparison.variants)
    {
        for (const auto& pair : variant.pairs)
        {
            ratios[pair.variant] = pair.ratio;
        }
    }
    const auto& compared = comparison.compared;
    const auto baseline = std::ranges::find_if(
        sweep.points, [&](const auto& point) { return compared.IsBaseline(point); });
    columns.insert(columns.begin() + 1,
                   {"Ratio to " + study::ChoiceWords(sweep, *baseline, compared.parameter),
                    [ratios](const auto& point) {
                        return ratios.contains(&point) ? ratios.at(&point)
                                                       : study::PairedInterval();
                    }});
    return columns;
}

std::vector<std::size_t>
RowParameters(const study::ReportedSweep& sweep, const std::vector<std::string>& names)
{
    auto parameters =
        names.empty() ? study::IndependentParameters(sweep) : std::vector<std::size_t>();
    const auto isPooled = [&sweep](std::size_t each) {
        return sweep.sampled.contains(each) || sweep.generated.contains(each);
    };
    if (!std::ranges::all_of(parameters, isPooled))
    {
        std::erase_if(parameters, isPooled);
    }
    for (const auto& name : names)
    {
        parameters.push_back(study::FindParameter(sweep, name));
    }
    if (!sweep.compare.empty())
    {
        const auto compared = study::FindCompared(sweep, sweep.compare).parameter;
        std::erase(parameters, compared);
        parameters.push_back(compared);
    }
    return parameters;
}

std::string
LatexRow(const std::vector<std::string>& cells)
{
    return fmt::format("{} \\\\\n", fmt::join(cells, " & "));
}

} // namespace

std::string
SweepLatex(const study::ReportedSweep& sweep, const LatexChoice& choice)
{
    const auto parameters = RowParameters(sweep, choice.rows);
    const auto columns = LatexColumns(sweep, choice.metrics);
    std::vector<std::vector<nlohmann::json>> orders;
    std::vector<std::string> head;
    for (const auto parameter : parameters)
    {
        orders.push_back(study::DistinctValues(sweep, parameter));
        head.push_back(output::LatexText(study::ParameterName(sweep, parameter)));
    }
    std::map<std::vector<std::ptrdiff_t>, RowPoints> rows;
    for (const auto& point : sweep.points)
    {
        std::vector<std::ptrdiff_t> place;
        for (std::size_t i = 0; i < parameters.size(); ++i)
        {
            place.push_back(
                std::find(orders[i].begin(), orders[i].end(), point.values[parameters[i]]) -
                orders[i].begin());
        }
        rows[place].push_back(&point);
    }
    const bool isPooled = rows.size() < sweep.points.size();
    head.insert(head.end(), isPooled ? 1 : 0, "Points");
    for (const auto& column : columns)
    {
        head.push_back(output::LatexText(column.head));
    }
    auto text = fmt::format(
        "% Needs \\usepackage{{booktabs}}. "
        "{}\n\\begin{{tabular}}{{{}{}}}\n\\toprule\n{}\\midrule\n",
        isPooled ? "Means over the points of a row (lowest--highest)."
                 : "Means over the seeds [95 % confidence interval, if there are several].",
        std::string(parameters.size(), 'l'),
        std::string(head.size() - parameters.size(), 'r'),
        LatexRow(head));
    for (const auto& [place, points] : rows)
    {
        std::vector<std::string> cells;
        for (const auto parameter : parameters)
        {
            const auto& point = *points.front();
            cells.push_back(output::LatexText(point.values[parameter].is_number()
                                                  ? study::ParameterValue(point, parameter)
                                                  : study::ChoiceWords(sweep, point, parameter)));
        }
        cells.insert(cells.end(), isPooled ? 1 : 0, std::to_string(points.size()));
        for (const auto& column : columns)
        {
            cells.push_back(LatexCell(column, points));
        }
        text += LatexRow(cells);
    }
    return text + "\\bottomrule\n\\end{tabular}\n";
}

} // namespace etcdlab::report
