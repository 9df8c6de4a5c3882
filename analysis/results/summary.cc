// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/summary.h"

#include "analysis/results/downtime.h"
#include "analysis/results/phases.h"
#include "analysis/results/summary-visitor.h"
#include "model/base/json-text.h"

namespace etcdlab
{

void
Describe(SummaryVisitor& v, LatencyStatistics& s)
{
    v.Field({"count", "", "number of samples"}, s.count);
    v.Field({"mean", "ms", "mean latency"}, s.mean);
    v.Field({"p50", "ms", "median latency"}, s.p50);
    v.Field({"p90", "ms", "90th percentile"}, s.p90);
    v.Field({"p99", "ms", "99th percentile"}, s.p99);
    v.Field({"min", "ms", "lowest latency"}, s.min);
    v.Field({"max", "ms", "highest latency"}, s.max);
    for (const auto& name : v.KeysOf("<quantile>", s.quantiles))
    {
        const bool further = QuantileShare(name) && name != "p50" && name != "p90" && name != "p99";
        if (further || name == "<quantile>")
        {
            v.Field({name, "ms", "any other percentile that a sweep requests, such as `p99.9`"},
                    s.quantiles[name]);
        }
    }
}

void
Describe(SummaryVisitor& v, PhaseStatistics& p)
{
    Describe(v, p.latency);
    v.Field({"failed", "", "requests of the phase that failed"}, p.failed);
}

void
Describe(SummaryVisitor& v, EmulationFacts& e)
{
    v.Field({"etcd", "", "version of the real etcd"}, e.etcd);
    v.Field({"kubernetes", "", "version of the real API servers"},
            e.kubernetes,
            OnlyIf(!e.kubernetes.empty()));
    v.Field({"kernel", "", "the Linux kernel release"}, e.kernel);
    v.Field({"congestion_control", "", "the TCP congestion control of all nodes"},
            e.congestionControl);
    v.Field({"packets", "", "packets that were delivered"}, e.packets);
    v.Field({"late_p99_ms", "ms", "99th percentile of how late packets were delivered"}, e.lateP99);
    v.Field({"late_longest_ms", "ms", "the longest time by which a packet was late"},
            e.lateLongest);
    v.Field({"stalled",
             "",
             "fraction of the load's duration in which the machine's CPU or disk stalled"},
            e.stalled,
            InFile::NEWER);
    v.Derived({"on_time", "", "whether the machine kept up with real time"}, e.OnTime());
}

void
Describe(SummaryVisitor& v, UntilFacts& u)
{
    v.Field({"metric", "", "the metric that `until` specifies"}, u.metric);
    v.Field({"within", "", "the precision that `until` specifies, as a fraction"}, u.within);
    v.Field({"met", "", "whether that precision was reached; if not, a warning gives the reason"},
            u.met);
    v.Field({"requests", "", "measured requests per API server"}, u.requests);
}

void
Describe(SummaryVisitor& v, Bounds& b)
{
    v.Field({"low", "", "lower bound of the 95 % confidence interval"}, b.low);
    v.Field({"high", "", "upper bound of the 95 % confidence interval"}, b.high);
}

void
Describe(SummaryVisitor& v, LatencyBounds& l)
{
    v.Field({"mean", "ms", "confidence interval of the mean"}, l.mean);
    v.Field({"p99", "ms", "confidence interval of the p99"}, l.p99);
}

void
Describe(SummaryVisitor& v, Intervals& i)
{
    v.Field({"throughput_per_s", "1/s", "confidence interval of the throughput"}, i.throughput);
    v.Map("latency_ms",
          {"<operation>", "", "intervals for this operation over all members"},
          i.latency);
    v.Group({"latency_by_phase_ms"}, OnlyIf(!i.phases.empty()), [&] {
        for (const auto& phase : v.KeysOf("<phase>", i.phases, {HEALTHY_PHASE}))
        {
            v.Map(phase, {"<kind>", "", "intervals for these requests"}, i.phases[phase]);
        }
    });
}

void
Describe(SummaryVisitor& v, Utilization& u)
{
    v.Field({"resource",
             "",
             "`cpu`, `connection` (the one core that serves it), `disk`, `link`, `line`, or if "
             "none of these is saturated, `loss`, `apply` (the apply loop and its backend commits) "
             "or `window`, and "
             "`network` in an ns-3 program; the last two do not rule out the disk"},
            u.resource);
    v.Field({"at", "", "a node, the direction of a link, or a key of `lines`"}, u.at);
    v.Field({"utilization", "", "the fraction of its capacity that was used"}, u.share);
}

void
Describe(SummaryVisitor& v, LineLoad& l)
{
    v.Field({"utilization", "", "fraction of the time in which the line was sending this traffic"},
            l.utilization);
    v.Field({"bytes", "bytes", "bytes that were sent, with IP headers"}, l.bytes);
    v.Field({"packets", "", "packets that were sent"}, l.packets);
    v.Field({"dropped", "", "packets that the queue dropped"}, l.dropped);
    v.Field({"mean_queue_ms", "ms", "mean queueing delay of the packets that were sent"},
            l.meanWait);
    v.Field({"max_queue_ms", "ms", "their longest queueing delay"}, l.longestWait);
}

void
Describe(SummaryVisitor& v, TraceExtremes& t)
{
    v.Field({"max_rtt_ms", "ms", "highest RTT, or 0 if the trace has none"}, t.rtt);
    v.Field({"max_loss", "", "highest loss, as a fraction"}, t.loss);
    v.Field({"min_rate_bps", "bit/s", "lowest rate, or 0 if the trace has none"}, t.bitsPerSecond);
}

void
Describe(SummaryVisitor& v, LineUse& l)
{
    v.Field({"from", "", "the sending end; empty for what a network interface receives"}, l.from);
    v.Field({"to", "", "the receiving end; empty for what a network interface sends"}, l.to);
    v.Field({"rate_bps", "bit/s", "the line's `rate`, which a trace or a fault may have changed"},
            l.bitsPerSecond);
    v.Field({"queue", "packets", "the line's `queue`"}, l.queue);
    v.Field({"queue_discipline", "", "the line's `queue_discipline`"}, l.queueDiscipline);
    v.Field({"all", "", "all traffic together"}, l.all);
    v.Map("traffic", {"<class>", "", "`raft`, `snapshots`, `clients` or `background`"}, l.traffic);
    v.Field({"waited_behind",
             "",
             "the class that the line mostly carried when Raft or client packets waited longest"},
            l.waitedBehind);
    v.Field({"saturated_s", "s", "total of the intervals in which it was over 95 % busy"},
            l.saturated);
    v.Field({"background_start_s",
             "s",
             "when background traffic began, if that was after the first measured request, from "
             "which it counts"},
            l.backgroundStart);
    v.Field({"background_end_s", "s", "when it ended, if that was before the end of the run"},
            l.backgroundEnd);
    v.Field({"trace", "", "the worst values that the line's trace reached, if it has one"},
            l.trace);
    v.Field({"default_interface",
             "",
             "present for the interface that a node has by default, which is listed only if it was "
             "busy for a quarter of the time, or dropped packets"},
            l.isDefaultInterface,
            OnlyIf(l.isDefaultInterface));
}

void
Describe(SummaryVisitor& v, ExpiredLease& l)
{
    v.Field({"time_ms", "ms", "time at which etcd revoked the lease"}, l.time);
    v.Field({"keys", "", "number of keys that were deleted with it"}, l.keys);
    v.Field({"first_key", "", "the first of these keys"}, l.firstKey);
}

void
Describe(SummaryVisitor& v, Warning& w)
{
    v.Field({"code", "", "a stable identifier for programs"}, w.code);
    v.Field({"message", "", "an explanation for people; its wording can change"}, w.message);
}

void
Describe(SummaryVisitor& v, CatchUp& c)
{
    v.Field({"duration_ms",
             "ms",
             "how long it was behind, from its start or from hearing a leader, in steps of 100 ms"},
            c.length);
    v.Field({"snapshots", "", "snapshots that it received in that time"}, c.snapshots);
    v.Field({"finished", "", "whether it caught up before the run ended"}, c.finished);
    v.Field({"losing_ground",
             "",
             "whether it was no closer after its last progress than after its first"},
            c.losingGround);
}

void
Describe(SummaryVisitor& v, MemberResult& m)
{
    v.Field({"wal_bytes", "bytes", "bytes written to the WAL"}, m.walBytes);
    v.Field({"wal_fsyncs", "", "number of WAL fsyncs"}, m.walFsyncs);
    v.Field({"applied_index", "", "index of the last applied entry"}, m.appliedIndex);
    v.Field({"revision", "", "revision of its database"}, m.revision);
    v.Field({"client_received_bytes",
             "bytes",
             "protobuf bytes received from clients, as etcd's metrics count them"},
            m.clientReceivedBytes);
    v.Field({"client_sent_bytes", "bytes", "protobuf bytes sent to clients"}, m.clientSentBytes);
    v.Field({"client_received_wire_bytes",
             "bytes",
             "TCP payload received from clients, including gRPC and HTTP/2 framing"},
            m.clientReceivedWireBytes);
    v.Field({"client_sent_wire_bytes", "bytes", "TCP payload sent to clients"},
            m.clientSentWireBytes);
    v.Field({"site", "", "the site in which the member is located, if any"},
            m.site,
            OnlyIf(!m.site.empty()));
    v.Field({"catch_up",
             "",
             "with faults, if it was more than an election timeout behind: the period that has not "
             "ended, or else the longest"},
            m.catchUp);
}

void
Describe(SummaryVisitor& v, PeerTraffic& p)
{
    v.Field({"messages", "", "Raft messages and link heartbeats"}, p.messages);
    v.Field({"protobuf_bytes", "bytes", "protobuf bytes, as etcd's metrics count them"},
            p.protobufBytes);
    v.Field({"wire_bytes", "bytes", "TCP payload"}, p.wireBytes);
}

void
Describe(SummaryVisitor& v, LinkTraffic& l)
{
    v.Field({"packets", "", "packets sent, including lost ones"}, l.packets);
    v.Field({"ip_bytes", "bytes", "bytes including IP and TCP headers, but not link-layer headers"},
            l.ipBytes);
}

void
Describe(SummaryVisitor& v, LoggedFault& f)
{
    v.Field({"type", "", "the fault type, as in scenarios"}, f.record.type);
    v.Field(
        {"target", "", "the target, with `leader` resolved to a member; empty if there was none"},
        f.record.target);
    v.Field({"targets",
             "",
             "the affected nodes or proxies; for a partition, the group with the fewest members"},
            f.record.targets,
            InFile::NEWER);
    v.Field({"members", "", "the affected members; for a partition, the smallest group"},
            f.members);
    v.Field({"start_ms", "ms", "time at which the fault was injected, from the start of the run"},
            f.record.start);
    v.Field({"end_ms", "ms", "time at which the fault ended or etcd responded, if it did"},
            f.record.end);
    v.Field({"result", "", "etcd's response, if there was one: `ok` or the error"},
            f.record.result,
            OnlyIf(!f.record.result.empty()));
    v.Field({"index", "", "index in the scenario's `faults`, from 0; absent for a random fault"},
            f.index);
}

namespace
{

/// @param list of PeerTraffic or LinkTraffic
void
DescribeDirections(SummaryVisitor& v, std::string_view name, const ResultKey& each, auto& list)
{
    std::vector<NodePair> pairs;
    for (const auto& entry : list)
    {
        pairs.emplace_back(entry.from, entry.to);
    }
    v.Group({name}, InFile::ALWAYS, [&] {
        v.Pairs(each.name, pairs, [&](const NodePair& ends, std::size_t place) {
            auto& entry = place < list.size() ? list[place] : list.emplace_back();
            std::tie(entry.from, entry.to) = ends;
            v.Field({ends.second, "", each.meaning}, entry);
        });
    });
}

void
DescribeRequests(SummaryVisitor& v, Summary& s)
{
    v.Group({"requests"}, InFile::ALWAYS, [&] {
        v.Field({"ok", "", "measured requests that succeeded"}, s.ok);
        v.Field({"failed", "", "measured requests that failed"}, s.failed);
        v.Field({"warmup", "", "warm-up requests"}, s.warmup);
        v.Field({"warmup_failed", "", "warm-up requests that failed"}, s.warmupFailed);
        v.Derived({"failed_percent", "%", "share of the measured requests that failed"},
                  SixDecimals(100 * static_cast<double>(s.failed) /
                              std::max(1.0, static_cast<double>(s.ok + s.failed))));
    });
    v.Map("failures", {"<outcome>", "", "measured requests with this error"}, s.failures);
    v.Field({"throughput_per_s",
             "1/s",
             "successful requests per second of all API servers, [excluding ramp-up and "
             "drain](../concepts/scenarios.md#the-length-of-a-run)"},
            s.throughputPerSecond);
    v.Field({"offered_per_s",
             "1/s",
             "the total request rate of all API servers, if the workload has a rate"},
            s.facts.offeredPerSecond);
    std::vector<std::string> members = {ALL_MEMBERS};
    for (const auto& member : s.facts.members)
    {
        members.push_back(member.name);
    }
    v.Group({"latency_ms"}, InFile::ALWAYS, [&] {
        const ResultKey each{MEMBER_OR_ALL,
                             "",
                             "latency of the measured requests that succeeded through this member"};
        for (const auto& operation : v.KeysOf("<operation>", s.latency, OperationNames()))
        {
            v.Map(operation, each, s.latency[operation], InFile::ALWAYS, members);
        }
    });
}

void
DescribeWaits(SummaryVisitor& v, Summary& s)
{
    v.Map("latency_with_timeouts_ms",
          {"<operation>",
           "",
           "like `latency_ms` of all members, but including requests that timed out, and requests "
           "that failed otherwise after more than three times its `p50`, or after more than both "
           "500 ms and 30 times its `min`"},
          s.latencyWithTimeouts,
          InFile::NEWER);
    v.Group({"latency_by_phase_ms"}, OnlyIf(!s.phases.empty()), [&] {
        const ResultKey each{
            "<kind>",
            "",
            "latency of the `writes`, `reads` or `all` requests in the "
            "[phase](../concepts/faults.md#healthy-and-degraded) "
            "`healthy`, `outage`, `degraded` or `changed`. Percentiles rank failed requests last, "
            "and the other values omit them. A value that failed requests decide is `\"failed\"`"};
        for (const auto& phase : v.KeysOf("<phase>", s.phases, {HEALTHY_PHASE}))
        {
            v.Map(phase, each, s.phases[phase]);
        }
    });
    v.Field({"latency_of_run_ms",
             "",
             "the same for the writes of all phases, or for all requests if there are no writes"},
            s.wholeRun);
    v.Map("watch_delay_ms",
          {"<node>",
           "",
           "delay of this client's watch events, from the first apply to their arrival"},
          s.watchDelay,
          OnlyIf(!s.watchDelay.empty()));
}

void
DescribeLeaders(SummaryVisitor& v, std::vector<LeaderReadings>& leaders)
{
    v.Named("leaders",
            {"<member>",
             "",
             "present if [several leaders](../concepts/scenarios.md#every-leader) were simulated. "
             "The keys above "
             "describe the run with the first"},
            leaders,
            &LeaderReadings::leader,
            OnlyIf(!leaders.empty()));
    std::map<std::string, double> means;
    for (const auto& [metric, mean] : MeanOverLeaders(leaders))
    {
        if (!mean.standsIn && mean.unbounded != Unbounded::FAILED)
        {
            means[metric] = SixDecimals(mean.value);
        }
    }
    v.Map("mean_over_leaders",
          {"<metric>", "", "the mean of its values in `leaders`, in which each member counts once"},
          means,
          OnlyIf(!leaders.empty()));
}

} // namespace

void
Describe(SummaryVisitor& v, Summary& s)
{
    auto& f = s.facts;
    v.Field({"scenario", "", "name of the scenario"}, f.scenario);
    v.Field({"version", "", "version of etcdlab"}, f.version);
    v.Field({"commit", "", "the commit that etcdlab was built from"},
            f.commit,
            OnlyIf(!f.commit.empty()));
    v.Field({"defaults", "", "the release whose defaults the scenario specifies, if any"},
            f.defaults,
            OnlyIf(!f.defaults.empty()));
    v.Field({"seed", "", "the random seed"}, f.seed);
    v.Field({"accounting", "", "the model of a forwarded write: `etcd` or `thesis`"}, f.accounting);
    v.Field({"transport", "", "the transport that ran; `ns-3` in an ns-3 program"},
            f.transport,
            InFile::NEWER);
    v.Field({"simulated_time_s", "s", "time at which the last measured request ended"},
            f.simulatedTime);
    v.Field(
        {"load_start_ms", "ms", "time at which the measured load started; faults count from it"},
        f.loadBegin);
    v.Field({"leader", "", "the leader at the end of the run; empty if there was none"}, f.leader);
    v.Field({"warnings", "", "[warnings](#warnings) about the scenario or the result"},
            f.warnings,
            InFile::NEWER);
    v.Field({"conditions", "", "what a [comparison](metrics.md) needs to know of the scenario"},
            f.conditions);
    DescribeRequests(v, s);
    v.Field({"intervals", "", "confidence intervals of the statistics"}, f.intervals);
    v.Field({"bottleneck", "", "the limiting resource; present only if the cluster was overloaded"},
            f.bottleneck);
    v.Field({"control_run",
             "",
             "present if `bottleneck` is that of a [control "
             "run](../concepts/scenarios.md#the-length-of-a-run). "
             "Otherwise it describes the whole run, including any faults"},
            f.hadControlRun,
            OnlyIf(f.hadControlRun));
    v.Field({"until", "", "present only if the scenario has `until`"}, f.until);
    v.Field({"free_of_charge",
             "",
             "resources that take no time in this scenario: `disks`, `processors` (CPUs)"},
            f.freeOfCharge,
            OnlyIf(!f.freeOfCharge.empty()));
    v.Field({"first_leader",
             "",
             "the leader at the first measured request, if it differs from `leader`"},
            f.firstLeader);
    v.Field({"emulation", "", "present only in runs with [real etcd](../guides/real-etcd.md)"},
            f.emulation);
    DescribeWaits(v, s);
    v.Named("members",
            {"<member>", "", "state of this member at the end of the run"},
            f.members,
            &MemberResult::name);
    DescribeDirections(
        v, "peer_links", {"<member>", "", "traffic from the first member to the second"}, f.peers);
    DescribeDirections(
        v, "links", {"<node>", "", "traffic from the first node to the second"}, f.links);
    v.Field({"traffic",
             "",
             "network traffic during the measured load; not measured in an ns-3 program"},
            s.traffic,
            OnlyIf(f.transport != Scenario::OWN_NETWORK));
    v.Map("lines",
          {"<line>",
           "",
           "one direction of a [line](../explanation/network-model.md#lines) during the measured "
           "load, such as `fra->ams`, or of a network interface, such as `e1:out` and `e1:in`"},
          f.lines,
          OnlyIf(!f.lines.empty()));
    v.Field({"congested_line",
             "",
             "the line that explains much of the mean or the peak latency, if there is one"},
            f.congestedLine,
            OnlyIf(!f.congestedLine.empty()));
    v.Field({"kubernetes", "", "present only with a Kubernetes cluster"}, s.kubernetes);
    v.Group({"metrics"}, OnlyIf(!s.metrics.empty()), [&] {
        const ResultKey each{"<key>", "", "a value of one of the scenario's `metrics`"};
        for (const auto& metric : v.KeysOf("<metric>", s.metrics))
        {
            v.Map(metric, each, s.metrics[metric]);
        }
    });
    v.Field({"faults",
             "",
             "faults that were injected, ordered by start time; absent if there were none"},
            f.faults,
            OnlyIf(!f.faults.empty()));
    v.Field({"expired_leases",
             "",
             "etcd leases that expired because they were not renewed; absent if there were none"},
            f.expiredLeases,
            OnlyIf(!f.expiredLeases.empty()));
    v.Field({"settling",
             "",
             "present if the run went on [until it had "
             "settled](../concepts/scenarios.md#the-length-of-a-run)"},
            f.settling);
    v.Field({"without_faults", "", "the harm in a control run without the faults, if that had any"},
            f.withoutFaults);
    v.Group({"timelines", "", "the [availability](../concepts/faults.md#outages)"},
            OnlyIf(f.timelines.has_value()),
            [&] {
                Describe(
                    v, f.timelines ? *f.timelines : f.timelines.emplace(), HarmEnd(f.settling));
            });
    const auto pods = LongestPodDowntime(s);
    auto downtime = pods.value_or(Period()).time.Length();
    v.Field({"pod_downtime_s",
             "s",
             "the longest time from a pod's node going down until it was back or the pod was "
             "replaced; present only with timelines and pods"},
            downtime,
            pods ? InFile::DERIVED : InFile::NOT);
    v.Field({"clients", "", "the [clients' view](../concepts/faults.md#outages)"}, f.clients);
    v.Field({"outcomes", "", "outages, leader changes and the results of the consistency checks"},
            f.outcomes);
    DescribeLeaders(v, f.leaders);
}

std::string
SummaryText(const Summary& summary)
{
    return EncodeJson(SummaryJson(summary), {.indent = 2}) + "\n";
}

std::string
AccountingName(Accounting accounting)
{
    return accounting == Accounting::ETCD ? "etcd" : "thesis";
}

std::string
FailuresText(const Summary& summary)
{
    std::string text;
    for (const auto& [outcome, count] : summary.failures)
    {
        text += (text.empty() ? "" : ", ") + std::to_string(count) + " x " + outcome;
    }
    return text;
}

} // namespace etcdlab
