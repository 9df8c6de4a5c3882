// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/output/ladder/topology-drawing.h"

#include "analysis/output/html.h"
#include "analysis/output/text.h"
#include "model/base/contains.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace etcdlab::output
{

namespace
{

constexpr double CENTER_X = 410;
constexpr double CENTER_Y = 200;
constexpr double RADIUS_X = 270;
constexpr double RADIUS_Y = 145;
constexpr std::size_t MOST_LABELS = 28;

std::string
Coordinate(double value)
{
    return TrimmedNumber(value, 1);
}

std::string
DelayLabel(const LinkConfig& link)
{
    const auto there = link.DelayFrom(true);
    const auto back = link.DelayFrom(false);
    return there == back ? TrimmedNumber(Milliseconds(there + back), 3)
                         : TrimmedNumber(Milliseconds(there), 3) + " / " +
                               TrimmedNumber(Milliseconds(back), 3);
}

std::string
Label(Spot at, const std::string& text, const char* style)
{
    return "<text class=\"" + std::string(style) + "\" text-anchor=\"middle\" x=\"" +
           Coordinate(at.x) + "\" y=\"" + Coordinate(at.y) + "\">" + EscapedHtml(text) + "</text>";
}

/// @param attributes further ones of the svg element @param first what stands first in it
std::string
TopologySvg(const Scenario& scenario,
            const std::string& leader,
            const std::string& attributes,
            const std::string& first)
{
    const auto nodes = scenario.Nodes();
    const auto links = scenario.LinksBetweenNodes();
    const auto proxies = scenario.ProxyNodes();
    const auto places = NodeSpots(scenario);
    std::string lines;
    std::vector<std::string> words;
    for (const auto& [pair, link] : links)
    {
        const auto a = places.at(pair.first);
        const auto b = places.at(pair.second);
        lines += "<path class=\"link\" d=\"M" + Coordinate(a.x) + " " + Coordinate(a.y) + "L" +
                 Coordinate(b.x) + " " + Coordinate(b.y) + "\"/>";
        words.push_back(fmt::format("{} to {} {} ms", pair.first, pair.second, DelayLabel(link)));
        if (links.size() <= MOST_LABELS)
        {
            // Not in the middle, where lines cross.
            lines += Label({a.x + (b.x - a.x) * 0.42, a.y + (b.y - a.y) * 0.42 - 4},
                           DelayLabel(link),
                           "delay");
        }
    }
    std::string circles;
    for (const auto& node : nodes)
    {
        const auto at = places.at(node);
        const bool leads = node == leader;
        circles += "<circle class=\"" + std::string(leads ? "leader" : "node") +
                   "\" r=\"24\" cx=\"" + Coordinate(at.x) + "\" cy=\"" + Coordinate(at.y) + "\"/>" +
                   Label({at.x, at.y + 5}, node, leads ? "leads" : "name");
        const std::vector<std::string> roles = {scenario.topology.SiteOf(node),
                                                leads ? "leader" : "",
                                                Contains(proxies, node) ? "proxy" : ""};
        const auto role = Join(roles, ", ");
        circles += role.empty() ? "" : Label({at.x, at.y + 42}, role, "role");
    }
    return "<svg " + attributes +
           "role=\"img\" class=\"topology\" viewBox=\"0 0 820 410\" "
           "aria-label=\"" +
           EscapedHtml("Topology; round-trip times: " + Join(words, ", ") +
                       (leader.empty() ? "" : "; leader: " + leader)) +
           "\">" + first + lines + circles + "</svg>";
}

} // namespace

std::map<std::string, Spot>
NodeSpots(const Scenario& scenario)
{
    const auto nodes = scenario.Nodes();
    // The nodes that have an API server but no member come first.
    const auto left = static_cast<double>(std::count_if(
        nodes.begin(), nodes.end(), [&topology = scenario.topology](const auto& node) {
            return Contains(topology.apiServers, node) && !Contains(topology.members, node);
        }));
    const auto step = 2 * std::numbers::pi / static_cast<double>(nodes.size());
    std::map<std::string, Spot> spots;
    auto angle = std::numbers::pi - step * (left - 1) / 2;
    for (const auto& node : nodes)
    {
        spots[node] = {CENTER_X + RADIUS_X * std::cos(angle),
                       CENTER_Y + RADIUS_Y * std::sin(angle)};
        angle += step;
    }
    return spots;
}

std::string
TopologyDrawing(const Scenario& scenario, const std::string& leader)
{
    return "<div class=\"drawing\">" + TopologySvg(scenario, leader, "", "") + "</div>\n";
}

std::string
TopologyPicture(const Scenario& scenario, const std::string& leader)
{
    const std::string look = "<style>text { font: 15px sans-serif; paint-order: stroke; stroke: "
                             "white; stroke-width: 5 } "
                             ".link { stroke: #aaa } .node { fill: white; stroke: black } "
                             ".leads { fill: white; stroke: black }</style>"
                             "<rect width=\"100%\" height=\"100%\" fill=\"white\"/>";
    return TopologySvg(scenario, leader, "xmlns=\"http://www.w3.org/2000/svg\" ", look) + "\n";
}

} // namespace etcdlab::output
