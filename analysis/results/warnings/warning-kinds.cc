// SPDX-License-Identifier: GPL-2.0-only
// The table of warnings: each one's code, the metrics that it affects, and its meaning.
#include "analysis/results/warnings/warnings.h"

#include <algorithm>
#include <array>

namespace etcdlab
{
namespace
{

constexpr WarningKind
OfResult(std::string_view code, MetricGroups affects, std::string_view meaning)
{
    return {code, meaning, false, affects};
}

constexpr WarningKind
OfScenario(std::string_view code, MetricGroups affects, std::string_view meaning)
{
    return {code, meaning, true, affects};
}

} // namespace

std::span<const WarningKind>
WarningKinds()
{
    using namespace metric_group;
    static constexpr auto KINDS = std::to_array<WarningKind>({
        OfResult(
            "overloaded",
            SPEED | CLIENTS,
            "the cluster could not keep up with an open loop, so latency depends on the length "
            "of the run"),
        OfResult("full-database", SPEED, "the database reached its quota during the run"),
        OfResult("start-up", SPEED, "the measured requests include the start-up transient"),
        OfResult("drift", SPEED, "latency was still changing at the end of the run"),
        OfResult("too-short", SPEED, "the run is too short for its mean, p99 or throughput"),
        OfResult("rare-events",
                 SPEED,
                 "the run is too short to sample slow fsyncs or packet losses that the scenario "
                 "describes"),
        OfResult("until-not-met", SPEED, "the run ended before its `until` was met"),
        OfResult("assumed-disk-tail",
                 LATENCY,
                 "the result depends on fsync latencies above the last given percentile"),
        OfResult("loss-limited",
                 SPEED | AVAILABILITY,
                 "the load is close to what TCP can carry over a lossy link, where the model is "
                 "least accurate"),
        OfResult("needs-packets",
                 SPEED | AVAILABILITY,
                 "a link was congested or dropped packets, which the transport `message` models "
                 "less accurately than `tcp`"),
        OfResult("default-queue",
                 SPEED | AVAILABILITY,
                 "the result depends on the length of a queue that the scenario does not specify"),
        OfResult("deep-queue-loss",
                 SPEED,
                 "a deep queue dropped packets of the cluster, after which the model overestimates "
                 "latency"),
        OfResult(
            "background-unused",
            ALL,
            "a background flow started after the run ended, or met none of the cluster's traffic"),
        OfResult("ideal-resources",
                 SPEED,
                 "a capacity is only an upper bound, because disks or CPUs cost no time"),
        OfResult("lagging-member",
                 ALL,
                 "a member fell ever further behind, so the cluster tolerates one failure fewer"),
        OfResult("unreachable-member",
                 ALL,
                 "a member serves no clients, because its RTT to the leader reaches etcd's peer "
                 "dial timeout"),
        OfResult("fault-without-effect",
                 ALL,
                 "a fault of an ns-3 program was over before the load began, or affected no "
                 "application"),
        OfResult("failed-requests",
                 OVERALL_LATENCY,
                 "requests of a sweep's run failed, and `latency_ms` omits them; "
                 "`latency_with_timeouts_ms` includes timeouts"),
        OfResult("unsettled",
                 AVAILABILITY,
                 "an ns-3 program, `emulate` or the limit of requests ended the run before it had "
                 "settled, so its metrics of outages and bad seconds have no values"),
        OfResult("never-completed", NONE, "some requests would have waited for ever"),
        OfResult(
            "release-failed", INSTALL, "a Helm release failed, so the run has no install time"),
        OfResult("api-server-saturated", SPEED, "an API server's CPU was nearly always busy"),
        OfResult("undecided", SAFETY, "the linearizability check gave up on some keys"),
        OfScenario("even-members",
                   NONE,
                   "an even number of members tolerates no more failures than one member fewer"),
        OfScenario("node-without-site",
                   ALL,
                   "a member or an API server is in no site and has no link of its own"),
        OfScenario("assumed-disk-median",
                   SPEED,
                   "a disk is described only by its tail, so all its fsyncs are slow"),
        OfScenario("short-election-timeout", NONE, "the election timeout is below 10 RTTs"),
        OfScenario("rounded-election-timeout",
                   NONE,
                   "the election timeout is not a multiple of the heartbeat interval"),
        OfScenario(
            "no-stable-leader", ALL, "no member reaches a quorum within the election timeout"),
        OfScenario(
            "reader-note", ALL, "a part of an input file was left out, or read with an assumption"),
        OfScenario(
            "flexible-quorum", ALL, "the scenario sets the sizes of quorums, which etcd cannot do"),
        OfScenario("unsafe-accounting",
                   ALL,
                   "the thesis' model of a forwarded write is unsafe with packet loss"),
        OfScenario("unsupported-upgrade",
                   ALL,
                   "etcd does not support an upgrade from the members' version"),
        OfScenario(
            "unused-nodes", ALL, "`kubernetes.nodes` is set, but `topology.workers` replaces it"),
        OfScenario("unused-proxy", ALL, "no client uses the proxy"),
        OfScenario("leader-not-a-target", ALL, "the leader is not among the proxy's targets"),
        OfScenario(
            "lost-endpoints",
            NONE,
            "an API server is left without a running member, or with members of two clusters"),
        OfScenario(
            "no-revision-bump",
            NONE,
            "a snapshot is restored under Kubernetes without a revision bump, so caches are stale"),
    });
    return KINDS;
}

std::string
WarningsSection()
{
    std::string text = "\n## Warnings\n| code | meaning |\n|---|---|\n";
    for (const auto& kind : WarningKinds())
    {
        text += "| `" + std::string(kind.code) + "` | " + std::string(kind.meaning) + " |\n";
    }
    return text;
}

WarningKind
KindOfWarning(std::string_view code)
{
    const auto found = std::ranges::find(WarningKinds(), code, &WarningKind::code);
    return found == WarningKinds().end() ? WarningKind{code, "a warning of another release"}
                                         : *found;
}

} // namespace etcdlab
