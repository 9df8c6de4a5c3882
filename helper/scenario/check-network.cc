// SPDX-License-Identifier: GPL-2.0-only
// Checks a scenario's routers, links, interfaces and background flows.
#include "helper/scenario/checks.h"
#include "model/base/contains.h"

#include <set>

namespace etcdlab
{

namespace
{

/// Each pair of nodes has three of the million random streams of links (Wan::AssignStreams).
constexpr std::size_t MOST_NETWORK_NODES = 800;

/// A link that joins any nodes of a kind has no direction that it could have another delay in.
void
CheckSymmetric(const Scenario& scenario, const Document& document)
{
    if (scenario.defaultLink && scenario.defaultLink->returnDelay)
    {
        document.Fail("/default_link/return_delay",
                      "the default link has the same delay in both directions: define an "
                      "asymmetric link under links");
    }
    for (const auto& [ends, link] : scenario.links)
    {
        if (ends.first == ends.second && link.returnDelay)
        {
            document.Fail(Below("/links", ends.first + "-" + ends.second) + "/return_delay",
                          "a link within a site has the same delay in both directions");
        }
    }
}

void
CheckRouters(const Scenario& scenario, const Document& document)
{
    const auto nodes = scenario.Nodes();
    const auto& routers = scenario.topology.routers;
    std::set<std::string> seen;
    for (std::size_t i = 0; i < routers.size(); ++i)
    {
        const auto& name = routers[i];
        const auto at = Below("/topology/routers", std::to_string(i));
        if (!IsSiteName(name))
        {
            document.Fail(at,
                          Mismatch("a router name of up to 63 characters that begins and ends "
                                   "with a letter or digit",
                                   Quoted(name)));
        }
        if (Contains(nodes, name) || scenario.topology.sites.contains(name))
        {
            document.Fail(at,
                          std::string(Contains(nodes, name) ? "a node" : "a site") +
                              " has the same name as the router " + Quoted(name) +
                              ", so links would be ambiguous: rename it");
        }
        if (!seen.insert(name).second)
        {
            document.Fail(at, "router " + name + " is given twice");
        }
    }
    if (const auto count = scenario.NetworkNodes().size(); count > MOST_NETWORK_NODES)
    {
        document.Fail(
            "/topology/routers",
            Mismatch("at most " + std::to_string(MOST_NETWORK_NODES) + " nodes and routers",
                     std::to_string(count)));
    }
}

void
CheckFlow(const FlowConfig& flow,
          const std::vector<std::string>& places,
          const Document& document,
          const std::string& at)
{
    for (const auto& [key, end] : {std::pair{"from", flow.from}, {"to", flow.to}})
    {
        if (end.empty())
        {
            document.Fail(at, std::string("a flow needs ") + key + ": expected a node or a site");
        }
        if (!Contains(places, end))
        {
            document.Fail(Below(at, key), Unknown("node or site", end, places));
        }
    }
    if (flow.from == flow.to)
    {
        document.Fail(Below(at, "to"), "from and to are the same, so the flow would use no link");
    }
    const bool isUdp = flow.type == FlowConfig::UDP;
    for (const auto& [key, isForeign] : {std::pair{"size", isUdp && flow.size},
                                         {"connections", isUdp && flow.connections},
                                         {"on", !isUdp && flow.on},
                                         {"off", !isUdp && flow.off}})
    {
        if (isForeign)
        {
            document.Fail(Below(at, key), "has no effect on a flow of type " + Quoted(flow.type));
        }
    }
    if (isUdp && !flow.rate)
    {
        document.Fail(at, "a flow of type \"udp\" needs a rate, such as \"10Mbps\"");
    }
    if (flow.on.has_value() != flow.off.has_value())
    {
        document.Fail(at, Mismatch("both on and off", flow.on ? "only on" : "only off"));
    }
}

void
CheckFlowsAndInterfaces(const Scenario& scenario, const Document& document)
{
    auto places = scenario.Nodes();
    for (const auto& site : scenario.topology.sites)
    {
        places.push_back(site.first);
    }
    if (scenario.background.size() > MOST_BACKGROUND_FLOWS)
    {
        document.Fail("/background",
                      Mismatch("at most " + std::to_string(MOST_BACKGROUND_FLOWS) + " flows",
                               std::to_string(scenario.background.size())));
    }
    for (const auto& [name, flow] : scenario.background)
    {
        CheckFlow(flow, places, document, Below("/background", name));
    }
    places.emplace_back("all");
    for (const auto& interface : scenario.interfaces)
    {
        if (!Contains(places, interface.first))
        {
            document.Fail(Below("/interfaces", interface.first),
                          Unknown("node or site", interface.first, places));
        }
    }
}

void
CheckReachable(const Scenario& scenario, const Document& document)
{
    const auto routes = scenario.AllRoutes();
    const auto check = [&](const std::string& a, const std::string& b) {
        if (!routes.Delay(a, b) || !routes.Delay(b, a))
        {
            document.Fail("/links",
                          "no route between " + a + " and " + b +
                              (scenario.topology.routers.empty()
                                   ? ": connect them with a link, directly or through other nodes, "
                                     "or set default_link"
                                   : ": connect each node or its site to a router, and the routers "
                                     "to each other"));
        }
    };
    const auto nodes = scenario.Nodes();
    const std::set<std::string> sorted(nodes.begin(), nodes.end());
    for (auto a = sorted.begin(); a != sorted.end(); ++a)
    {
        for (auto b = std::next(a); b != sorted.end(); ++b)
        {
            check(*a, *b);
        }
    }
    for (const auto& [name, flow] : scenario.background)
    {
        check(flow.from, flow.to);
    }
}

} // namespace

void
CheckNetwork(const Scenario& scenario, const Document& document)
{
    CheckSymmetric(scenario, document);
    CheckRouters(scenario, document);
    CheckFlowsAndInterfaces(scenario, document);
    CheckReachable(scenario, document);
    if (const auto what = scenario.WhatNeedsPackets();
        scenario.transport == "message" && !what.empty())
    {
        document.Fail("/transport",
                      "the transport \"message\" cannot model " + what +
                          ": expected \"auto\" or \"tcp\"");
    }
}

} // namespace etcdlab
