// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/scenario.h"

#include "model/base/contains.h"
#include "model/fault/fault-checks.h"
#include "model/workload/workload.h"

#include <algorithm>

namespace etcdlab
{

void
Scenario::Complete()
{
    member.Complete();
    for (auto& [memberName, config] : memberOverrides)
    {
        config.Complete();
    }
    client.tls = client.tls.value_or(true);
    const auto nodes = Nodes();
    for (auto& [site, inSite] : topology.sites)
    {
        if (!Contains(nodes, WorkersNode(site))) // a saved scenario still lists it
        {
            std::erase(inSite, WorkersNode(site));
        }
    }
    for (const auto& [site, count] : topology.workers)
    {
        if (!Contains(topology.sites[site], WorkersNode(site)))
        {
            topology.sites[site].push_back(WorkersNode(site));
        }
    }
    for (auto& [ends, link] : links)
    {
        const bool leavesSite = ends.first != ends.second && (topology.sites.contains(ends.first) ||
                                                              topology.sites.contains(ends.second));
        link.shared = leavesSite ? std::optional(link.shared.value_or(false)) : std::nullopt;
    }
    if (defaultLink)
    {
        defaultLink->shared.reset();
    }
    if (!topology.routers.empty())
    {
        topology.convergence = topology.convergence.value_or(DEFAULT_CONVERGENCE);
    }
}

bool
Scenario::HasOwnNetwork() const
{
    return transport == OWN_NETWORK;
}

bool
Scenario::HasLossyLink() const
{
    const auto isLossy = [](const auto& link) { return link.second.loss.value > 0; };
    // Runs ask this often, and building all links is slow.
    const bool statesLoss =
        (defaultLink && defaultLink->loss.value > 0) || std::ranges::any_of(links, isLossy);
    return statesLoss && std::ranges::any_of(AllLinks(), isLossy);
}

bool
Scenario::HasFaults() const
{
    return !faults.empty() || randomFaults;
}

bool
Scenario::HasOpenLoop() const
{
    return !kubernetes && workload.type.name != "replay" && workload.rate > 0;
}

bool
Scenario::HasScheduledEvents() const
{
    return HasFaults() || NetworkChanges();
}

Duration
Scenario::LastScheduledEvent() const
{
    constexpr Duration none{0};
    auto last = randomFaults ? randomFaults->until + randomFaults->forMax : none;
    const auto starts = NominalStarts(faults);
    for (std::size_t i = 0; i < faults.size(); ++i)
    {
        last = std::max(last, starts[i].at + faults[i].Lasts().value_or(none));
    }
    for (const auto& [flowName, flow] : background)
    {
        last = std::max(last, flow.at.value_or(none) + flow.lasts.value_or(none));
    }
    auto written = links;
    written[{}] = defaultLink.value_or(LinkConfig());
    for (const auto& [ends, link] : written)
    {
        last = std::max(last, link.trace.empty() ? none : link.trace.back().at);
    }
    return last;
}

bool
Scenario::HasSteadyState() const
{
    return !kubernetes && workload.type.name != "replay" && !HasScheduledEvents();
}

AutomaticConfig
Scenario::AutomaticLengths() const
{
    if (!automatic || workload.type.name == "replay")
    {
        return {};
    }
    if (kubernetes)
    {
        return {.count = automatic->count && HasScheduledEvents() &&
                         kubernetes->duration == kube::KubernetesConfig().duration};
    }
    const WorkloadConfig fresh;
    const auto countsFromWarmUp = [](const FaultConfig& fault) { return fault.since == "warmup"; };
    return {.count = automatic->count && workload.count == fresh.count &&
                     workload.duration == Duration{0} && !until,
            .warmup = automatic->warmup && !std::ranges::any_of(faults, countsFromWarmUp) &&
                      workload.warmup == (until ? WARMUP_UNTIL : fresh.warmup)};
}

bool
Scenario::LeavesLatencyToChance() const
{
    const auto all = AllLinks();
    const auto isRandom = [](const auto& link) {
        return link.second.loss.value > 0 || link.second.jitter > Duration(0);
    };
    return HasOwnNetwork() || leaderPolicy || FreeOfCharge().size() < 2 ||
           std::any_of(all.begin(), all.end(), isRandom) || !background.empty() ||
           MixedOperations(workload).size() != 1 ||
           (workload.rate > 0 && workload.arrivals != "even") ||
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
            return std::ranges::any_of(std::array{&m.disk, &m.WalDisk()}, [&](const auto* disk) {
                return disk->syncMax > none || !disk->syncTimes.empty() ||
                       disk->bandwidth.bitsPerSecond > 0;
            });
        }))
    {
        parts.emplace_back("disks");
    }
    if (free([&](const MemberConfig& m) { return !m.cpu.IsIdeal() || m.cpu.requestWakeup > none; }))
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
    for (const auto& [site, count] : topology.workers)
    {
        own.push_back(WorkersNode(site));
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
    auto nodes = TopologyRegistry::Make(topology.type)->ClientNodes(topology);
    std::erase_if(nodes, [this](const auto& node) { return Contains(topology.joining, node); });
    return nodes;
}

std::vector<std::string>
Scenario::AllApiServers() const
{
    auto nodes = ClientNodes();
    if (TopologyRegistry::Make(topology.type)->MembersAreLocal())
    {
        std::ranges::copy_if(topology.joining, std::back_inserter(nodes), [this](const auto& node) {
            return topology.apiServers.empty() || Contains(topology.apiServers, node);
        });
    }
    return nodes;
}

const MemberConfig&
Scenario::Member(const std::string& memberName) const
{
    const auto found = memberOverrides.find(memberName);
    return found == memberOverrides.end() ? member : found->second;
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

bool
Scenario::ProxySpreadsConnections() const
{
    return proxy && Endpoints() == "proxy" &&
           !Contains({"leader", "pinned"}, proxy->targetPolicy.name);
}

std::uint64_t
Scenario::Workers() const
{
    std::uint64_t sum = topology.workers.empty() && kubernetes ? kubernetes->nodes : 0;
    for (const auto& [site, count] : topology.workers)
    {
        sum += count;
    }
    return sum;
}

FaultScope
Scenario::Faultable() const
{
    std::set<NodePair> lines;
    for (const auto& [ends, link] : links)
    {
        if (link.shared.value_or(false))
        {
            lines.insert(ends);
        }
    }
    return {.nodes = Nodes(),
            .members = topology.members,
            .proxies = ProxyNodes(),
            .links = AllLinks(),
            .joining = topology.joining,
            .sites = topology.FailureDomains(),
            .routers = topology.routers,
            .lines = lines,
            .quorum = Quorum()};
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
