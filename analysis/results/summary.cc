// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/summary.h"

#include "analysis/results/summary-visitor.h"

namespace etcdlab
{

void
Describe(SummaryVisitor& v, LatencyStatistics& s)
{
    v.Field({"count", "", "how many"}, s.count);
    v.Field({"mean", "ms", "their mean"}, s.mean);
    v.Field({"p50", "ms", "their median"}, s.p50);
    v.Field({"p90", "ms", "90 of 100 took no longer"}, s.p90);
    v.Field({"p99", "ms", "99 of 100 took no longer"}, s.p99);
    v.Field({"min", "ms", "the shortest"}, s.min);
    v.Field({"max", "ms", "the longest"}, s.max);
    for (const auto& name : v.KeysOf("<quantile>", s.quantiles))
    {
        const bool further = QuantileShare(name) && name != "p50" && name != "p90" && name != "p99";
        if (further || name == "<quantile>")
        {
            v.Field({name, "ms", "any other that a sweep asks for, as `p99.9`"}, s.quantiles[name]);
        }
    }
}

void
Describe(SummaryVisitor& v, EmulationFacts& e)
{
    v.Field({"etcd", "", "its version"}, e.etcd);
    v.Field({"kubernetes", "", "the version of real API servers"},
            e.kubernetes,
            OnlyIf(!e.kubernetes.empty()));
    v.Field({"kernel", "", "Linux's release"}, e.kernel);
    v.Field({"congestion_control", "", "of TCP, on every host"}, e.congestionControl);
    v.Field({"packets", "", "that arrived"}, e.packets);
    v.Field({"late_p99_ms", "ms", "99 of 100 packets were late by no more"}, e.lateP99);
    v.Field({"late_longest_ms", "ms", "the most that a packet was late"}, e.lateLongest);
    v.Field({"stalled", "", "the share of the load's time in which processor or disk stood still"},
            e.stalled,
            InFile::NEWER);
    v.Derived({"on_time", "", "whether the machine kept time"}, e.OnTime());
}

void
Describe(SummaryVisitor& v, UntilFacts& u)
{
    v.Field({"metric", "", "as in the scenario"}, u.metric);
    v.Field({"within", "", "as in the scenario, as a share"}, u.within);
    v.Field({"met", "", "whether it is known so well; if not, a warning says why"}, u.met);
    v.Field({"requests", "", "measured requests that each API server's node made"}, u.requests);
}

void
Describe(SummaryVisitor& v, Bounds& b)
{
    v.Field({"low", "", "the lower end of its 95 % confidence interval"}, b.low);
    v.Field({"high", "", "the upper end"}, b.high);
}

void
Describe(SummaryVisitor& v, LatencyBounds& l)
{
    v.Field({"mean", "ms", "of the mean"}, l.mean);
    v.Field({"p99", "ms", "of the p99"}, l.p99);
}

void
Describe(SummaryVisitor& v, Intervals& i)
{
    v.Field({"throughput_per_s", "1/s", "of the throughput"}, i.throughput);
    v.Map("latency_ms", {"<operation>", "", "over all members"}, i.latency);
}

void
Describe(SummaryVisitor& v, Utilization& u)
{
    v.Field({"resource", "", "`cpu`, `disk`, `link`, or `window` if none of these is saturated"},
            u.resource);
    v.Field({"at", "", "a node, or the direction of a link"}, u.at);
    v.Field({"utilization", "", "the share of its capacity that was used"}, u.share);
}

void
Describe(SummaryVisitor& v, Warning& w)
{
    v.Field({"code", "", "stable, for programs"}, w.code);
    v.Field({"message", "", "for people; its wording may change"}, w.message);
}

void
Describe(SummaryVisitor& v, MemberResult& m)
{
    v.Field({"wal_bytes", "bytes", "written to its log"}, m.walBytes);
    v.Field({"wal_fsyncs", "", "syncs of its log"}, m.walFsyncs);
    v.Field({"applied_index", "", "the last entry that it applied"}, m.appliedIndex);
    v.Field({"revision", "", "of its store"}, m.revision);
    v.Field({"client_received_bytes", "bytes", "protobuf from clients, as etcd's metrics count"},
            m.clientReceivedBytes);
    v.Field({"client_sent_bytes", "bytes", "the same to clients"}, m.clientSentBytes);
    v.Field({"client_received_wire_bytes", "bytes", "TCP payload, with gRPC's and HTTP/2's frames"},
            m.clientReceivedWireBytes);
    v.Field({"client_sent_wire_bytes", "bytes", "the same to clients"}, m.clientSentWireBytes);
    v.Field({"site", "", "where it stands, if in a site"}, m.site, OnlyIf(!m.site.empty()));
}

void
Describe(SummaryVisitor& v, PeerTraffic& p)
{
    v.Field({"messages", "", "Raft's messages and the link's heartbeats"}, p.messages);
    v.Field({"protobuf_bytes", "bytes", "as etcd's metrics count"}, p.protobufBytes);
    v.Field({"wire_bytes", "bytes", "TCP payload"}, p.wireBytes);
}

void
Describe(SummaryVisitor& v, LinkTraffic& l)
{
    v.Field({"packets", "", "lost ones included"}, l.packets);
    v.Field({"ip_bytes", "bytes", "with the headers of IP and TCP, not the link's"}, l.ipBytes);
}

void
Describe(SummaryVisitor& v, LoggedFault& f)
{
    v.Field({"type", "", "as in scenarios"}, f.record.type);
    v.Field({"target", "", "what it struck, `leader` resolved; empty: nothing"}, f.record.target);
    v.Field({"members", "", "whom it struck; of a partition, the smallest group"}, f.members);
    v.Field({"start_ms", "ms", "when it struck, from the start of the run"}, f.record.start);
    v.Field({"end_ms", "ms", "when it healed or was answered, if during the load"}, f.record.end);
    v.Field({"result", "", "etcd's answer, if there was one: `ok` or the error"},
            f.record.result,
            OnlyIf(!f.record.result.empty()));
    v.Field({"index", "", "its place in the scenario's `faults`, from 0, unless random"}, f.index);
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
        v.Field({"ok", "", "measured requests that were answered"}, s.ok);
        v.Field({"failed", "", "measured requests that failed"}, s.failed);
        v.Field({"warmup", "", "requests of the warm-up"}, s.warmup);
        v.Field({"warmup_failed", "", "those of them that failed"}, s.warmupFailed);
    });
    v.Map("failures", {"<outcome>", "", "measured requests with this error"}, s.failures);
    v.Field({"throughput_per_s",
             "1/s",
             "successful requests of all API servers, [without ramp-up and "
             "drain](README.md#steady-state)"},
            s.throughputPerSecond);
    v.Field({"offered_per_s", "1/s", "the rate of all API servers together, if there is one"},
            s.facts.offeredPerSecond);
    std::vector<std::string> members = {ALL_MEMBERS};
    for (const auto& member : s.facts.members)
    {
        members.push_back(member.name);
    }
    v.Group({"latency_ms"}, InFile::ALWAYS, [&] {
        const ResultKey each{MEMBER_OR_ALL, "", "measured requests that this member answered"};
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
           "as `latency_ms` of all members, with the requests that waited in vain: those that "
           "timed out, and those that failed otherwise after more than three times "
           "`latency_ms.<operation>.all.p50` (500 ms if none was answered)"},
          s.latencyWithTimeouts,
          InFile::NEWER);
    v.Map("watch_delay_ms",
          {"<node>", "", "events of this client's watches, from the first apply to their arrival"},
          s.watchDelay,
          OnlyIf(!s.watchDelay.empty()));
}

} // namespace

void
Describe(SummaryVisitor& v, Summary& s)
{
    auto& f = s.facts;
    v.Field({"scenario", "", "its name"}, f.scenario);
    v.Field({"version", "", "of etcdlab"}, f.version);
    v.Field({"commit", "", "that etcdlab was built from"}, f.commit, OnlyIf(!f.commit.empty()));
    v.Field({"defaults", "", "the release whose defaults the scenario names, if any"},
            f.defaults,
            OnlyIf(!f.defaults.empty()));
    v.Field({"seed", "", "of the random numbers"}, f.seed);
    v.Field({"accounting", "", "`etcd` or `thesis`"}, f.accounting);
    v.Field({"transport", "", "as in the scenario"}, f.transport, InFile::NEWER);
    v.Field({"simulated_time_s", "s", "when the last request ended"}, f.simulatedTime);
    v.Field({"leader", "", "who led at the end; empty if nobody did"}, f.leader);
    v.Field({"warnings", "", "[doubts](README.md#warnings) about the scenario or the result"},
            f.warnings,
            InFile::NEWER);
    DescribeRequests(v, s);
    v.Field({"intervals", "", "how precise the statistics are"}, f.intervals);
    v.Field({"bottleneck", "", "only if the cluster was overloaded"}, f.bottleneck);
    v.Field({"until", "", "only if the scenario has `until`"}, f.until);
    v.Field({"free_of_charge", "", "`disks`, `processors`: what cost the members no time"},
            f.freeOfCharge,
            OnlyIf(!f.freeOfCharge.empty()));
    v.Field({"first_leader", "", "who led at the first measured request, if that was another"},
            f.firstLeader);
    v.Field({"emulation", "", "only of [real members](../real/emulate/README.md)"}, f.emulation);
    DescribeWaits(v, s);
    v.Named("members", {"<member>", "", "at the end of the run"}, f.members, &MemberResult::name);
    DescribeDirections(v, "peer_links", {"<member>", "", "from the first to the second"}, f.peers);
    DescribeDirections(v, "links", {"<node>", "", "from the first to the second"}, f.links);
    v.Field({"traffic", "", "what the measured load sent"}, s.traffic, InFile::NEWER);
    v.Field({"kubernetes", "", "only with a Kubernetes cluster"}, s.kubernetes);
    v.Group({"metrics"}, OnlyIf(!s.metrics.empty()), [&] {
        const ResultKey each{"<of what>", "", "the scenario's [metrics](../metric/README.md)"};
        for (const auto& metric : v.KeysOf("<metric>", s.metrics))
        {
            v.Map(metric, each, s.metrics[metric]);
        }
    });
    v.Field({"faults", "", "those that struck before the load ended, if any, by their starts"},
            f.faults,
            OnlyIf(!f.faults.empty()));
    v.Field({"outcomes", "", "what clients and leaders went through"}, f.outcomes);
}

std::string
SummaryText(const Summary& summary)
{
    constexpr auto REPLACE = nlohmann::ordered_json::error_handler_t::replace;
    return SummaryJson(summary).dump(2, ' ', false, REPLACE) + "\n";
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
