// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/plot/sweep-plot.h"

#include "analysis/results/text.h"
#include "helper/scenario/document.h"
#include "model/base/contains.h"
#include "model/base/errors.h"
#include "model/base/file.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace etcdlab
{

namespace
{

constexpr std::size_t MOST_LINES = 35; // so many differ in colour or dash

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
Chosen(ReportedSweep sweep, const PlotChoice& choice)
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
    std::vector<std::size_t> panels; //!< none or one
    std::vector<std::size_t> lines;
};

/// What is not said: x is the number with the most values. Of two or more other parameters, the one
/// with the fewest values makes the panels, unless several metrics do.
Axes
AxesOf(const ReportedSweep& sweep, const PlotChoice& choice)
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
        throw InputError("expected points that differ in a parameter, found " +
                         std::to_string(sweep.points.size()) + " that do not");
    }
    else
    {
        axes.x = take(*std::max_element(free.begin(), free.end(), [&](auto a, auto b) {
            return std::pair(IsNumber(sweep, a), values(a)) <
                   std::pair(IsNumber(sweep, b), values(b));
        }));
    }
    if (!choice.panels.empty())
    {
        axes.panels = {take(Find(sweep.parameters, choice.panels, "parameter"))};
    }
    else if (free.size() > 1 && choice.metrics.size() < 2)
    {
        axes.panels = {take(*std::min_element(
            free.begin(), free.end(), [&](auto a, auto b) { return values(a) < values(b); }))};
    }
    axes.lines = free;
    return axes;
}

/// "leader = e2, rtt = 20"
std::string
ChoiceText(const ReportedSweep& sweep,
           const ReportedPoint& point,
           const std::vector<std::size_t>& parameters)
{
    std::string text;
    for (const auto parameter : parameters)
    {
        const auto value = ValueText(point.values[parameter]);
        text += text.empty() ? "" : ", ";
        text += point.values[parameter].is_number() ? sweep.parameters[parameter] + " = " + value
                                                    : value;
    }
    return text;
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

SweepPlot
MakePlot(const ReportedSweep& all, PlotChoice choice)
{
    const auto sweep = Chosen(all, choice);
    if (choice.metrics.empty())
    {
        choice.metrics = {sweep.metrics[FirstWithValues(sweep)]};
    }
    const auto axes = AxesOf(sweep, choice);
    choice.x = sweep.parameters[axes.x];
    SweepPlot figure{.choice = choice, .rows = {}, .panels = {}, .lines = {}, .words = {}};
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
            const auto panel = ChoiceText(sweep, point, axes.panels);
            figure.rows.push_back({.panel = choice.metrics.size() > 1
                                                ? name + (panel.empty() ? "" : ", " + panel)
                                                : panel,
                                   .line = ChoiceText(sweep, point, axes.lines),
                                   .x = ValueText(point.values[axes.x]),
                                   .mean = mean.mean,
                                   .low = mean.mean - half,
                                   .high = mean.mean + half,
                                   .runs = mean.count,
                                   .requests = point.requests[metric]});
            AddOnce(figure.panels, figure.rows.back().panel);
            AddOnce(figure.lines, figure.rows.back().line);
        }
    }
    if (figure.rows.empty())
    {
        const bool ok = std::any_of(sweep.points.begin(),
                                    sweep.points.end(),
                                    [](const auto& point) { return point.ok > 0; });
        throw InputError(ok ? "expected runs with numbers in the column " + choice.metrics.front() +
                                  ", found none"
                            : "expected runs that are ok, found none: the column message says why");
    }
    if (figure.lines.size() > MOST_LINES)
    {
        throw InputError(
            "expected at most " + std::to_string(MOST_LINES) + " lines, found " +
            std::to_string(figure.lines.size()) +
            ": each combination of the other parameters makes one. --panels and --only "
            "leave fewer");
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

std::string
PlotCsv(const SweepPlot& figure)
{
    constexpr int DECIMALS = 6;
    // gnuplot ends a field at the first comma after an inner quote. The script has the true names.
    const auto field = [](std::string name) {
        if (name.find(',', name.find('"')) != std::string::npos)
        {
            std::replace(name.begin(), name.end(), '"', '\'');
        }
        return CsvField(name);
    };
    std::string text = "panel,line,x,mean,low,high,runs,requests\n";
    for (const auto& row : figure.rows)
    {
        text += field(row.panel) + "," + field(row.line) + "," + field(row.x) + "," +
                TrimmedNumber(row.mean, DECIMALS) + "," + TrimmedNumber(row.low, DECIMALS) + "," +
                TrimmedNumber(row.high, DECIMALS) + "," + std::to_string(row.runs) + "," +
                std::to_string(row.requests) + "\n";
    }
    return text;
}

} // namespace etcdlab
