// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/emulate/emulated-result.h"

#include "analysis/real/emulate/member-log.h"
#include "analysis/results/build-commit.h"
#include "analysis/results/kubernetes-summary.h"
#include "analysis/results/outages/outages.h"
#include "analysis/results/warnings/warnings.h"
#include "analysis/run/link-traffic.h"
#include "analysis/run/run-outcomes.h"
#include "helper/scenario/round-trips.h"
#include "model/base/contains.h"

#include <algorithm>
#include <utility>

namespace etcdlab::real
{

namespace
{

/// All clients' requests by their starts. Reads learn how old what they saw was.
void
CollectRequests(const Scenario& scenario,
                const EmulationRecord& emulation,
                const RealCluster& cluster,
                RunResult& result,
                StaleReads& reads)
{
    const auto inRun = [&](Duration time) { // from the monotonic clock
        return time - std::chrono::duration_cast<Duration>(emulation.start.time_since_epoch());
    };
    std::vector<std::pair<RequestReport, std::string>> all; // with the client
    for (std::size_t i = 0; i < emulation.requests.size(); ++i)
    {
        for (const auto& request : emulation.requests[i])
        {
            all.emplace_back(request, scenario.ClientNodes()[i]);
        }
    }
    std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) {
        return a.first.end < b.first.end;
    });
    for (const auto& [request, client] : all)
    {
        RequestRecord record;
        record.start = inRun(request.start);
        record.end = inRun(request.end);
        record.operation = request.operation;
        record.client = client;
        record.member = cluster.NameOf(request.member);
        record.requestBytes = request.requestBytes;
        record.responseBytes = request.responseBytes;
        record.outcome = request.outcome;
        record.warmup = request.warmup;
        if (request.revision > 0 && request.write)
        {
            reads.OnWrite(record.end, request.revision);
        }
        else if (request.revision > 0 && request.serializable && !request.warmup)
        {
            reads.OnRead(record.member, record.start, request.revision);
        }
        result.requests.push_back(std::move(record));
    }
    NumberRequests(result.requests);
}

/// The API servers' requests to etcd during the load, from the members' logs.
/// @param begin when the run's time began
void
CollectEtcdRequests(const Scenario& scenario,
                    const EmulationRecord& record,
                    const RealCluster& cluster,
                    std::chrono::system_clock::time_point begin,
                    RunResult& result)
{
    auto& kubernetes = *result.kubernetes;
    const RoundTrips trips(scenario);
    const auto clients = scenario.ClientNodes();
    const auto proxies = scenario.ProxyNodes();
    for (const auto& [member, calls] : cluster.Calls())
    {
        for (const auto& call : calls)
        {
            const Duration start = call.start - begin;
            const auto from = record.nodes.contains(call.from) ? record.nodes.at(call.from) : "";
            if (start + call.took < kubernetes.begin ||
                (!Contains(clients, from) && !Contains(proxies, from)))
            {
                continue;
            }
            // A proxy on a node of its own hides who asks.
            const auto client = Contains(clients, from) ? from : clients.front();
            auto request = EtcdRequestOf(call,
                                         start,
                                         trips.Between(client, from) + trips.Between(from, member),
                                         kubernetes.api);
            request.member = Symbol(member);
            kubernetes.etcd.push_back(request);
            result.requests.push_back(RecordOf(request, client));
        }
    }
    std::sort(kubernetes.etcd.begin(), kubernetes.etcd.end(), [](const auto& a, const auto& b) {
        return a.end < b.end;
    });
    for (const auto& [member, page] : record.pages)
    {
        kubernetes.watches +=
            static_cast<std::uint64_t>(page.Sum("etcd_debugging_mvcc_watcher_total"));
    }
    NumberRequests(result.requests);
}

MemberResult
CollectMember(const Scenario& scenario, const std::string& name, const ScrapedPage& page)
{
    const auto count = [&page](const std::string& metric) {
        return static_cast<std::uint64_t>(page.Sum(metric));
    };
    MemberResult member;
    member.name = name;
    member.site = scenario.topology.SiteOf(name);
    member.walBytes = count("etcd_disk_wal_write_bytes_total");
    member.walFsyncs = count("etcd_disk_wal_fsync_duration_seconds_count");
    member.appliedIndex = count("etcd_server_proposals_applied_total");
    member.revision = count("etcd_debugging_mvcc_current_revision");
    member.clientReceivedBytes = count("etcd_network_client_grpc_received_bytes_total");
    member.clientSentBytes = count("etcd_network_client_grpc_sent_bytes_total");
    return member;
}

} // namespace

std::chrono::system_clock::time_point
EmulationRecord::WallClockStart() const
{
    return std::chrono::system_clock::now() -
           std::chrono::duration_cast<std::chrono::system_clock::duration>(
               std::chrono::steady_clock::now() - start);
}

RunResult
MakeResult(const Scenario& scenario,
           const EmulationRecord& record,
           const RealCluster& cluster,
           const EmulatedWan& wan)
{
    RunResult result = record.lines;
    StaleReads reads;
    CollectRequests(scenario, record, cluster, result, reads);
    const auto begin = record.WallClockStart();
    result.kubernetes = record.kubernetes;
    if (result.kubernetes)
    {
        result.kubernetes->deadline = scenario.deadline.value_or(DEFAULT_DEADLINE);
        CollectEtcdRequests(scenario, record, cluster, begin, result);
    }
    auto& facts = result.facts;
    facts.scenario = scenario.name;
    facts.version = ETCDLAB_VERSION;
    facts.commit = BuildCommit();
    facts.defaults = scenario.defaults;
    facts.seed = scenario.seed;
    facts.transport = scenario.transport;
    facts.leader = record.leader;
    for (const auto& request : result.requests)
    {
        facts.simulatedTime = std::max(facts.simulatedTime, request.end);
    }
    for (const auto& [name, page] : record.pages)
    {
        facts.members.push_back(CollectMember(scenario, name, page));
        for (const auto& id : page.Labelled("etcd_network_peer_sent_bytes_total", "To"))
        {
            const auto to = cluster.NameOf(std::stoull(id, nullptr, 16));
            const auto bytes = page.Sum("etcd_network_peer_sent_bytes_total", {{"To", id}});
            facts.peers.push_back({name, to, 0, static_cast<std::uint64_t>(bytes), 0});
        }
    }
    facts.links = CollectLinks(wan);
    result.load = CollectLoad(scenario, wan, record.warmup);
    const auto leaders = cluster.History(begin, facts.simulatedTime);
    facts.outcomes = MakeOutcomes(
        result.requests, leaders.elections, leaders.reigns, reads, facts.simulatedTime);
    facts.outcomes->memberChanges = MemberChangesOf(record.faults);
    facts.faults = record.struck;
    facts.firstLeader = FirstLeader(result);
    AddOutages(scenario, result);
    AddSteadyState(scenario, AnalyzeSteadyState(scenario, result), result);
    const auto late = wan.GetLateness();
    facts.emulation = record.facts;
    facts.emulation->packets = late.packets;
    facts.emulation->lateP99 = late.p99;
    facts.emulation->lateLongest = late.longest;
    return result;
}

} // namespace etcdlab::real
