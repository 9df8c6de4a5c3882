// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/sweep/sweep-plot.h"

#include "analysis/output/text.h"
#include "analysis/study/sweep/sweep-view.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/errors.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>

namespace etcdlab::study
{

namespace
{

constexpr std::size_t MOST_LINES = 35; // so many differ in colour or dash
constexpr std::size_t FEW_LINES = 7;   // so many differ in colour
constexpr std::size_t FEW_PANELS = 12; // so many fit on a page

using Json = nlohmann::json;

/// @param kind for the message: "parameter"
std::size_t
Find(const std::vector<std::string>& names, const std::string& name, const std::string& kind)
{
    const auto found = std::find(names.begin(), names.end(), name);
    if (found == names.end())
    {
        throw InputError(Unknown(kind, name, names));
    }
    return static_cast<std::size_t>(found - names.begin());
}

std::vector<std::string>
Texts(const std::vector<Json>& values)
{
    std::vector<std::string> texts;
    std::transform(values.begin(), values.end(), std::back_inserter(texts), ValueText);
    return texts;
}

/// Only the points that are to be shown.
ReportedSweep
Chosen(ReportedSweep sweep, const output::PlotChoice& choice)
{
    for (const auto& [name, wanted] : choice.only)
    {
        const auto parameter = Find(sweep.parameters, name, "parameter");
        const auto known = Texts(DistinctValues(sweep, parameter));
        if (!Contains(known, wanted))
        {
            throw InputError(Unknown("value of " + name, wanted, known));
        }
        std::erase_if(sweep.points, [parameter, &wanted = wanted](const auto& point) {
            return ValueText(point.values[parameter]) != wanted;
        });
    }
    return sweep;
}

/// The first metric that some run has as a number; 0 if there is none.
std::size_t
FirstWithValues(const ReportedSweep& sweep)
{
    for (std::size_t metric = 0; metric < sweep.metrics.size(); ++metric)
    {
        if (std::any_of(sweep.points.begin(), sweep.points.end(), [metric](const auto& point) {
                return !point.metrics[metric].empty();
            }))
        {
            return metric;
        }
    }
    return 0;
}

bool
IsNumber(const ReportedSweep& sweep, std::size_t parameter)
{
    return std::all_of(sweep.points.begin(), sweep.points.end(), [parameter](const auto& point) {
        return point.values[parameter].is_number();
    });
}

/// Which parameter goes where.
struct Axes
{
    std::size_t x = 0;
    std::vector<std::size_t> panels;
    std::vector<std::size_t> lines;
};

/// What is not said: x is the number with the most values. Of two or more other parameters, the one
/// with the fewest values makes the panels, unless several metrics do. More join it while there are
/// too many lines. Numbers that were drawn make neither lines nor panels.
Axes
AxesOf(const ReportedSweep& sweep, const output::PlotChoice& choice)
{
    auto free = FreeParameters(sweep);
    const auto values = [&sweep](std::size_t parameter) {
        return DistinctValues(sweep, parameter).size();
    };
    const auto take = [&free](std::size_t parameter) {
        std::erase(free, parameter);
        return parameter;
    };
    Axes axes;
    if (!choice.x.empty())
    {
        axes.x = take(Find(sweep.parameters, choice.x, "parameter"));
    }
    else if (free.empty())
    {
        throw InputError(Mismatch("points that differ in a parameter",
                                  std::to_string(sweep.points.size()) + " that do not"));
    }
    else
    {
        axes.x = take(*std::max_element(free.begin(), free.end(), [&](auto a, auto b) {
            return std::pair(IsNumber(sweep, a), values(a)) <
                   std::pair(IsNumber(sweep, b), values(b));
        }));
    }
    std::erase_if(free, [&](auto parameter) {
        return sweep.sampled.contains(parameter) && IsNumber(sweep, parameter) &&
               values(parameter) > FEW_LINES;
    });
    for (const auto& name : choice.panels)
    {
        axes.panels.push_back(take(Find(sweep.parameters, name, "parameter")));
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
        if (!first && combinations(free) <= (panels <= FEW_PANELS ? FEW_LINES : MOST_LINES))
        {
            break;
        }
        axes.panels.push_back(take(fewest));
    }
    axes.lines = free;
    return axes;
}

/// A parameter's last word, or all of them if another parameter ends the same way.
std::string
ShortName(const ReportedSweep& sweep, std::size_t parameter)
{
    const auto last = [&sweep](std::size_t each) {
        const auto name = ParameterName(sweep, each);
        return name.substr(name.find_last_of("./") + 1);
    };
    const auto free = FreeParameters(sweep);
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
ValueWords(const ReportedSweep& sweep, const ReportedPoint& point, std::size_t parameter)
{
    auto name = ShortName(sweep, parameter);
    auto value = ParameterValue(point, parameter);
    if (point.texts.empty() && name.ends_with(" ms")) // a column's name: the plan is not known
    {
        name.resize(name.rfind(' '));
        value += "ms";
    }
    if (!point.values[parameter].is_number())
    {
        return value == "true" ? name : value == "false" ? "no " + name : value;
    }
    const auto unit = value.find_last_of("0123456789") + 1;
    if (unit == value.size())
    {
        const bool counts = name.ends_with('s') && !name.ends_with("ss");
        return counts ? value + " " + name : name + " " + value;
    }
    return value.insert(unit, value[unit] == '/' ? "" : " ") + " " + name;
}

std::string
ChoiceWords(const ReportedSweep& sweep,
            const ReportedPoint& point,
            const std::vector<std::size_t>& parameters)
{
    return output::Join(parameters, ", ", [&](const auto parameter) {
        return ValueWords(sweep, point, parameter);
    });
}

void
AddOnce(std::vector<std::string>& texts, const std::string& text)
{
    if (!Contains(texts, text))
    {
        texts.push_back(text);
    }
}

} // namespace

output::SweepPlot
MakePlot(const ReportedSweep& all, output::PlotChoice choice)
{
    const auto sweep = Chosen(all, choice);
    if (choice.metrics.empty())
    {
        choice.metrics = {sweep.metrics[FirstWithValues(sweep)]};
    }
    const auto axes = AxesOf(sweep, choice);
    choice.x = sweep.parameters[axes.x];
    output::SweepPlot figure{.choice = choice, .rows = {}, .panels = {}, .lines = {}, .words = {}};
    figure.joined = std::none_of(sweep.sampled.begin(), sweep.sampled.end(), [&](auto parameter) {
        return IsNumber(sweep, parameter);
    });
    const auto xs = Texts(DistinctValues(sweep, axes.x));
    if (!IsNumber(sweep, axes.x))
    {
        figure.words = xs;
    }
    for (const auto& name : choice.metrics)
    {
        const auto metric = Find(sweep.metrics, name, "metric");
        for (const auto& point : sweep.points)
        {
            const auto mean = MetricAt(point, metric);
            if (mean.count == 0)
            {
                continue;
            }
            const double half = std::isfinite(mean.halfWidth) ? mean.halfWidth : 0;
            const auto panel = ChoiceWords(sweep, point, axes.panels);
            figure.rows.push_back({.panel = choice.metrics.size() > 1
                                                ? name + (panel.empty() ? "" : ", " + panel)
                                                : panel,
                                   .line = ChoiceWords(sweep, point, axes.lines),
                                   .x = ValueText(point.values[axes.x]),
                                   .mean = mean.mean,
                                   .low = mean.mean - half,
                                   .high = mean.mean + half,
                                   .runs = mean.count,
                                   .requests = point.requests[metric],
                                   .metric = name});
            AddOnce(figure.panels, figure.rows.back().panel);
            AddOnce(figure.lines, figure.rows.back().line);
        }
    }
    if (figure.rows.empty())
    {
        const bool ok = std::any_of(sweep.points.begin(),
                                    sweep.points.end(),
                                    [](const auto& point) { return point.ok > 0; });
        throw InputError(
            ok ? "expected runs with numbers in the column " + choice.metrics.front() +
                     ", found none"
               : "expected successful runs, found none: see the column \"message\" for the reason");
    }
    if (figure.lines.size() > MOST_LINES)
    {
        throw InputError(
            fmt::format("expected at most {} lines, found {}: each combination of the other "
                        "parameters is one line. Use --panels or --only to reduce them",
                        MOST_LINES,
                        figure.lines.size()));
    }
    if (figure.choice.width == 0)
    {
        constexpr double COLUMN = 85;
        constexpr double PAGE = 175;
        figure.choice.width = figure.panels.size() > 3 ? PAGE : COLUMN;
    }
    const auto place = [](const std::vector<std::string>& texts, const std::string& text) {
        return std::find(texts.begin(), texts.end(), text);
    };
    std::stable_sort(figure.rows.begin(), figure.rows.end(), [&](const auto& a, const auto& b) {
        return std::tuple(
                   place(figure.panels, a.panel), place(figure.lines, a.line), place(xs, a.x)) <
               std::tuple(
                   place(figure.panels, b.panel), place(figure.lines, b.line), place(xs, b.x));
    });
    return figure;
}

} // namespace etcdlab::study
