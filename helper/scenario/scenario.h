// SPDX-License-Identifier: GPL-2.0-only
// A scenario: everything that a run depends on, as plain data. No ns-3.
#pragma once

#include "helper/scenario/until-config.h"
#include "helper/topology/topology.h"
#include "model/base/routes.h"
#include "model/client/client-config.h"
#include "model/etcd/member-config.h"
#include "model/fault/fault-type.h"
#include "model/kubernetes/kubernetes-config.h"
#include "model/monitoring/prometheus-config.h"
#include "model/proxy/proxy-config.h"
#include "model/raft/types.h"
#include "model/transport/link-config.h"
#include "model/workload/workload-config.h"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// The name in scenario files.
constexpr const char*
NameOf(Accounting accounting)
{
    return accounting == Accounting::ETCD ? "etcd" : "thesis";
}

struct Scenario
{
    std::string name;        //!< by default the file's name without directory and ".json"
    std::string description; //!< what the scenario shows, one line
    std::string defaults;    //!< the release whose defaults it was written for; empty: this one
    std::uint64_t seed = 1;
    Accounting accounting = Accounting::ETCD;
    std::string transport = "tcp"; //!< a registered transport: "tcp", "message"
    TopologyConfig topology;
    std::optional<PrometheusConfig> prometheus;
    std::map<NodePair, LinkConfig> links;  //!< between two nodes, or between or in sites
    std::optional<LinkConfig> defaultLink; //!< for every pair of nodes without a link of its own
    double delayFactor = 1; //!< multiplies the delays of all links, in both directions
    std::string leader;     //!< leads from the start; empty: the members elect one
    MemberConfig member;    //!< the settings of every member…
    std::map<std::string, MemberConfig>
        memberOverrides; //!< …except these, which are already merged with `member`
    ClientConfig client;
    std::optional<ProxyConfig> proxy;
    WorkloadConfig workload;
    std::optional<kube::KubernetesConfig> kubernetes; //!< if set, it replaces the workload
    std::vector<FaultConfig> faults;
    std::optional<RandomFaultsConfig> randomFaults;
    std::vector<PolicyConfig> metrics; //!< registered metrics that this run also computes
    std::optional<UntilConfig> until = {}; //!< RunScenario applies it, as it does `metrics`
    std::optional<AutomaticConfig> automatic = {}; //!< Likewise. The reader sets it.

    bool operator==(const Scenario&) const = default;

    /// Set what is unset and depends on other settings, so that the effective scenario shows it.
    void Complete();
    /// The parts of members that cost no time at any of them: "disks", "processors".
    std::vector<std::string> FreeOfCharge() const;
    /// Whether latencies depend on random numbers, or on disks and processors, whose work comes in bursts.
    bool LeavesLatencyToChance() const;
    /// Whether its load goes on as it begins: it has no faults, Kubernetes cluster or logged requests.
    bool HasSteadyState() const;

    /// What of `automatic` applies. A length that a program has changed is fixed.
    AutomaticConfig AutomaticLengths() const;

    /// The names of all nodes: API servers, members, then the proxies' and Prometheus' own nodes.
    std::vector<std::string> Nodes() const;
    /// The names of the initial members and of those that may join.
    std::vector<std::string> AllMembers() const;
    /// The nodes on which clients run.
    std::vector<std::string> ClientNodes() const;
    /// The settings of one member.
    const MemberConfig& Member(const std::string& name) const;
    /// What `client.endpoints` means in this scenario: "all", "local" or "proxy".
    std::string Endpoints() const;
    /// All links as they are built: between nodes, with both `delay_factor`s applied. Two nodes have the
    /// link that names them, else that of their sites, else `default_link`.
    std::map<NodePair, LinkConfig> AllLinks() const;
    /// The nodes that have a proxy.
    std::vector<std::string> ProxyNodes() const;
    /// What faults can strike.
    FaultScope Faultable() const;
};

/// The order matters: nodes are read before the links that refer to them.
template <class Visitor>
void
Describe(Visitor& v, Scenario& c)
{
    v.Field("name", c.name, {.help = "by default the file's name; not inherited by extends"});
    v.Field("description",
            c.description,
            {.help = "what the scenario shows, in one line; not inherited by extends"});
    v.Field("defaults",
            c.defaults,
            {.help = "the release of etcdlab whose defaults fill in what the scenario does not "
                     "say; empty: the one that runs it",
             .choices = {"", "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"}});
    v.Field("seed", c.seed, {.help = "chooses the run's random numbers"});
    v.Field(
        "accounting",
        c.accounting,
        {.help =
             "how a forwarded proposal counts: etcd, as in etcd; thesis, also as the forwarding "
             "follower's own acknowledgement"});
    v.Field("transport",
            c.transport,
            {.help = "what carries bytes: tcp, packet by packet; tcp-bbr, with BBR instead of "
                     "CUBIC; message, TCP's timing without "
                     "packets, for sweeps",
             .kind = "transport"});
    v.Group("topology", c.topology, {.help = "which nodes there are"});
    v.Optional("prometheus",
               c.prometheus,
               {.help = "a Prometheus server that scrapes the members; null: none"});
    v.Optional(
        "proxy", c.proxy, {.help = "the TCP proxy between API servers and members; null: none"});
    v.Links("links",
            c.links,
            {.help = "links by the names of two nodes, as in \"api-e1\", or of two sites: between "
                     "all their nodes, and \"fra-fra\" inside one; what one does not name is as in "
                     "default_link; null removes one that a scenario which is extended has"});
    v.Optional("default_link",
               c.defaultLink,
               {.help =
                    "the link between any two nodes that no other link joins; without delay and "
                    "rtt, only what all links are like; null: none"});
    v.Field("delay_factor",
            c.delayFactor,
            {.help = "all links' delays are so many times as long as they say",
             .min = 0.001,
             .max = 1000});
    v.Field(
        "leader",
        c.leader,
        {.help = "the member that leads from the start; empty: they elect one", .kind = "member"});
    v.Group("member", c.member, {.help = "the settings of every member"});
    v.Overrides(
        "member_overrides",
        c.memberOverrides,
        c.member,
        {.help = "settings of single members, by name, where they differ from the common ones"});
    v.Group("client", c.client, {.help = "how an API server's etcd client spreads its calls"});
    v.Group("workload", c.workload, {.help = "the load that API servers put on etcd"});
    v.Optional("until",
               c.until,
               {.help =
                    "the run ends when latencies are known well enough, at the latest after "
                    "workload.count; workload.warmup is then 6 unless given; null: at that count",
                .unwrittenIfUnset = true});
    v.Optional("automatic",
               c.automatic,
               {.help = "records in a saved scenario that workload.count or workload.warmup was "
                        "not given; null: both are fixed",
                .unwrittenIfUnset = true});
    v.Optional(
        "kubernetes",
        c.kubernetes,
        {.help = "a Kubernetes cluster, whose API servers take the workload's place; null: none"});
    v.List("faults", c.faults, {.help = "what goes wrong, and when"});
    v.Optional("random_faults",
               c.randomFaults,
               {.help = "faults drawn at random, besides those of the list; null: none"});
    v.Policies("metrics",
               c.metrics,
               {.help = "further figures for summary.json, by name", .kind = "metric"});
}

} // namespace etcdlab
