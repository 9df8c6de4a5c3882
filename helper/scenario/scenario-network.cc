// SPDX-License-Identifier: GPL-2.0-only
// The network that a scenario describes: its nodes, links, lines and routes.
#include "helper/scenario/scenario.h"
#include "model/base/contains.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace etcdlab
{

namespace
{

/// A link between two nodes, and the entry of `links` that it comes from.
struct BuiltLink
{
    std::pair<std::string, std::string> nodes; //!< In the order of the entry's ends.
    const NodePair* entry;                     //!< nullptr for `default_link`.
    const LinkConfig* config;
};

/// The nodes that one end of a link stands for.
std::vector<std::string>
NodesAtEnd(const Scenario& scenario, const std::string& end, const std::vector<std::string>& all)
{
    const auto site = scenario.topology.sites.find(end);
    auto nodes = site == scenario.topology.sites.end() ? std::vector<std::string>() : site->second;
    nodes.push_back(end);
    std::erase_if(nodes, [&all](const auto& node) { return !Contains(all, node); });
    return nodes;
}

std::map<NodePair, BuiltLink>
BuiltLinks(const Scenario& scenario)
{
    const auto& topology = scenario.topology;
    const auto nodes = scenario.NetworkNodes();
    std::map<NodePair, BuiltLink> built;
    const auto join = [&built](const std::vector<std::string>& firsts,
                               const std::vector<std::string>& seconds,
                               const NodePair* entry,
                               const LinkConfig& config) {
        for (const auto& first : firsts)
        {
            for (const auto& second : seconds)
            {
                if (first != second)
                {
                    built.try_emplace(MakeNodePair(first, second),
                                      BuiltLink{{first, second}, entry, &config});
                }
            }
        }
    };
    for (const bool ofSites : {false, true})
    {
        for (const auto& [ends, link] : scenario.links)
        {
            if (ofSites ==
                (topology.sites.contains(ends.first) || topology.sites.contains(ends.second)))
            {
                join(NodesAtEnd(scenario, ends.first, nodes),
                     NodesAtEnd(scenario, ends.second, nodes),
                     &ends,
                     link);
            }
        }
    }
    if (scenario.defaultLink && topology.routers.empty())
    {
        join(nodes, nodes, nullptr, *scenario.defaultLink);
    }
    else if (scenario.defaultLink)
    {
        for (const auto& site : topology.sites)
        {
            const auto inSite = NodesAtEnd(scenario, site.first, nodes);
            join(inSite, inSite, nullptr, *scenario.defaultLink);
        }
    }
    return built;
}

/// Routes and formulas need one delay. The link's own then applies until the trace has one.
void
UseMedianOfTrace(LinkConfig& link)
{
    std::vector<Duration> delays;
    for (const auto& step : link.trace)
    {
        if (step.change.delay)
        {
            delays.push_back(*step.change.delay);
        }
    }
    const auto hasDelayAtOnce =
        link.trace.front().at == Duration{0} && link.trace.front().change.delay;
    if (delays.empty() || (link.returnDelay && !hasDelayAtOnce))
    {
        return;
    }
    if (link.trace.front().at > Duration{0})
    {
        link.trace.insert(link.trace.begin(), TraceStep());
    }
    for (auto& step : link.trace)
    {
        step.change.delay = step.change.delay.value_or(link.delay);
    }
    const auto median = delays.begin() + std::ssize(delays) / 2;
    std::ranges::nth_element(delays, median);
    link.delay = *median;
    link.returnDelay.reset();
}

/// With both delay factors applied, and with `delay` from the lesser name to the greater.
LinkConfig
ConfigOf(const BuiltLink& built, double delayFactor)
{
    auto link = *built.config;
    const auto lengthen = [factor = delayFactor * link.delayFactor](Duration& delay) {
        delay = Duration(std::llround(static_cast<double>(delay.count()) * factor));
    };
    lengthen(link.delay);
    if (link.returnDelay)
    {
        lengthen(*link.returnDelay);
        if (built.entry != nullptr && built.nodes.second < built.nodes.first)
        {
            std::swap(link.delay, *link.returnDelay);
        }
    }
    for (auto& step : link.trace)
    {
        if (step.change.delay)
        {
            lengthen(*step.change.delay);
        }
    }
    if (!link.trace.empty())
    {
        UseMedianOfTrace(link);
    }
    link.delayFactor = 1;
    return link;
}

template <class Predicate>
bool
AnyWrittenLink(const Scenario& scenario, Predicate holds)
{
    return (scenario.defaultLink && holds(*scenario.defaultLink)) ||
           std::ranges::any_of(scenario.links,
                               [&](const auto& link) { return holds(link.second); });
}

/// Whether some link loses so many packets, but not all, that most losses end in a timeout. Real etcd's
/// throughput was closer to that of `message` at 5 % of loss, and to that of `tcp` at 10 %.
bool
HasHeavyLoss(const Scenario& scenario)
{
    constexpr double HEAVY_LOSS = 0.075;
    const auto isHeavy = [](std::optional<Share> loss) {
        return loss && loss->value > HEAVY_LOSS && loss->value < 1;
    };
    const auto hasHeavyLoss = [&isHeavy](const LinkConfig& link) {
        return isHeavy(link.loss) || std::ranges::any_of(link.trace, [&](const TraceStep& step) {
                   return isHeavy(step.change.loss);
               });
    };
    return AnyWrittenLink(scenario, hasHeavyLoss) ||
           std::ranges::any_of(scenario.faults, [&isHeavy](const FaultConfig& fault) {
               return isHeavy(fault.Find<Share>("loss"));
           });
}

bool
NeedsLine(const LinkConfig& link)
{
    return link.shared.value_or(false) || link.queueDiscipline != DROP_TAIL || !link.trace.empty();
}

/// Also the rates that its trace or a fault may give it.
DataRate
HighestRate(const LinkConfig& link, const std::vector<FaultConfig>& faults)
{
    auto highest = link.rate;
    for (const auto& step : link.trace)
    {
        highest = std::max(highest, step.change.rate.value_or(highest));
    }
    for (const auto& fault : faults)
    {
        highest = std::max(highest, fault.Find<DataRate>("rate").value_or(highest));
    }
    return highest;
}

/// For each node with a link. It takes the place of its fastest link's queue, so it has the same.
std::map<std::string, LineConfig>
DefaultInterfaces(const Scenario& scenario)
{
    std::map<std::string, LineConfig> interfaces;
    for (const auto& [ends, built] : BuiltLinks(scenario))
    {
        const LinkConfig link{.rate = HighestRate(*built.config, scenario.faults),
                              .queue = built.config->queue,
                              .queueDiscipline = built.config->queueDiscipline};
        const auto size = [](const LinkConfig& each) {
            return std::pair(each.rate, each.QueueLength());
        };
        for (const auto& node : {ends.first, ends.second})
        {
            if (!interfaces.contains(node) || size(link) > size(interfaces[node].link))
            {
                interfaces[node] = {.ends = {node, ""}, .link = link, .isDefaultInterface = true};
            }
        }
    }
    return interfaces;
}

} // namespace

std::vector<std::string>
Scenario::NetworkNodes() const
{
    auto nodes = Nodes();
    for (const auto& [flowName, flow] : background)
    {
        for (const auto& end : {flow.from, flow.to})
        {
            if (topology.sites.contains(end) && !Contains(nodes, end))
            {
                nodes.push_back(end);
            }
        }
    }
    nodes.insert(nodes.end(), topology.routers.begin(), topology.routers.end());
    return nodes;
}

std::map<NodePair, LinkConfig>
Scenario::AllLinks() const
{
    std::map<NodePair, LinkConfig> all;
    for (const auto& [ends, built] : BuiltLinks(*this))
    {
        all.emplace(ends, ConfigOf(built, delayFactor));
    }
    return all;
}

std::vector<LineConfig>
Scenario::AllLines() const
{
    // Flows can meet on any link if there are routers or background traffic.
    const bool everyLink = !topology.routers.empty() || !background.empty();
    std::map<NodePair, LineConfig> lines;
    if (everyLink || AnyWrittenLink(*this, NeedsLine))
    {
        for (const auto& [ends, built] : BuiltLinks(*this))
        {
            const bool isShared = built.entry != nullptr && built.config->shared.value_or(false);
            if (everyLink || NeedsLine(*built.config))
            {
                const auto& key = isShared ? *built.entry : ends;
                auto& line = lines[key];
                if (line.carries.empty())
                {
                    line = {key, ConfigOf(built, delayFactor)};
                }
                line.carries.push_back(isShared ? built.nodes : ends);
            }
        }
    }
    const auto implied =
        defaultInterfaces ? DefaultInterfaces(*this) : std::map<std::string, LineConfig>();
    for (const auto& node : Nodes())
    {
        // The workers of a site are one node here, but do not share one interface.
        const bool isGroup = node == WorkersNode(topology.SiteOf(node));
        for (const auto& owner : {node, topology.SiteOf(node), std::string("all")})
        {
            if (const auto found = interfaces.find(owner);
                found != interfaces.end() && (!isGroup || owner == node))
            {
                const auto& [rate, queue, discipline] = found->second;
                const LinkConfig link{.rate = rate, .queue = queue, .queueDiscipline = discipline};
                lines.try_emplace({node, ""}, LineConfig{{node, ""}, link});
            }
        }
        if (!isGroup && implied.contains(node))
        {
            lines.try_emplace({node, ""}, implied.at(node));
        }
    }
    std::vector<LineConfig> all;
    all.reserve(lines.size());
    for (auto& [ends, line] : lines)
    {
        all.push_back(std::move(line));
    }
    return all;
}

bool
Scenario::IsFullMesh() const
{
    const auto nodes = NetworkNodes().size();
    return 2 * AllLinks().size() == nodes * (nodes - 1);
}

Routes
Scenario::AllRoutes() const
{
    std::map<NodePair, Duration> delays;
    for (const auto& [ends, link] : AllLinks())
    {
        delays[ends] = link.MeanDelay();
    }
    return {NetworkNodes(), delays, {topology.routers.begin(), topology.routers.end()}};
}

std::map<NodePair, LinkConfig>
Scenario::LinksBetweenNodes() const
{
    const auto nodes = Nodes();
    auto all = AllLinks();
    std::erase_if(all, [&nodes](const auto& link) {
        return !Contains(nodes, link.first.first) || !Contains(nodes, link.first.second);
    });
    if (!topology.routers.empty())
    {
        const auto routes = AllRoutes();
        for (const auto& a : nodes)
        {
            for (const auto& b : nodes)
            {
                if (const auto delay = routes.Delay(a, b); a < b && delay)
                {
                    all.try_emplace({a, b}, LinkConfig{.delay = *delay});
                }
            }
        }
    }
    return all;
}

bool
Scenario::NetworkChanges() const
{
    return AnyWrittenLink(*this, [](const LinkConfig& link) { return !link.trace.empty(); }) ||
           std::ranges::any_of(background,
                               [](const auto& flow) { return !flow.second.IsEndless(); });
}

std::string
Scenario::WhatNeedsPackets() const
{
    if (std::ranges::any_of(background,
                            [](const auto& flow) { return flow.second.type == FlowConfig::BULK; }))
    {
        return "bulk flows";
    }
    const auto isActive = [](const auto& config) { return config.queueDiscipline != DROP_TAIL; };
    return AnyWrittenLink(*this, isActive) ||
                   std::ranges::any_of(interfaces,
                                       [&](const auto& each) { return isActive(each.second); })
               ? "queue disciplines other than drop-tail"
               : "";
}

std::string
Scenario::FirstTransport() const
{
    if (transport != AUTO_TRANSPORT)
    {
        return transport;
    }
    return WhatNeedsPackets().empty() && !HasHeavyLoss(*this) ? "message" : "tcp";
}

} // namespace etcdlab
