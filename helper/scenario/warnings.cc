// SPDX-License-Identifier: GPL-2.0-only
// Warns about settings that are allowed but probably not meant.
#include "helper/scenario/lost-endpoints.h"
#include "helper/scenario/read-scenario.h"
#include "helper/scenario/round-trips.h"
#include "model/raft/quorum-rule.h"
#include "model/storage/sync-times.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace etcdlab
{

namespace
{

/// etcd's tuning guide, "Time Parameters": the election timeout should be at least 10 round trips.
void
WarnOfTimeouts(const MemberConfig& member,
               const std::string& of,
               const RoundTrip& largest,
               std::vector<Warning>& warnings)
{
    const auto timeout = "the election timeout" + of + " (" + Format(member.electionTimeout) + ")";
    if (member.electionTimeout < 10 * largest.rtt)
    {
        warnings.push_back({"short-election-timeout",
                            timeout + " is less than 10 times the RTT between " + largest.first +
                                " and " + largest.second + " (" + Format(largest.rtt) +
                                "), the minimum that etcd's tuning guide recommends"});
    }
    if (member.electionTimeout % member.heartbeatInterval != Duration::zero())
    {
        warnings.push_back({"rounded-election-timeout",
                            timeout + " is not a multiple of the heartbeat interval (" +
                                Format(member.heartbeatInterval) + "), so etcd rounds it down"});
    }
}

void
WarnOfNoLeader(const Scenario& scenario, const RoundTrips& trips, std::vector<Warning>& warnings)
{
    if (!MembersThatCanLead(scenario).empty())
    {
        return;
    }
    auto least = Duration::max();
    for (const auto& name : scenario.topology.members)
    {
        least = std::min(least, trips.ToMajority(name));
    }
    warnings.push_back({"no-stable-leader",
                        "the cluster may never have a stable leader: a leader steps down unless a "
                        "quorum responds within the election timeout (" +
                            Format(scenario.member.electionTimeout) +
                            "), and every member has an RTT of " + Format(least) +
                            " or more to a quorum"});
}

void
WarnOfAllTimeouts(const Scenario& scenario, std::vector<Warning>& warnings)
{
    const RoundTrips trips(scenario);
    const auto largest = trips.Largest();
    WarnOfNoLeader(scenario, trips, warnings);
    if (scenario.memberOverrides.size() < scenario.topology.members.size())
    {
        WarnOfTimeouts(scenario.member, "", largest, warnings);
    }
    for (const auto& [name, member] : scenario.memberOverrides)
    {
        WarnOfTimeouts(member, " of " + name, largest, warnings);
    }
}

/// Warn about lost messages: here a follower's forward counts as an acknowledgement of an entry
/// that it does not have yet.
void
WarnOfAccounting(const Scenario& scenario, std::vector<Warning>& warnings)
{
    const auto links = scenario.AllLinks();
    const bool loses = std::any_of(
        links.begin(), links.end(), [](const auto& link) { return link.second.loss.value > 0; });
    if (scenario.accounting == Accounting::THESIS && loses)
    {
        warnings.push_back({"unsafe-accounting",
                            "accounting \"thesis\" is unsafe with packet loss: a committed entry "
                            "can be lost, which stops the run"});
    }
}

/// A node that was added to a scenario with sites, but to none of them, is as close to every site
/// as `default_link` says.
void
WarnOfNodesWithoutSite(const Scenario& scenario, std::vector<Warning>& warnings)
{
    const auto& topology = scenario.topology;
    std::set<std::string> nodes(topology.members.begin(), topology.members.end());
    nodes.insert(topology.apiServers.begin(), topology.apiServers.end());
    for (const auto& node : nodes)
    {
        const bool linked = std::ranges::any_of(scenario.links, [&node](const auto& link) {
            return link.first.first == node || link.first.second == node;
        });
        if (topology.sites.size() > 1 && topology.SiteOf(node).empty() && !linked)
        {
            warnings.push_back({"node-without-site",
                                node + " is in no site, so default_link connects it to all sites, "
                                       "however far apart they are: add it to topology.sites"});
        }
    }
}

void
WarnOfAssumedMedian(const Scenario& scenario, std::vector<Warning>& warnings)
{
    std::set<std::string> given;
    for (const auto& member : scenario.topology.members)
    {
        const auto& text = scenario.Member(member).WalDisk().syncTimes;
        if (!text.empty() && SyncTimes(text).LacksMedian() && given.insert(text).second)
        {
            warnings.push_back(
                {"assumed-disk-median",
                 "sync_times \"" + text +
                     "\" has no median, so every fsync is assumed to take at least " +
                     Format(SyncTimes(text).At(0)) + ": add p50"});
        }
    }
}

void
WarnOfProxy(const Scenario& scenario, const ProxyConfig& proxy, std::vector<Warning>& warnings)
{
    if (scenario.Endpoints() != "proxy")
    {
        warnings.push_back(
            {"unused-proxy",
             "no client uses the proxy: client.endpoints is \"" + scenario.Endpoints() + "\""});
    }
    const auto& targets = proxy.targets;
    if (proxy.targetPolicy.name == "leader" && !scenario.leader.empty() && !targets.empty() &&
        std::find(targets.begin(), targets.end(), scenario.leader) == targets.end())
    {
        warnings.push_back({"leader-not-a-target",
                            "the leader " + scenario.leader + " is not among the proxy's targets"});
    }
}

/// For each minor version of etcd, the oldest release that can be upgraded to the next one (etcd's
/// guides upgrade_3_5.md, upgrade_3_6.md and upgrade_3_7.md).
constexpr auto UPGRADABLE_SINCE = std::to_array<Release>({{3, 4, 0}, {3, 5, 32}, {3, 6, 11}});

/// Why etcd does not support an upgrade to `to` while a member runs `from`. Empty if it does.
std::string
UpgradeObstacle(const std::string& member, Release from, Release to)
{
    for (const auto& needed : UPGRADABLE_SINCE)
    {
        if (needed.minor + 1 == to.minor && from < needed)
        {
            return "etcd supports an upgrade to " + FormatMinor(to) +
                   " only when all members run " + Format(needed) + " or later, but " + member +
                   " runs " + Format(from) +
                   ": the simulated upgrade succeeds, but a real one may fail";
        }
    }
    return "";
}

/// Warns of the first upgrade that etcd does not support.
void
WarnOfUpgrades(const Scenario& scenario, std::vector<Warning>& warnings)
{
    const auto releaseOf = [](const std::string& version) {
        return ReleaseIn(FindEtcdVersion(version).release).value_or(Release{});
    };
    std::map<std::string, Release> running;
    for (const auto& name : scenario.topology.members)
    {
        running[name] = releaseOf(scenario.Member(name).version);
    }
    auto faults = scenario.faults;
    std::ranges::stable_sort(faults, {}, &FaultConfig::at);
    for (const auto& fault : faults)
    {
        if (HasEffect(fault.type.name, {FaultEffect::REMOVES_MEMBER}))
        {
            running.erase(fault.Target());
        }
        if (!HasEffect(fault.type.name, {FaultEffect::CHANGES_VERSION}))
        {
            continue;
        }
        const auto to = releaseOf(fault.Find<std::string>("version").value_or(""));
        const auto target = running.find(fault.Target());
        const bool isPatch = target != running.end() && target->second.minor >= to.minor;
        for (const auto& [name, from] : running)
        {
            if (auto obstacle = UpgradeObstacle(name, from, to); !isPatch && !obstacle.empty())
            {
                warnings.push_back({"unsupported-upgrade", std::move(obstacle)});
                return;
            }
        }
        if (target == running.end()) // as with "leader", the versions are unknown from here on
        {
            return;
        }
        target->second = to;
    }
}

bool
RewindsRevision(const FaultConfig& fault)
{
    return HasEffect(fault.type.name, {FaultEffect::RESTORES_SNAPSHOT}) &&
           fault.Find<std::uint64_t>("bump_revision").value_or(0) == 0;
}

} // namespace

std::vector<Warning>
CodedScenarioWarnings(const Scenario& scenario, bool ofTimeouts)
{
    std::vector<Warning> warnings;
    const auto& members = scenario.topology.members;
    const auto count = members.size();
    if (const auto rule = scenario.Quorum(); rule.IsFlexible())
    {
        warnings.push_back(
            {"flexible-quorum",
             "this is not etcd's behaviour: a commit needs " +
                 std::to_string(rule.ToCommit(count)) + " of " + std::to_string(count) +
                 " members and an election " + std::to_string(rule.ToElect(count)) +
                 (rule.Intersects(count)
                      ? ""
                      : ", which do not intersect, so acknowledged writes can be lost")});
    }
    else if (count > 1 && QuorumRule().Tolerated(count) == QuorumRule().Tolerated(count - 1))
    {
        const auto survive = [](std::size_t voters) {
            const auto failures = QuorumRule().Tolerated(voters);
            return std::to_string(voters) + " members survive " +
                   (failures == 0 ? "no" : std::to_string(failures)) +
                   (failures > 1 ? " failures" : " failure");
        };
        warnings.push_back(
            {"even-members",
             survive(count) + ", and " + survive(count + 1) + ": etcd recommends an odd number"});
    }
    for (const auto& note : scenario.readerNotes)
    {
        warnings.push_back({"reader-note", note});
    }
    WarnOfUpgrades(scenario, warnings);
    if (scenario.HasOwnNetwork()) // the others need links, or the same endpoints for all clients
    {
        WarnOfAssumedMedian(scenario, warnings);
        return warnings;
    }
    if (ofTimeouts)
    {
        WarnOfAllTimeouts(scenario, warnings);
    }
    WarnOfNodesWithoutSite(scenario, warnings);
    WarnOfAssumedMedian(scenario, warnings);
    WarnOfAccounting(scenario, warnings);
    if (const auto& cluster = scenario.kubernetes; cluster &&
                                                   cluster->nodes != scenario.Workers() &&
                                                   cluster->nodes != kube::KubernetesConfig().nodes)
    {
        warnings.push_back({"unused-nodes",
                            "kubernetes.nodes has no effect, because topology.workers specifies " +
                                std::to_string(scenario.Workers()) + " workers"});
    }
    if (scenario.proxy)
    {
        WarnOfProxy(scenario, *scenario.proxy, warnings);
    }
    for (const auto& message : LostEndpoints(scenario))
    {
        warnings.push_back({"lost-endpoints", message});
    }
    if (scenario.kubernetes && std::ranges::any_of(scenario.faults, RewindsRevision))
    {
        warnings.push_back({"no-revision-bump",
                            "after restore-snapshot, the API servers' caches keep objects that are "
                            "gone and miss changes, so controllers act on old data. Add "
                            "bump_revision: 1000000000 to the fault"});
    }
    return warnings;
}

std::vector<std::string>
ScenarioWarnings(const Scenario& scenario, bool ofTimeouts)
{
    std::vector<std::string> messages;
    for (const auto& warning : CodedScenarioWarnings(scenario, ofTimeouts))
    {
        messages.push_back(warning.message);
    }
    return messages;
}

} // namespace etcdlab
