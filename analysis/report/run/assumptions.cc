// SPDX-License-Identifier: GPL-2.0-only
// The hardware and software that a run assumes, in words.
#include "analysis/output/text.h"
#include "analysis/report/run/run-text.h"
#include "model/base/contains.h"
#include "model/storage/disk-profile.h"
#include "model/storage/sync-times.h"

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
        DistinctAmongMembers(scenario, [](const MemberConfig& member) { return member.disk; });
    const auto [fastest, slowest] = std::ranges::minmax(disks, {}, FsyncP99Ms);
    const auto fsync = FsyncP99Ms(slowest) == 0
                           ? "no fsync latency"
                           : fmt::format("fsync p99 {} ms",
                                         output::SpanText(ThreeDigits(FsyncP99Ms(fastest)),
                                                          ThreeDigits(FsyncP99Ms(slowest))));
    const bool isProfile = std::ranges::any_of(
        DiskProfiles(), [&disks](const DiskProfile& each) { return each.config == disks.front(); });
    return fmt::format("{} ({})",
                       disks.size() > 1 ? "disks that differ by member"
                       : isProfile      ? disks.front().profile + " disk"
                                        : "custom disk",
                       fsync);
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
    return SpokenCount(cores.front(), "CPU core") +
           (cpus.size() > 1 ? " (their speed differs by member)" : "");
}

std::string
AssumedVersions(const Scenario& scenario)
{
    const auto versions =
        DistinctAmongMembers(scenario, [](const MemberConfig& member) { return member.version; });
    const bool upgrades = std::ranges::any_of(
        scenario.faults, [](const FaultConfig& fault) { return fault.type.name == "upgrade"; });
    return "etcd " + SpokenList(versions) + (upgrades ? " before the upgrade" : "");
}

/// A link that was forgotten looks the same as one that was left out.
std::string
AssumedRoutes(const Scenario& scenario)
{
    const auto links = scenario.AllLinks();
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

} // namespace

std::string
AssumptionsLine(const Scenario& scenario)
{
    return fmt::format(
        "{}, {}, {} transport, {}{}{}.",
        AssumedDisks(scenario),
        AssumedCpus(scenario),
        scenario.transport,
        AssumedVersions(scenario),
        AssumedRoutes(scenario),
        scenario.accounting == Accounting::ETCD ? "" : ", the thesis' model of a forwarded write");
}

} // namespace etcdlab::report
