// SPDX-License-Identifier: GPL-2.0-only
#include "helper/build-network.h"

#include "helper/random-streams.h"
#include "model/base/contains.h"

namespace etcdlab
{

void
BuildNetwork(const Scenario& scenario, Wan& wan)
{
    const auto nodes = scenario.NetworkNodes();
    for (const auto& name : nodes)
    {
        if (Contains(scenario.topology.routers, name))
        {
            wan.AddRouter(name);
        }
        else
        {
            wan.AddNode(name);
        }
    }
    auto links = scenario.AllLinks();
    for (const auto& line : scenario.AllLines())
    {
        wan.AddLine(line);
        for (const auto& [a, b] : line.carries)
        {
            auto& link = links.at(MakeNodePair(a, b));
            link.rate = {}; // packets queue in the line
            link.queue.reset();
        }
    }
    for (const auto& [ends, link] : links)
    {
        wan.AddLink(ends.first, ends.second, link);
    }
    if (2 * links.size() < nodes.size() * (nodes.size() - 1)) // a full mesh is never rerouted
    {
        wan.SetConvergence(scenario.topology.convergence.value_or(DEFAULT_CONVERGENCE));
    }
    wan.Install();
    wan.AssignStreams(LINK_STREAMS);
}

} // namespace etcdlab
