// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/plot-axes.h"

#include "analysis/output/text.h"
#include "analysis/study/sweep/plan-value.h"
#include "analysis/study/sweep/sweep-view.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/json-text.h"

#include <algorithm>
#include <numeric>

namespace etcdlab::study
{

namespace
{

constexpr std::size_t FEW_LINES = 7;   // so many differ in colour
constexpr std::size_t FEW_PANELS = 12; // so many fit on a page

/// A parameter's last word, or all of them if another parameter ends the same way.
/// @param free see FreeParameters
std::string
ShortName(const ReportedSweep& sweep, std::size_t parameter, const std::vector<std::size_t>& free)
{
    const auto last = [&sweep](std::size_t each) {
        const auto name = ParameterName(sweep, each);
        return name.substr(name.find_last_of("./") + 1);
    };
    const bool twice = std::any_of(free.begin(), free.end(), [&](auto other) {
        return other != parameter && last(other) == last(parameter);
    });
    auto name = twice ? ParameterName(sweep, parameter) : last(parameter);
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c == '_' || c == '.'; }, ' ');
    return name;
}

/// As people write it: "3 members", "0.5 % loss", "concurrency 4", "no nagle", "round-robin".
std::string
ValueWords(const ReportedSweep& sweep,
           const ReportedPoint& point,
           std::size_t parameter,
           const std::vector<std::size_t>& free)
{
    auto name = ShortName(sweep, parameter, free);
    auto value = ParameterValue(point, parameter);
    if (point.texts.empty() && name.ends_with(" ms")) // a column's name: the plan is not known
    {
        name.resize(name.rfind(' '));
        value += "ms";
    }
    if (!point.values[parameter].is_number())
    {
        if (name.ends_with("leader") || name.ends_with("node")) // "e1" alone does not show its role
        {
            return name + " " + value;
        }
        return value == "true" || value == "{}"      ? name
               : value == "false" || value == "null" ? "no " + name
                                                     : value;
    }
    const auto unit = value.find_last_of("0123456789") + 1;
    if (unit == value.size())
    {
        const bool counts = name.ends_with('s') && !name.ends_with("ss");
        return counts ? value + " " + name : name + " " + value;
    }
    return value.insert(unit, value[unit] == '/' ? "" : " ") + " " + name;
}

} // namespace

std::size_t
FindParameter(const ReportedSweep& sweep,
              const std::string& name,
              const std::vector<std::string>& others)
{
    for (const auto* names : {&sweep.parameters, &sweep.names})
    {
        const auto found = std::ranges::find(*names, name.substr(name.starts_with('$') ? 1 : 0));
        if (found != names->end())
        {
            return static_cast<std::size_t>(found - names->begin());
        }
    }
    auto known = sweep.parameters;
    known.insert(known.end(), others.begin(), others.end());
    throw InputError(Unknown(others.empty() ? "parameter" : "column", name, known));
}

std::size_t
FindMetric(const ReportedSweep& sweep, const std::string& name)
{
    const auto found = std::ranges::find(sweep.metrics, name);
    if (found == sweep.metrics.end())
    {
        throw InputError(Unknown("metric", name, sweep.metrics));
    }
    return static_cast<std::size_t>(found - sweep.metrics.begin());
}

bool
IsNumericParameter(const ReportedSweep& sweep, std::size_t parameter)
{
    return std::all_of(sweep.points.begin(), sweep.points.end(), [parameter](const auto& point) {
        return point.values[parameter].is_number();
    });
}

std::vector<std::string>
ValueTexts(const ReportedSweep& sweep, std::size_t parameter)
{
    std::vector<std::string> texts;
    std::ranges::transform(DistinctValues(sweep, parameter), std::back_inserter(texts), ValueText);
    return texts;
}

std::string
FindValue(const ReportedSweep& sweep, const std::string& name, const std::string& wanted)
{
    const auto known = ValueTexts(sweep, FindParameter(sweep, name));
    const auto number = TryDecodeJson(wanted);
    auto cell = Contains(known, wanted)
                    ? wanted
                    : ValueText(number.is_number() ? number : CellOf(ValueOfText(wanted)));
    if (!Contains(known, cell))
    {
        throw InputError(Unknown("value of " + name, wanted, known));
    }
    return cell;
}

PlotAxes
ChooseAxes(const ReportedSweep& sweep, const output::PlotChoice& choice, const std::string& x)
{
    auto free = FreeParameters(sweep);
    const auto values = [&sweep](std::size_t parameter) {
        return DistinctValues(sweep, parameter).size();
    };
    const auto take = [&free](std::size_t parameter) {
        std::erase(free, parameter);
        return parameter;
    };
    PlotAxes axes{.free = free};
    if (!x.empty())
    {
        axes.x = take(FindParameter(sweep, x));
    }
    else if (choice.cdf.empty())
    {
        if (free.empty())
        {
            throw InputError(Mismatch("points that differ in a parameter",
                                      std::to_string(sweep.points.size()) + " that do not"));
        }
        axes.x = take(*std::max_element(free.begin(), free.end(), [&](auto a, auto b) {
            return std::pair(IsNumericParameter(sweep, a), values(a)) <
                   std::pair(IsNumericParameter(sweep, b), values(b));
        }));
    }
    std::erase_if(free, [&](auto parameter) {
        return sweep.generated.contains(parameter) ||
               (sweep.sampled.contains(parameter) && IsNumericParameter(sweep, parameter) &&
                values(parameter) > FEW_LINES);
    });
    for (const auto& name : choice.panels)
    {
        axes.panels.push_back(take(FindParameter(sweep, name)));
    }
    const auto combinations = [&](const std::vector<std::size_t>& parameters) {
        return std::accumulate(
            parameters.begin(), parameters.end(), 1.0, [&](double product, auto each) {
                return product * static_cast<double>(values(each));
            });
    };
    while (choice.panels.empty() && free.size() > 1)
    {
        const auto fewest = *std::min_element(
            free.begin(), free.end(), [&](auto a, auto b) { return values(a) < values(b); });
        const auto panels =
            combinations(axes.panels) * static_cast<double>(values(fewest) * choice.metrics.size());
        const bool first = axes.panels.empty() && choice.metrics.size() < 2;
        if (!first &&
            combinations(free) <= (panels <= FEW_PANELS ? FEW_LINES : output::MOST_PLOT_LINES))
        {
            break;
        }
        axes.panels.push_back(take(fewest));
    }
    axes.lines = free;
    return axes;
}

std::string
ChoiceWords(const ReportedSweep& sweep, const ReportedPoint& point, std::size_t parameter)
{
    return ValueWords(sweep, point, parameter, FreeParameters(sweep));
}

double
LabelParameter(const ReportedSweep& sweep, std::size_t parameter, output::SweepPlot& figure)
{
    const auto [unit, perCell] = UnitOfParameter(sweep, parameter);
    if (!unit.empty())
    {
        auto name = ColumnName(ParameterName(sweep, parameter), PlanValue::Kind::NUMBER);
        std::ranges::replace(name, '_', ' ');
        figure.labels[sweep.parameters[parameter]] = {name, unit};
    }
    return perCell;
}

PairedInterval
PlainMean(const ReportedPoint& point, std::size_t metric)
{
    const auto [count, mean, halfWidth] = MetricAt(point, metric);
    const double half = count > 1 ? halfWidth : 0;
    return {count, mean, mean - half, mean + half};
}

output::PlotRow
RowOfPoint(const ReportedSweep& sweep, const ReportedPoint& point, const PlotAxes& axes)
{
    const auto words = [&](std::size_t parameter) {
        return ValueWords(sweep, point, parameter, axes.free);
    };
    output::PlotRow row{.panel = output::Join(axes.panels, ", ", words),
                        .line = output::Join(axes.lines, ", ", words),
                        .x = axes.x ? ValueText(point.values[*axes.x]) : "",
                        .parameters = nlohmann::ordered_json::object()};
    std::ranges::transform(axes.lines, std::back_inserter(row.factors), words);
    for (std::size_t i = 0; i < sweep.parameters.size(); ++i)
    {
        if (axes.x || std::ranges::count(axes.panels, i) + std::ranges::count(axes.lines, i) > 0)
        {
            row.parameters[sweep.parameters[i]] = point.values[i];
        }
    }
    return row;
}

} // namespace etcdlab::study
