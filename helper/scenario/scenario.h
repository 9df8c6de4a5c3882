// SPDX-License-Identifier: GPL-2.0-only
// A scenario: everything that a run depends on, as plain data. No ns-3.
#pragma once

#include "helper/scenario/failure-rate.h"
#include "helper/scenario/until-config.h"
#include "helper/topology/topology.h"
#include "model/base/contains.h"
#include "model/base/routes.h"
#include "model/client/client-config.h"
#include "model/etcd/member-config.h"
#include "model/fault/fault-type.h"
#include "model/kubernetes/kubernetes-config.h"
#include "model/leader-policy/leader-policy-config.h"
#include "model/monitoring/prometheus-config.h"
#include "model/proxy/proxy-config.h"
#include "model/raft/types.h"
#include "model/transport/flow-config.h"
#include "model/transport/line-config.h"
#include "model/workload/workload-config.h"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// Kubernetes' objective for API calls on single objects (SIG Scalability's API call latency SLO).
inline constexpr Duration DEFAULT_DEADLINE = std::chrono::seconds(1);

/// The name in scenario files.
constexpr const char*
NameOf(Accounting accounting)
{
    return accounting == Accounting::ETCD ? "etcd" : "thesis";
}

struct Scenario
{
    /// The `transport` of a scenario that describes the applications of a user's ns-3 program.
    static constexpr const char* OWN_NETWORK = "ns-3";
    /// The `transport` with which RunScenario chooses one.
    static constexpr const char* AUTO_TRANSPORT = "auto";
    /// The `leader` of a file that asks for one election by chance.
    static constexpr const char* ELECTED = "elected";

    std::string name;        //!< by default the file's name without directory and ".json"
    std::string description; //!< what the scenario shows, one line
    std::string defaults;    //!< the release whose defaults it was written for; empty: this one
    std::uint64_t seed = 1;
    Accounting accounting = Accounting::ETCD;
    std::string transport = AUTO_TRANSPORT; //!< a registered transport: "tcp", "message"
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
    std::vector<PolicyConfig> metrics;     //!< registered metrics that this run also computes
    std::optional<UntilConfig> until = {}; //!< RunScenario applies it, as it does `metrics`
    std::optional<AutomaticConfig> automatic = {};          //!< Likewise. The reader sets it.
    std::map<std::string, InterfaceConfig> interfaces = {}; //!< By node, site or "all".
    std::map<std::string, FlowConfig> background = {};      //!< By the flow's name.
    std::optional<Duration> deadline = {};                  //!< If unset, DEFAULT_DEADLINE.
    std::vector<std::string> objectives = {};               //!< Only commands check them.
    std::map<std::string, FailureRate> failureRates = {};   //!< By kind of failure.
    std::optional<std::string> distribution = {};           //!< The reader applies it.
    std::vector<std::string> readerNotes = {};
    std::optional<QuorumRule> quorum = {};
    std::optional<LeaderPolicyConfig> leaderPolicy = {};
    /// Whether a command runs a scenario without a `leader` once, instead of with each possible leader.
    bool leaderIsElected = false;
    Share percentile = {}; //!< See RequestsForPercentile.
    bool defaultInterfaces = true;

    bool operator==(const Scenario&) const = default;

    /// Set what is unset and depends on other settings, so that the effective scenario shows it.
    void Complete();
    /// Whether a program has built the network, so that nothing is known about its links.
    bool HasOwnNetwork() const;
    /// The parts of members that cost no time at any of them: "disks", "processors".
    std::vector<std::string> FreeOfCharge() const;
    /// Whether latencies depend on random numbers, or on disks and processors, whose work comes in bursts.
    bool LeavesLatencyToChance() const;
    /// Whether it has scheduled or random faults.
    bool HasFaults() const;

    /// Whether a link loses packets at random from the start.
    bool HasLossyLink() const;
    /// Whether its clients send at `workload.rate`, whatever becomes of their requests.
    bool HasOpenLoop() const;
    /// Whether it has faults, or a network that changes.
    bool HasScheduledEvents() const;
    /// When the last of them has happened, counted from the start of the measured load. A fault that
    /// counts from the warm-up may be over earlier, and a step later (FaultInjector::HasOpenSteps).
    Duration LastScheduledEvent() const;
    /// Whether its load goes on as it begins: it has no faults, Kubernetes cluster or logged
    /// requests, and its network does not change.
    bool HasSteadyState() const;

    QuorumRule Quorum() const
    {
        return quorum.value_or(QuorumRule());
    }

    /// What of `automatic` applies. A length that a program has changed is fixed.
    AutomaticConfig AutomaticLengths() const;

    /// The names of all nodes: API servers, members, then those of proxies, Prometheus and workers.
    std::vector<std::string> Nodes() const;
    /// The names of the initial members and of those that may join.
    std::vector<std::string> AllMembers() const;
    /// The nodes of the initial API servers, on which the clients run.
    std::vector<std::string> ClientNodes() const;
    /// ClientNodes, followed by the joining members that bring an API server.
    std::vector<std::string> AllApiServers() const;
    /// The settings of one member.
    const MemberConfig& Member(const std::string& name) const;
    /// What `client.endpoints` means in this scenario: "all", "local" or "proxy".
    std::string Endpoints() const;
    /// Nodes, then a host for each site that a background flow names, and then the routers. Such a
    /// host has the name of its site.
    std::vector<std::string> NetworkNodes() const;
    /// All links as they are built: between NetworkNodes, with both `delay_factor`s applied. Two nodes
    /// have the link that names them, else that of their sites, else `default_link`.
    std::map<NodePair, LinkConfig> AllLinks() const;
    /// The network interfaces, and the lines that those links pass. A link passes one if it is shared, has a
    /// trace or a queue discipline, or if the scenario has routers or background traffic.
    std::vector<LineConfig> AllLines() const;
    /// Whether any two nodes have a link, so that none forwards.
    bool IsFullMesh() const;
    /// The routes while no link is down.
    Routes AllRoutes() const;
    /// For maps: the links between Nodes. With routers, each route counts as a link.
    std::map<NodePair, LinkConfig> LinksBetweenNodes() const;
    /// Whether a link follows a trace, or a background flow starts or ends.
    bool NetworkChanges() const;
    /// What the transport "message" cannot model here, such as "bulk flows"; empty if there is nothing.
    std::string WhatNeedsPackets() const;
    /// The stated transport, or the one with which AUTO_TRANSPORT begins.
    std::string FirstTransport() const;
    /// Whether the clients use a proxy that spreads their connections over its targets.
    bool ProxySpreadsConnections() const;
    /// The nodes that have a proxy.
    std::vector<std::string> ProxyNodes() const;
    /// The number of Kubernetes worker nodes.
    std::uint64_t Workers() const;

    /// What faults can strike.
    FaultScope Faultable() const;
};

/// The order matters: nodes are read before the links that refer to them.
template <class Visitor>
void
Describe(Visitor& v, Scenario& c)
{
    v.Field("name",
            c.name,
            {.help = "Name of the scenario. It defaults to the file's name and is not inherited "
                     "through extends"});
    v.Field("description",
            c.description,
            {.help = "One-line description of the scenario. It is not inherited through extends"});
    v.Field(
        "defaults",
        c.defaults,
        {.help = "An earlier etcdlab release whose defaults describe your cluster, such as its "
                 "versions and disks. Later corrections of the model still apply",
         .choices = {"", "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"}});
    v.Field("distribution",
            c.distribution,
            {.help = "The Kubernetes distribution whose defaults apply to the topology, the "
                     "members and the key kubernetes. If null, etcd's own apply",
             .choices = {"kubeadm", "k3s", "rke2", "openshift", "talos"},
             .unwrittenIfUnset = true});
    v.Field("seed",
            c.seed,
            {.help = "Seed of the random number generator. The same scenario and seed give the "
                     "same results"});
    v.Field("accounting",
            c.accounting,
            {.help = "How a write that a follower forwards to the leader is counted. With etcd, it "
                     "is replicated as in real etcd. With thesis, forwarding also counts as that "
                     "follower's acknowledgement, which is unsafe if messages are lost"});
    v.Field(
        "transport",
        c.transport,
        {.help =
             "Network model. tcp simulates every packet, with CUBIC. tcp-bbr uses BBR instead. "
             "message computes TCP's timing without packets, which is faster. auto uses message "
             "wherever it agrees with tcp",
         .kind = "transport"});
    v.Group("topology",
            c.topology,
            {.help = "The etcd members, the API servers, and the sites where they run"});
    v.Optional(
        "prometheus",
        c.prometheus,
        {.help = "A Prometheus server that scrapes the members' metrics. If null, there is none"});
    v.Optional("proxy",
               c.proxy,
               {.help = "A TCP proxy or load balancer between the API servers and the members. If "
                        "null, there is none"});
    v.Links("links",
            c.links,
            {.help = "Network links, named after two nodes (\"api-e1\"), sites or routers. A link "
                     "to a site connects all its nodes, and \"fra-fra\" connects the nodes "
                     "within one site. Omitted settings come from default_link. null removes a "
                     "link inherited through extends"});
    v.Optional("default_link",
               c.defaultLink,
               {.help = "The link between any two nodes that have no entry in links. Without delay "
                        "or rtt it connects nothing and only provides defaults for the other "
                        "links. If null, there is none"});
    v.Map("interfaces",
          c.interfaces,
          {.help = "Network interfaces, by the name of a node, of a site for each of its nodes, or "
                   "all. All connections of a node share its interface's rate",
           .unwrittenIfUnset = true});
    v.Field("default_interfaces",
            c.defaultInterfaces,
            {.help = "Whether each node that interfaces does not cover has one that is as fast as "
                     "its fastest link. Otherwise, such a node is limited only by its links"});
    v.Map("background",
          c.background,
          {.help = "Flows of other programs that compete with the cluster's traffic, by any name",
           .unwrittenIfUnset = true});
    v.Field("delay_factor",
            c.delayFactor,
            {.help = "Factor that multiplies the delays of all links", .min = 0.001, .max = 1000});
    std::string leader = c.leaderIsElected && c.leader.empty() ? Scenario::ELECTED : c.leader;
    v.Field("leader",
            leader,
            {.help = "The initial leader. If empty, each member that can lead is simulated as the "
                     "leader. With elected, there is one election by chance",
             .kind = "member"});
    c.leaderIsElected = leader == Scenario::ELECTED && !Contains(c.topology.members, leader);
    c.leader = c.leaderIsElected ? "" : leader;
    v.Optional(
        "leader_policy",
        c.leaderPolicy,
        {.help =
             "A controller that moves leadership. If null, the leader stays where it was elected",
         .unwrittenIfUnset = true});
    v.Optional(
        "quorum",
        c.quorum,
        {.help = "Flexible quorums, which etcd does not have. If null, every quorum is a majority",
         .unwrittenIfUnset = true});
    v.Group("member", c.member, {.help = "Settings of every etcd member"});
    v.Overrides(
        "member_overrides",
        c.memberOverrides,
        c.member,
        {.help =
             "Settings of individual members, by member name. They override those under member"});
    v.Group("client",
            c.client,
            {.help = "Settings of the API servers' etcd clients: endpoints, load balancing, "
                     "timeouts and retries"});
    v.Group("workload", c.workload, {.help = "The load that the API servers put on etcd"});
    v.Optional("until",
               c.until,
               {.help = "Stops the run as soon as the latency estimate is precise enough, and "
                        "after workload.count requests at the latest. workload.warmup then "
                        "defaults to 6. If null, the run is not stopped early",
                .unwrittenIfUnset = true});
    v.Optional("automatic",
               c.automatic,
               {.help = "Records in a saved scenario that workload.count or workload.warmup was "
                        "not specified and is chosen automatically. If null, both are fixed",
                .unwrittenIfUnset = true});
    v.Field("percentile",
            c.percentile,
            {.help = "A percentile of latency above p99, such as 99.9%, for which a run of "
                     "automatic length measures enough requests. A sweep sets it from its metrics",
             .max = 1,
             .unwrittenIfUnset = true});
    v.Optional("kubernetes",
               c.kubernetes,
               {.help = "A Kubernetes cluster, whose API servers generate the load in place of "
                        "workload. If null, there is none"});
    v.List("faults",
           c.faults,
           {.help = "Faults and maintenance operations to inject, each at a given time"});
    v.Optional("random_faults",
               c.randomFaults,
               {.help = "Faults to inject at random, in addition to those under faults. If null, "
                        "there are none"});
    v.Field("deadline",
            c.deadline,
            {.help = "A request counts as bad unless it succeeds within this time, by default 1s. "
                     "It changes only the results. To cancel requests, set client.timeout",
             .source = "Kubernetes' latency objective for API calls on single objects",
             .min = 1e3,
             .max = 86400e9,
             .unwrittenIfUnset = true});
    v.Field("objectives",
            c.objectives,
            {.help = "What review, run and compare check, such as \"survive site-loss\" or "
                     "\"outage_ms <= 5s\"",
             .max = 100,
             .kind = "objective",
             .unwrittenIfUnset = true});
    v.Map("failure_rates",
          c.failureRates,
          {.help = "The rates from which review computes the expected downtime, by kind of single "
                   "failure, such as node-loss",
           .unwrittenIfUnset = true});
    v.Field(
        "reader_notes",
        c.readerNotes,
        {.help =
             "Records in a saved scenario what was left out or assumed when its files were read",
         .kind = "note",
         .unwrittenIfUnset = true});
    v.Policies(
        "metrics",
        c.metrics,
        {.help = "Additional metrics to compute for summary.json, by name", .kind = "metric"});
}

} // namespace etcdlab
