// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/charts.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fmt/core.h>

namespace etcdlab::output
{

namespace
{

/// Six significant digits: a screen shows no more, and the page stays small.
double
Shortened(double value)
{
    return std::strtod(fmt::format("{:.6g}", value).c_str(), nullptr);
}

nlohmann::ordered_json
BarJson(const Bar& bar)
{
    nlohmann::ordered_json json = {{"name", bar.name}, {"value", bar.value}};
    if (!bar.shortName.empty())
    {
        json["short_name"] = bar.shortName;
    }
    if (bar.halfWidth)
    {
        json["half_width"] = *bar.halfWidth;
    }
    for (const auto& hop : bar.hops)
    {
        json["hops"].push_back({{"name", hop.name}, {"ms", Milliseconds(hop.duration)}});
    }
    return json;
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

Part
ChartPart(const Chart& chart)
{
    constexpr std::array<const char*, 4> KINDS = {"lines", "steps", "points", "areas"};
    if (std::all_of(chart.series.begin(), chart.series.end(), [](const auto& series) {
            return series.points.empty();
        }))
    {
        return {};
    }
    return {Picture{{{"kind", KINDS.at(static_cast<std::size_t>(chart.kind))},
                     {"x", chart.x},
                     {"y", chart.y},
                     {"series", chart.series},
                     {"title", chart.title},
                     {"text", chart.text}}}};
}

Part
BarsPart(const Bars& bars)
{
    nlohmann::ordered_json part = {{"kind", "bars"}, {"unit", bars.unit}, {"text", bars.text}};
    if (!bars.factor.empty())
    {
        part["factor"] = bars.factor;
        part["short_factor"] = bars.shortFactor;
    }
    bool any = false;
    for (const auto& group : bars.groups)
    {
        nlohmann::ordered_json json = {
            {"name", group.name}, {"says", group.says}, {"bars", nlohmann::ordered_json::array()}};
        if (group.mean)
        {
            json["mean"] = *group.mean;
        }
        for (const auto& bar : group.bars)
        {
            json["bars"].push_back(BarJson(bar));
            any = true;
        }
        part["groups"].push_back(json);
    }
    return any ? Part{Picture{std::move(part)}} : Part();
}

} // namespace etcdlab::output
