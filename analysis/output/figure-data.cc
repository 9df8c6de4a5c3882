// SPDX-License-Identifier: GPL-2.0-only
// The labels of a figure, and its rows as CSV and as JSON.
#include "analysis/output/checksum.h"
#include "analysis/output/figure.h"
#include "analysis/output/quoting.h"
#include "analysis/output/text.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace etcdlab::output
{

namespace
{

/// "links_api_e1_rtt_ms" as "links api e1 rtt" and " (ms)".
std::pair<std::string, std::string>
NameAndUnit(const SweepPlot& figure, std::string column)
{
    if (const auto known = figure.labels.find(column); known != figure.labels.end())
    {
        const auto& [label, unit] = known->second;
        return {label,
                unit.empty() ? "" : fmt::format(" ({}{})", unit.starts_with('/') ? "1" : "", unit)};
    }
    static const std::array<std::pair<std::string, std::string>, 5> UNITS = {
        {{"_per_s", "1/s"}, {"_bytes", "bytes"}, {"_bps", "bit/s"}, {"_ms", "ms"}, {"_s", "s"}}};
    std::string unit;
    for (const auto& [ending, name] : UNITS)
    {
        if (unit.empty() && column.ends_with(ending))
        {
            unit = " (" + name + ")";
            column.resize(column.size() - ending.size());
        }
    }
    std::replace(column.begin(), column.end(), '_', ' ');
    return {column, unit};
}

} // namespace

std::string
SweepPlot::AxisLabel(const std::string& column) const
{
    const auto [name, unit] = NameAndUnit(*this, column);
    return name + unit;
}

std::string
SweepPlot::ValueLabel(const std::string& metric, const std::string& separator) const
{
    const auto [name, unit] = NameAndUnit(*this, metric);
    if (!choice.baseline)
    {
        return name + unit;
    }
    return name + separator + comparison + (choice.baseline->isRatio ? "" : unit);
}

ColourScale
SweepPlot::Colours() const
{
    std::vector<double> values;
    std::ranges::transform(rows, std::back_inserter(values), &PlotRow::mean);
    if (!choice.baseline)
    {
        return ColourScale::Of(ColourScale::Kind::PLAIN, values);
    }
    return ColourScale::Of(choice.baseline->isRatio ? ColourScale::Kind::RATIO
                                                    : ColourScale::Kind::DIFFERENCE,
                           values);
}

std::string
SeriesOf(const std::string& panel, const std::string& line)
{
    return std::to_string(std::stoul(HashOf(panel + "\n" + line).substr(0, 8), nullptr, 16));
}

std::string
PlotCsv(const SweepPlot& figure)
{
    constexpr int DECIMALS = 6;
    const bool isCdf = !figure.choice.cdf.empty();
    const bool isMetricOnX = !figure.choice.along.empty();
    const bool isMap = !figure.maps.empty();
    const auto number = [](double value) {
        return std::isfinite(value) ? TrimmedNumber(value, DECIMALS) : "";
    };
    std::string text = fmt::format("panel,line,x,{},low,high,runs,requests,series,place{}{}\n",
                                   isCdf ? "cdf" : "mean",
                                   isMetricOnX ? ",x_low,x_high" : "",
                                   isMap ? ",y,level" : "");
    const auto placeOf = [&](const PlotRow& row) {
        if (isMap)
        {
            return std::to_string(row.order);
        }
        if (!figure.words.empty())
        {
            return std::to_string(std::ranges::find(figure.words, row.x) - figure.words.begin() +
                                  1);
        }
        return figure.xScale == 1 ? row.x
                                  : fmt::format("{:.12g}", std::stod(row.x) * figure.xScale);
    };
    std::string previous;
    for (const auto& row : figure.rows)
    {
        const auto series = SeriesOf(row.panel, row.line);
        const auto add = [&](double y) {
            text += fmt::format("{},{},{},{},{},{},{},{},{},{}",
                                GnuplotField(row.panel),
                                GnuplotField(row.line),
                                figure.words.empty() && !isMap ? row.x : GnuplotField(row.x),
                                std::isnan(y) && !figure.hasMarks ? "NaN" : number(y),
                                isCdf ? "" : number(row.low),
                                isCdf ? "" : number(row.high),
                                row.runs,
                                row.requests,
                                series,
                                placeOf(row));
            text += isMap ? fmt::format(",{},{}", GnuplotField(row.y), row.level) : "";
            text += isMetricOnX ? "," + number(std::stod(row.x) - row.xHalfWidth) + "," +
                                      number(std::stod(row.x) + row.xHalfWidth) + "\n"
                                : "\n";
        };
        if (isCdf && std::exchange(previous, series) != series)
        {
            add(0); // the foot of the first step
        }
        add(row.mean);
    }
    return text;
}

nlohmann::ordered_json
PlotTable(const SweepPlot& figure)
{
    using Json = nlohmann::ordered_json;
    auto table = Json::array();
    for (const auto& row : figure.rows)
    {
        const auto bound = [&row](double value) {
            return row.runs > 1 && std::isfinite(value) ? Json(value) : Json();
        };
        Json values = {{"metric", row.metric}};
        if (!figure.choice.cdf.empty())
        {
            values.update({{"value", std::stod(row.x)}, {"cdf", row.mean}});
        }
        else
        {
            if (!figure.choice.along.empty())
            {
                const double x = std::stod(row.x);
                values.update({{"x", x},
                               {"x_low", bound(x - row.xHalfWidth)},
                               {"x_high", bound(x + row.xHalfWidth)}});
            }
            values.update({{"mean", row.mean}, {"low", bound(row.low)}, {"high", bound(row.high)}});
        }
        values.update(
            {{"runs", row.runs}, {"requests", row.requests > 0 ? Json(row.requests) : Json()}});
        auto& cells = table.emplace_back(Json::object());
        for (const auto& [column, value] : row.parameters.items())
        {
            cells[values.contains(column) ? column + "_2" : column] = value;
        }
        cells.update(values);
    }
    return table;
}

} // namespace etcdlab::output
