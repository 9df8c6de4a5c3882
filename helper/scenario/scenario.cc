// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/scenario.h"

#include "model/base/contains.h"
#include "model/workload/workload.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace etcdlab
{

namespace
{

/// The link between two nodes before any `delay_factor`; none if nothing joins them.
std::optional<LinkConfig>
LinkOf(const Scenario& scenario, const NodePair& nodes)
{
    const auto& links = scenario.links;
    if (const auto own = links.find(nodes); own != links.end())
    {
        return own->second;
    }
    const auto from = scenario.topology.SiteOf(nodes.first);
    const auto to = scenario.topology.SiteOf(nodes.second);
    const auto ofSites =
        from.empty() || to.empty() ? links.end() : links.find(MakeNodePair(from, to));
    if (ofSites == links.end())
    {
        return scenario.defaultLink;
    }
    auto link = ofSites->second;
    if (link.returnDelay && to < from)
    {
        std::swap(link.delay, *link.returnDelay); // the sites' names are in the other order
    }
    return link;
}

} // namespace

void
Scenario::Complete()
{
    member.Complete();
    for (auto& [memberName, config] : memberOverrides)
    {
        config.Complete();
    }
    client.tls = client.tls.value_or(kubernetes.has_value());
}

bool
Scenario::HasSteadyState() const
{
    return !kubernetes && faults.empty() && !randomFaults && workload.type.name != "replay";
}

AutomaticConfig
Scenario::AutomaticLengths() const
{
    if (!automatic || !HasSteadyState())
    {
        return {};
    }
    const WorkloadConfig fresh;
    return {automatic->count && workload.count == fresh.count && workload.duration == Duration{0} &&
                !until,
            automatic->warmup && workload.warmup == (until ? WARMUP_UNTIL : fresh.warmup)};
}

bool
Scenario::LeavesLatencyToChance() const
{
    const auto all = AllLinks();
    const auto isRandom = [](const auto& link) {
        return link.second.loss.value > 0 || link.second.jitter > Duration(0);
    };
    return FreeOfCharge().size() < 2 || std::any_of(all.begin(), all.end(), isRandom) ||
           MixedOperations(workload).size() != 1 || workload.arrivals != "even" ||
           workload.valueDistribution != "constant";
}

std::vector<std::string>
Scenario::FreeOfCharge() const
{
    const auto all = AllMembers();
    const auto free = [&](auto costs) {
        return std::none_of(
            all.begin(), all.end(), [&](const auto& each) { return costs(Member(each)); });
    };
    constexpr Duration none{0};
    std::vector<std::string> parts;
    if (free([&](const MemberConfig& m) {
            return m.disk.syncMax > none || !m.disk.syncTimes.empty();
        }))
    {
        parts.emplace_back("disks");
    }
    if (free([&](const MemberConfig& m) {
            return m.cpu.request > none || m.cpu.message > none || m.cpu.apply > none ||
                   m.cpu.requestWakeup > none;
        }))
    {
        parts.emplace_back("processors");
    }
    return parts;
}

std::vector<std::string>
Scenario::Nodes() const
{
    const auto members = AllMembers();
    auto nodes = topology.apiServers;
    std::erase_if(nodes, [&members](const auto& node) { return Contains(members, node); });
    nodes.insert(nodes.end(), members.begin(), members.end());
    auto own = proxy && !proxy->OnApiServers() ? proxy->listenAddress : std::vector<std::string>{};
    if (prometheus)
    {
        own.push_back(prometheus->node);
    }
    for (const auto& node : own)
    {
        if (!Contains(nodes, node))
        {
            nodes.push_back(node);
        }
    }
    return nodes;
}

std::vector<std::string>
Scenario::AllMembers() const
{
    auto all = topology.members;
    all.insert(all.end(), topology.joining.begin(), topology.joining.end());
    return all;
}

std::vector<std::string>
Scenario::ClientNodes() const
{
    return TopologyRegistry::Make(topology.type)->ClientNodes(topology);
}

const MemberConfig&
Scenario::Member(const std::string& memberName) const
{
    const auto found = memberOverrides.find(memberName);
    return found == memberOverrides.end() ? member : found->second;
}

std::map<NodePair, LinkConfig>
Scenario::AllLinks() const
{
    std::map<NodePair, LinkConfig> all;
    const auto nodes = Nodes();
    for (std::size_t i = 0; i < nodes.size(); ++i)
    {
        for (std::size_t j = i + 1; j < nodes.size(); ++j)
        {
            const auto ends = MakeNodePair(nodes[i], nodes[j]);
            if (const auto link = LinkOf(*this, ends))
            {
                all.emplace(ends, *link);
            }
        }
    }
    for (auto& [ends, link] : all)
    {
        const auto longer = [factor = delayFactor * link.delayFactor](Duration delay) {
            return Duration(std::llround(static_cast<double>(delay.count()) * factor));
        };
        link.delay = longer(link.delay);
        if (link.returnDelay)
        {
            link.returnDelay = longer(*link.returnDelay);
        }
        link.delayFactor = 1;
    }
    return all;
}

std::vector<std::string>
Scenario::ProxyNodes() const
{
    if (!proxy)
    {
        return {};
    }
    return proxy->OnApiServers() ? ClientNodes() : proxy->listenAddress;
}

FaultScope
Scenario::Faultable() const
{
    return {.nodes = Nodes(),
            .members = topology.members,
            .proxies = ProxyNodes(),
            .links = AllLinks(),
            .joining = topology.joining,
            .sites = topology.sites};
}

std::string
Scenario::Endpoints() const
{
    if (client.endpoints != "auto")
    {
        return client.endpoints;
    }
    return proxy                                                      ? "proxy"
           : TopologyRegistry::Make(topology.type)->MembersAreLocal() ? "local"
                                                                      : "all";
}

} // namespace etcdlab
