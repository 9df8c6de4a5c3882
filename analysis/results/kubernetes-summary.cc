// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/kubernetes-summary.h"

#include "analysis/results/numbers/statistics.h"
#include "analysis/results/numbers/text.h"
#include "analysis/results/summary-visitor.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

namespace
{

/// A refusal such as 404 or 409 is an answer. A call fails if the server did not handle it.
std::optional<double>
P99OfApiWrites(const std::vector<kube::ApiRequest>& calls)
{
    constexpr int TOO_MANY_REQUESTS = 429;
    constexpr int FIRST_SERVER_ERROR = 500;
    std::vector<Duration> latencies;
    std::uint64_t failed = 0;
    for (const auto& call : calls)
    {
        if (call.verb == "GET" || call.verb == "LIST")
        {
            continue;
        }
        if (call.status == 0 || call.status == TOO_MANY_REQUESTS ||
            call.status >= FIRST_SERVER_ERROR)
        {
            ++failed;
            continue;
        }
        latencies.push_back(call.end - call.start);
    }
    if (latencies.empty() && failed == 0)
    {
        return std::nullopt;
    }
    return SixDecimals(MakeStatisticsWithFailures(std::move(latencies), failed, {}).p99);
}

} // namespace

RequestRecord
RecordOf(const kube::EtcdRequest& request, const std::string& client)
{
    RequestRecord record;
    record.start = request.start;
    record.end = request.end;
    record.operation = request.kind;
    record.client = client;
    record.member = request.member;
    record.requestBytes = request.requestBytes;
    record.responseBytes = request.responseBytes;
    record.outcome = request.outcome;
    record.method = request.method;
    record.call = request.call;
    return record;
}

KubernetesSummary
MakeKubernetesSummary(const KubernetesResult& result)
{
    KubernetesSummary summary;
    const bool allWell =
        std::all_of(result.releases.begin(), result.releases.end(), [](const auto& each) {
            return each.ended && each.error.empty();
        });
    for (auto release : result.releases)
    {
        if (allWell)
        {
            summary.wall = std::max(summary.wall.value_or(Duration(0)), release.end - result.begin);
        }
        release.start -= result.begin;
        release.end -= result.begin;
        for (auto& phase : release.phases)
        {
            phase.start -= result.begin;
            phase.end -= result.begin;
        }
        summary.releases.push_back(std::move(release));
    }
    for (const auto& request : result.etcd)
    {
        auto& traffic = summary.origins[std::string(request.origin)];
        (request.rpc == "Range" ? traffic.reads
         : request.rpc == "Txn" ? traffic.writes
                                : traffic.others) += 1;
        traffic.requestBytes += request.requestBytes;
        traffic.responseBytes += request.responseBytes;
    }
    for (auto lost : result.lostLocks)
    {
        lost.start -= result.begin;
        lost.end -= result.begin;
        summary.lostLocks.push_back(std::move(lost));
    }
    summary.availability = MakeAvailability(result);
    summary.connections = result.connections;
    summary.watches = result.watches;
    summary.apiWriteP99 = result.probed ? std::nullopt : P99OfApiWrites(result.api);
    for (std::size_t phase = 0; !result.pods.empty() && phase < kube::DISPLAY_PHASES.size();
         ++phase)
    {
        if (const int pods = result.pods.back().pods[phase]; pods > 0)
        {
            summary.pods[std::string(kube::DISPLAY_PHASES[phase])] =
                static_cast<std::uint64_t>(pods);
        }
    }
    return summary;
}

void
Describe(SummaryVisitor& v, kube::PhaseResult& p)
{
    auto duration = p.end - p.start;
    v.Field({"start_s", "s", "start time, measured from the start of the releases"}, p.start);
    v.Field({"duration_s", "s", "duration of the phase"}, duration);
    v.Field({"requests", "", "requests to the API server, including retries"}, p.requests);
    v.Field({"refused", "", "requests that got an expected error (404 or 409)"}, p.refused);
    v.Field({"retried", "", "requests that were retried because there was no response"}, p.retried);
    p.end = p.start + duration;
}

void
Describe(SummaryVisitor& v, kube::ReleaseResult& r)
{
    auto duration = r.end - r.start;
    v.Field({"wall_s", "s", "duration of the release"}, duration);
    v.Field({"error", "", "the phase that failed and its error; empty if there was none"}, r.error);
    v.Derived({"requests", "", "requests to the API server in all phases"}, r.Requests());
    v.Named("phases", {"<phase>"}, r.phases, &kube::PhaseResult::name);
    r.end = r.start + duration;
    r.ended = true;
}

void
Describe(SummaryVisitor& v, kube::LostLock& l)
{
    auto duration = l.end - l.start;
    v.Field({"component", "", "the component whose active instance stopped working"}, l.component);
    v.Field({"start_s", "s", "start time, measured from the start of the releases"}, l.start);
    v.Field({"duration_s", "s", "how long no instance of the component could work"}, duration);
    v.Field({"regained", "", "whether a new process acquired the lease before the run ended"},
            l.regained);
    v.Field({"node", "", "the node of the instance that held the lease"}, l.node, InFile::NEWER);
    v.Field({"successor", "", "the node of the next instance, if there was one"},
            l.successor,
            OnlyIf(!l.successor.empty()));
    v.Field(
        {"renewal_failed", "", "true if it could not renew the lease, false if its node stopped"},
        l.renewalFailed,
        InFile::NEWER);
    l.end = l.start + duration;
}

void
Describe(SummaryVisitor& v, OriginTraffic& t)
{
    v.Field({"reads", "", "Range requests"}, t.reads);
    v.Field({"writes", "", "Txn requests"}, t.writes);
    v.Field({"others", "", "LeaseGrant, Status and Compact requests"}, t.others);
    v.Field({"request_bytes", "bytes", "protobuf size of the requests"}, t.requestBytes);
    v.Field({"response_bytes", "bytes", "protobuf size of the responses, excluding watches"},
            t.responseBytes);
}

void
Describe(SummaryVisitor& v, KubernetesSummary& k)
{
    v.Group({"wall_s",
             "s",
             "time until the last release finished; null if there was no release or one failed"},
            InFile::ALWAYS,
            [&] { v.Value(&k.wall); });
    v.Named(
        "connections",
        {"<member>", "", "connections from the API servers to this member at the end of the run"},
        k.connections,
        &std::pair<std::string, std::uint64_t>::first);
    v.Field({"watches", "", "etcd watches of the API servers at the end of the run"}, k.watches);
    v.Field({"api_write_p99_ms",
             "ms",
             "p99 latency of the API calls that write, as their clients see it; only without faults"},
            k.apiWriteP99);
    v.Named("releases", {"<release>"}, k.releases, &kube::ReleaseResult::release);
    v.Map("etcd_requests",
          {"<component>", "", "the etcd requests that this component caused"},
          k.origins);
    v.Map("pods", {"<phase>", "", "pods in this phase at the end of the run"}, k.pods);
    v.Field(
        {"lost_locks", "", "leader-election leases that were lost; present only if there were any"},
        k.lostLocks,
        OnlyIf(!k.lostLocks.empty()));
    v.Field(
        {"availability",
         "",
         "outages of the control plane, nodes and pods, with times from the start of the releases"},
        k.availability);
}

std::string
ReleasesText(const KubernetesSummary& summary)
{
    std::string text;
    for (const auto& release : summary.releases)
    {
        text += "release " + release.release + ": " +
                TrimmedNumber(ToSeconds(release.end - release.start), 3) + " s, " +
                std::to_string(release.Requests()) + " requests";
        text += release.error.empty() ? "\n" : "; failed: " + release.error + "\n";
    }
    return text;
}

std::vector<Window>
IdleTimes(const KubernetesSummary& cluster, std::string_view component)
{
    std::vector<Window> idle;
    for (const auto& lost : cluster.lostLocks)
    {
        if (lost.component == component)
        {
            idle.push_back({lost.start, lost.end});
        }
    }
    return JoinedWindows(std::move(idle));
}

} // namespace etcdlab
