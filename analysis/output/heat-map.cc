// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/heat-map.h"

#include "analysis/output/html.h"
#include "analysis/output/text.h"

#include <algorithm>
#include <cmath>

namespace etcdlab::output
{

namespace
{

/// ColorBrewer's PuOr (Harrower and Brewer 2003), which people with any colour vision can read.
constexpr std::array<const char*, 7> ORANGE_TO_PURPLE = {
    "#b35806", "#f1a340", "#fee0b6", "#f7f7f7", "#d8daeb", "#998ec3", "#542788"};
/// A reader can interpolate between numbers, but not between names.
constexpr std::size_t MAX_AXIS_NUMBERS = 8;
constexpr std::size_t MAX_AXIS_NAMES = 22;

// The SVG's measures, in pixels.
constexpr double MAP_LEFT = 130;
constexpr double MAP_TOP = 10;
constexpr double MAP_WIDTH = 560;
constexpr double MAP_HEIGHT = 330;
constexpr double BAR_LEFT = MAP_LEFT + MAP_WIDTH + 20;
constexpr double BAR_WIDTH = 16;
constexpr int BAR_STEPS = 66;

std::string
ColourAt(const ColourScale& scale, double place)
{
    const auto colours = scale.Colours();
    const double position = place * static_cast<double>(colours.size() - 1);
    const auto first = std::min(static_cast<std::size_t>(position), colours.size() - 2);
    std::string mixed = "#";
    for (const std::size_t at : {1, 3, 5})
    {
        const auto channel = [&](std::size_t i) {
            return std::stoi(colours[i].substr(at, 2), nullptr, 16);
        };
        const double share = position - static_cast<double>(first);
        mixed += fmt::format("{:02x}",
                             std::lround(std::lerp(channel(first), channel(first + 1), share)));
    }
    return mixed;
}

std::string
SvgText(double x, double y, const std::string& text, const std::string& attributes)
{
    return fmt::format(R"(<text x="{:.1f}" y="{:.1f}" dy="0.35em" {}>{}</text>)",
                       x,
                       y,
                       attributes,
                       EscapedHtml(text));
}

std::string
UprightText(double x, const std::string& text)
{
    const double y = MAP_TOP + MAP_HEIGHT / 2;
    return SvgText(
        x, y, text, fmt::format(R"x(text-anchor="middle" transform="rotate(-90 {} {})")x", x, y));
}

std::string
SvgBox(const std::array<double, 4>& box, const std::string& colour, const std::string& title)
{
    return fmt::format(R"(<rect x="{:.1f}" y="{:.1f}" width="{:.1f}" height="{:.1f}" fill="{}" )"
                       R"(stroke="{}">{}</rect>)",
                       box[0],
                       box[1],
                       box[2],
                       box[3],
                       colour,
                       colour,
                       title.empty() ? "" : "<title>" + EscapedHtml(title) + "</title>");
}

std::string
ColourBar(const ColourScale& scale, const std::string& label)
{
    const auto y = [](double place) { return MAP_TOP + (1 - place) * MAP_HEIGHT; };
    std::string svg;
    for (int step = 1; step <= BAR_STEPS; ++step)
    {
        const double place = static_cast<double>(step) / BAR_STEPS;
        svg += SvgBox({BAR_LEFT, y(place), BAR_WIDTH, MAP_HEIGHT / BAR_STEPS},
                      ColourAt(scale, place - 0.5 / BAR_STEPS),
                      "");
    }
    for (const double tick : scale.Ticks())
    {
        svg += SvgText(BAR_LEFT + BAR_WIDTH + 5, y(scale.PlaceOf(tick)), scale.TickText(tick), "");
    }
    return svg + UprightText(BAR_LEFT + BAR_WIDTH + 65, label);
}

} // namespace

ColourScale
ColourScale::Of(Kind kind, const std::vector<double>& values)
{
    const auto [least, most] = std::ranges::minmax(values);
    if (kind == Kind::PLAIN)
    {
        return {kind, least, most > least ? most : least + 1};
    }
    if (kind == Kind::DIFFERENCE)
    {
        const double largest = std::max({-least, most, 1e-9});
        const double step = std::pow(10, std::floor(std::log10(largest)));
        return {kind, -std::ceil(largest / step) * step, std::ceil(largest / step) * step};
    }
    // A few extreme cells would leave all others pale.
    constexpr double SHARE_WITHIN_SCALE = 0.95;
    std::vector<double> factors = {1};
    for (const double value : values)
    {
        factors.push_back(value > 0 ? std::max(value, 1 / value) : 1);
    }
    std::ranges::sort(factors);
    const double factor =
        factors[static_cast<std::size_t>(SHARE_WITHIN_SCALE * static_cast<double>(factors.size()))];
    // Squares, so that the ticks halfway are round too.
    double end = std::pow(4, std::ceil(std::log(factor) / std::log(4)));
    for (const double root : {1.5, 1.3, 1.2, 1.1})
    {
        end = factor <= root * root ? root * root : end;
    }
    return {kind, 1 / end, end, least<1 / end, most> end};
}

std::string
ColourScale::TickText(double tick) const
{
    const auto* beyond = hasBelow && PlaceOf(tick) == 0   ? "≤ "
                         : hasAbove && PlaceOf(tick) == 1 ? "≥ "
                                                          : "";
    return beyond + ThreeDigits(tick);
}

double
ColourScale::PlaceOf(double value) const
{
    value = std::clamp(value, least, most);
    return kind == Kind::RATIO ? std::log(value / least) / std::log(most / least)
                               : (value - least) / (most - least);
}

std::vector<std::string>
ColourScale::Colours() const
{
    const auto skipped = kind == Kind::PLAIN ? ORANGE_TO_PURPLE.size() / 2 : 0;
    return {ORANGE_TO_PURPLE.begin() + skipped, ORANGE_TO_PURPLE.end()};
}

std::vector<double>
ColourScale::Ticks() const
{
    std::vector<double> ticks;
    for (const double place : {0.0, 0.25, 0.5, 0.75, 1.0})
    {
        ticks.push_back(kind == Kind::RATIO ? least * std::pow(most / least, place)
                                            : std::lerp(least, most, place));
    }
    return ticks;
}

bool
AreNames(const std::vector<std::string>& labels)
{
    return std::ranges::any_of(labels, [](const std::string& label) {
        return label.find_first_not_of("0123456789.e+-") != std::string::npos;
    });
}

std::vector<std::size_t>
LabelledCells(const std::vector<std::string>& labels)
{
    const auto most = AreNames(labels) ? MAX_AXIS_NAMES : MAX_AXIS_NUMBERS;
    std::vector<std::size_t> labelled;
    for (std::size_t i = 0; i < labels.size(); i += (labels.size() + most - 1) / most)
    {
        labelled.push_back(i);
    }
    return labelled;
}

std::string
HeatMapSvg(const HeatMap& map, const ColourScale& scale, const HeatMapLabels& labels)
{
    const double width = MAP_WIDTH / static_cast<double>(map.columns.size());
    const double height = MAP_HEIGHT / static_cast<double>(map.rows.size());
    const auto x = [width](auto at) { return MAP_LEFT + (static_cast<double>(at) + 0.5) * width; };
    const auto y = [height](auto at) {
        return MAP_TOP + MAP_HEIGHT - (static_cast<double>(at) + 0.5) * height;
    };
    std::string svg;
    for (const auto& [column, row, value] : map.cells)
    {
        svg += SvgBox(
            {x(column) - width / 2, y(row) - height / 2, width, height},
            ColourAt(scale, scale.PlaceOf(value)),
            fmt::format("{}, {}: {}", map.columns[column], map.rows[row], ThreeDigits(value)));
    }
    for (const auto& [x1, y1, x2, y2] : map.breakEven)
    {
        svg += fmt::format(R"(<path d="M{:.1f} {:.1f}L{:.1f} {:.1f}" stroke="black" )"
                           R"(stroke-width="2" stroke-linecap="round"/>)",
                           x(x1),
                           y(y1),
                           x(x2),
                           y(y2));
    }
    for (const auto& label : map.labels)
    {
        svg += SvgText(x(label.x),
                       y(label.y),
                       label.text,
                       R"(text-anchor="middle" fill="black" stroke="white" stroke-width="4" )"
                       R"(stroke-linejoin="round" paint-order="stroke")");
    }
    const double bottom = MAP_TOP + MAP_HEIGHT;
    for (const auto i : LabelledCells(map.columns))
    {
        svg += SvgText(x(i), bottom + 14, map.columns[i], R"(text-anchor="middle")");
    }
    for (const auto i : LabelledCells(map.rows))
    {
        svg += SvgText(MAP_LEFT - 6, y(i), map.rows[i], R"(text-anchor="end")");
    }
    svg += SvgText(MAP_LEFT + MAP_WIDTH / 2, bottom + 38, labels.x, R"(text-anchor="middle")") +
           UprightText(12, labels.y) + ColourBar(scale, labels.value);
    return fmt::format(R"(<svg role="img" width="810" height="392" viewBox="0 0 810 392" )"
                       R"(font-size="14" fill="currentColor" aria-label="{}">{}</svg>)",
                       EscapedHtml(labels.value + " by " + labels.x + " and " + labels.y),
                       svg);
}

} // namespace etcdlab::output
