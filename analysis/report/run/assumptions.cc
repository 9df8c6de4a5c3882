// SPDX-License-Identifier: GPL-2.0-only
// The hardware and software that a run assumes, in words.
#include "analysis/output/text.h"
#include "analysis/report/run/run-text.h"
#include "helper/scenario/control-plane.h"
#include "model/base/contains.h"
#include "model/fault/member-change.h"
#include "model/storage/disk-profile.h"
#include "model/storage/sync-times.h"
#include "model/workload/workload.h"

#include <algorithm>
#include <set>

namespace etcdlab::report
{
namespace
{

/// The distinct values of a property among the members, in ascending order.
template <class Property>
auto
DistinctAmongMembers(const Scenario& scenario, Property property)
{
    std::set<decltype(property(scenario.member))> values;
    for (const auto& name : scenario.AllMembers())
    {
        values.insert(property(scenario.Member(name)));
    }
    if (values.empty())
    {
        values.insert(property(scenario.member));
    }
    return std::vector(values.begin(), values.end());
}

double
FsyncP99Ms(const DiskConfig& disk)
{
    constexpr double SHARE = 0.99;
    return disk.syncTimes.empty()
               ? Milliseconds(disk.syncMin) + SHARE * Milliseconds(disk.syncMax - disk.syncMin)
               : Milliseconds(SyncTimes(disk.syncTimes).At(SHARE));
}

std::string
AssumedDisks(const Scenario& scenario)
{
    const auto disks =
        DistinctAmongMembers(scenario, [](const MemberConfig& member) { return member.WalDisk(); });
    const auto [fastest, slowest] = std::ranges::minmax(disks, {}, FsyncP99Ms);
    const auto fsync = FsyncP99Ms(slowest) == 0
                           ? "no fsync latency"
                           : fmt::format("fsync p99 {} ms",
                                         output::SpanText(ThreeDigits(FsyncP99Ms(fastest)),
                                                          ThreeDigits(FsyncP99Ms(slowest))));
    const bool isProfile = std::ranges::any_of(
        DiskProfiles(), [&disks](const DiskProfile& each) { return each.config == disks.front(); });
    const bool hasTail =
        std::ranges::any_of(disks, [](const DiskConfig& disk) { return !disk.syncTimes.empty(); });
    const std::string profile = isProfile ? disks.front().profile : "custom";
    const auto& first = scenario.Member(scenario.topology.members.front());
    const auto name = first.walDisk ? first.disk.profile + " data disk, " + profile + " WAL disk"
                                    : profile + " disk";
    return fmt::format("{} ({}{})",
                       disks.size() > 1 ? "disks that differ by member" : name,
                       fsync,
                       hasTail ? "; slow fsyncs do not come in bursts" : "");
}

std::string
AssumedCpus(const Scenario& scenario)
{
    if (Contains(scenario.FreeOfCharge(), "processors"))
    {
        return "ideal CPU (no processing time)";
    }
    const auto cores =
        DistinctAmongMembers(scenario, [](const MemberConfig& member) { return member.cpu.cores; });
    if (cores.size() > 1)
    {
        return fmt::format("{} to {} CPU cores", cores.front(), cores.back());
    }
    const auto cpus =
        DistinctAmongMembers(scenario, [](const MemberConfig& member) { return member.cpu; });
    const bool isBuiltIn = cpus == std::vector{CpuConfig{.cores = cores.front()}};
    return SpokenCount(cores.front(), isBuiltIn ? "uncalibrated CPU core" : "CPU core") +
           (cpus.size() > 1 ? " (their speed differs by member)" : "");
}

std::string
AssumedVersions(const Scenario& scenario)
{
    const auto versions =
        DistinctAmongMembers(scenario, [](const MemberConfig& member) { return member.version; });
    const bool upgrades = std::ranges::any_of(scenario.faults, [](const FaultConfig& fault) {
        return HasEffect(fault.type.name, {FaultEffect::CHANGES_VERSION});
    });
    return (scenario.distribution ? "the defaults of " + *scenario.distribution + ", " : "") +
           "etcd " + SpokenList(versions) + (upgrades ? " before the upgrade" : "");
}

/// A link that was forgotten looks the same as one that was left out.
std::string
AssumedRoutes(const Scenario& scenario)
{
    const auto links = scenario.LinksBetweenNodes();
    std::vector<std::string> pairs;
    for (const auto& a : scenario.topology.members)
    {
        for (const auto& b : scenario.topology.members)
        {
            if (a < b && !links.contains(MakeNodePair(a, b)))
            {
                pairs.push_back(a + "-" + b);
            }
        }
    }
    return pairs.empty() ? ""
                         : ", routing through other nodes for " + SpokenList(pairs) + " (no link)";
}

/// What the result rests on, although the scenario may not spell it out.
std::string
AssumedNetwork(const Scenario& scenario)
{
    const auto& topology = scenario.topology;
    std::vector<std::string> unshared;
    for (const auto& [ends, link] : scenario.links)
    {
        if (link.shared == false && link.rate != LinkConfig().rate)
        {
            unshared.push_back(ends.first + "-" + ends.second);
        }
    }
    std::vector<std::string> bypasses;
    for (const auto& [ends, link] : scenario.links)
    {
        const auto line = scenario.links.find(
            MakeNodePair(topology.SiteOf(ends.first), topology.SiteOf(ends.second)));
        if (line != scenario.links.end() && line->second.shared == true)
        {
            bypasses.push_back(ends.first + "-" + ends.second);
        }
    }
    std::optional<Duration> traceEnd;
    for (const auto& line : scenario.AllLines())
    {
        if (const auto& trace = line.link.trace; !trace.empty())
        {
            traceEnd = std::min(traceEnd.value_or(Duration::max()), trace.back().at);
        }
    }
    const auto cutsLinks = [](const FaultConfig& fault) {
        return HasEffect(fault.type.name, {FaultEffect::CUTS_LINKS});
    };
    const bool reroutes =
        (scenario.randomFaults || std::ranges::any_of(scenario.faults, cutsLinks)) &&
        !scenario.IsFullMesh();
    std::string text;
    text += unshared.empty() ? ""
                             : ", the full rate of " + SpokenList(unshared) +
                                   " for each pair of nodes (not shared)";
    text += bypasses.empty()
                ? ""
                : ", a private link next to the shared link for " + SpokenList(bypasses);
    text += topology.estimatedDelays
                ? ", delays from great-circle distances (real fibre routes are longer)"
                : "";
    text += reroutes ? ", rerouting after " +
                           SpokenTime(topology.convergence.value_or(DEFAULT_CONVERGENCE))
                     : "";
    text += traceEnd ? ", the last row of a trace from " + SpokenTime(*traceEnd) + " on" : "";
    return text;
}

std::string
AssumedKubernetes(const Scenario& scenario)
{
    if (!scenario.kubernetes)
    {
        return "";
    }
    const auto& config = *scenario.kubernetes;
    std::string text = ", Kubernetes " + config.version;
    if (ProbesApi(scenario) && scenario.ClientNodes().size() > 1)
    {
        const auto holder = ControlPlaneNodes(scenario, "").front();
        const bool dependsOnLeader =
            std::ranges::any_of(scenario.ClientNodes(), [&](const auto& leader) {
                return ControlPlaneNodes(scenario, leader).front() != holder;
            });
        text += ", the leader-election leases initially on " +
                (dependsOnLeader ? "the node of etcd's leader" : holder) +
                (config.loadBalancer.IsVirtualIp()
                     ? " with the virtual IP (which needs one layer-2 network)"
                     : ", a load balancer that never fails");
    }
    if (ProbesApi(scenario) && !scenario.topology.workers.empty() && !config.nodeController.zones)
    {
        text += ", no zone labels";
    }
    return text + (config.apiServer.separateEvents
                       ? ", events in a second etcd cluster that responds at once"
                       : "");
}

/// Empty if a Kubernetes cluster or a request trace is the load.
std::string
AssumedLoad(const Scenario& scenario)
{
    const auto& load = scenario.workload;
    const auto clients = scenario.ClientNodes().size();
    if (scenario.kubernetes || load.type.name == "replay")
    {
        return "";
    }
    if (load.rate == 0)
    {
        return SpokenCount(load.concurrency, "request") + " in flight" +
               (clients > 1 ? " per API server, " : ", ");
    }
    const bool isEven = load.arrivals == "even";
    return fmt::format("{} requests/s ({}{}{}), ",
                       output::Grouped(ThreeDigits(load.rate * static_cast<double>(clients))),
                       isEven ? "evenly spaced" : "Poisson",
                       load.burst > 1 ? fmt::format(", {} at a time", load.burst) : "",
                       isEven && !load.staggered && clients > 1 ? ", API servers in step" : "");
}

std::string
AssumedStartDelay(const Scenario& scenario)
{
    for (const auto& fault : scenario.faults)
    {
        const FaultScope scope{{}, scenario.topology.members, {}, {}};
        if (const auto delay = StartDelay(fault, scope);
            delay > Duration{0} && !fault.Find<Duration>("start_after"))
        {
            return ", " + SpokenTime(delay) + " until an added member starts (start_after)";
        }
    }
    return "";
}

std::string
AssumedKeys(const Scenario& scenario)
{
    const bool compares =
        !scenario.kubernetes && Contains(MixedOperations(scenario.workload), "txn");
    return std::string(scenario.workload.startsEmpty
                           ? ", no value in keys that the run has not yet written"
                           : "") +
           (compares ? ", no conflict for a transaction on a key that the run has not yet written"
                     : "");
}

std::string
AssumedLeadership(const Scenario& scenario)
{
    std::string text;
    if (const auto& policy = scenario.leaderPolicy)
    {
        text += fmt::format(", the leader policy {} from {} before the first request",
                            policy->type.name,
                            SpokenTime(policy->HeadStart()));
    }
    return text +
           (scenario.Quorum().IsFlexible() ? ", flexible quorums (not etcd's behaviour)" : "");
}

} // namespace

std::string
AssumptionsLine(const Scenario& scenario, const std::string& transport)
{
    const auto& used = transport.empty() ? scenario.transport : transport;
    return fmt::format(
        "{}{}, {}, {}, {}{}{}{}{}{}{}{}{}.",
        AssumedLoad(scenario),
        AssumedDisks(scenario),
        AssumedCpus(scenario),
        AssumedVersions(scenario),
        scenario.client.tls == true ? "TLS" : "no TLS",
        used == Scenario::AUTO_TRANSPORT ? "" : ", " + used + " transport",
        AssumedLeadership(scenario),
        AssumedKubernetes(scenario),
        AssumedKeys(scenario),
        AssumedStartDelay(scenario),
        AssumedRoutes(scenario),
        AssumedNetwork(scenario),
        scenario.accounting == Accounting::ETCD ? "" : ", the thesis' model of a forwarded write");
}

} // namespace etcdlab::report
