// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/report/chart.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>

namespace etcdlab
{

namespace
{

/// Six significant digits: a screen shows no more, and the page stays small.
double
Shortened(double value)
{
    std::array<char, 32> text{};
    std::snprintf(text.data(), text.size(), "%.6g", value);
    return std::strtod(text.data(), nullptr);
}

} // namespace

/// The JSON library calls this for the elements of a list.
static void
to_json(nlohmann::ordered_json& json, const ChartSeries& series)
{
    json = {{"name", series.name}, {"points", nlohmann::ordered_json::array()}};
    for (const auto& [x, y] : series.points)
    {
        json["points"].push_back({Shortened(x), Shortened(y)});
    }
    for (const auto half : series.halfWidths)
    {
        json["half_widths"].push_back(Shortened(half));
    }
    json["hue"] = series.hue.empty() ? series.name : series.hue;
}

ChartSeries&
Chart::Series(const std::string& name)
{
    const auto found = std::find_if(
        series.begin(), series.end(), [&name](const auto& one) { return one.name == name; });
    return found != series.end() ? *found : series.emplace_back(ChartSeries{.name = name});
}

ReportPart
ChartPart(const Chart& chart)
{
    constexpr std::array<const char*, 4> KINDS = {"lines", "steps", "points", "areas"};
    if (std::all_of(chart.series.begin(), chart.series.end(), [](const auto& series) {
            return series.points.empty();
        }))
    {
        return {};
    }
    return {{"kind", KINDS.at(static_cast<std::size_t>(chart.kind))},
            {"x", chart.x},
            {"y", chart.y},
            {"series", chart.series},
            {"title", chart.title},
            {"text", chart.text}};
}

} // namespace etcdlab
