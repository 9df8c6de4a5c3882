// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/kubernetes-summary.h"

#include "analysis/results/summary-visitor.h"
#include "analysis/results/text.h"

#include <algorithm>
#include <cmath>

namespace etcdlab
{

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
    summary.connections = result.connections;
    summary.watches = result.watches;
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
    v.Field({"start_s", "s", "from when the releases began"}, p.start);
    v.Field({"duration_s", "s", "how long the phase took"}, duration);
    v.Field({"requests", "", "to the API server, repeated ones included"}, p.requests);
    v.Field({"refused", "", "of these, answered with an expected error (404, 409)"}, p.refused);
    v.Field({"retried", "", "of these, made again because no answer came"}, p.retried);
    p.end = p.start + duration;
}

void
Describe(SummaryVisitor& v, kube::ReleaseResult& r)
{
    auto duration = r.end - r.start;
    v.Field({"wall_s", "s", "how long the release took"}, duration);
    v.Field({"error", "", "the phase and what failed; empty: nothing"}, r.error);
    v.Derived({"requests", "", "to the API server, in all phases"}, r.Requests());
    v.Named("phases", {"<phase>"}, r.phases, &kube::PhaseResult::name);
    r.end = r.start + duration;
    r.ended = true;
}

void
Describe(SummaryVisitor& v, kube::LostLock& l)
{
    auto duration = l.end - l.start;
    v.Field({"component", "", "it could not renew its lock, and exited"}, l.component);
    v.Field({"start_s", "s", "from when the releases began"}, l.start);
    v.Field({"duration_s", "s", "how long nobody did its work"}, duration);
    v.Field({"regained", "", "whether a new process got the lock before the run ended"},
            l.regained);
    l.end = l.start + duration;
}

void
Describe(SummaryVisitor& v, OriginTraffic& t)
{
    v.Field({"reads", "", "Range"}, t.reads);
    v.Field({"writes", "", "Txn"}, t.writes);
    v.Field({"others", "", "LeaseGrant, Status, Compact"}, t.others);
    v.Field({"request_bytes", "bytes", "protobuf"}, t.requestBytes);
    v.Field({"response_bytes", "bytes", "protobuf, without watches"}, t.responseBytes);
}

void
Describe(SummaryVisitor& v, KubernetesSummary& k)
{
    v.Group({"wall_s", "s", "until the last release ended; null if there was none, or one failed"},
            InFile::ALWAYS,
            [&] { v.Value(&k.wall); });
    v.Named("connections",
            {"<member>", "", "of the API servers, at the end"},
            k.connections,
            &std::pair<std::string, std::uint64_t>::first);
    v.Field({"watches", "", "of the API servers, at the end"}, k.watches);
    v.Named("releases", {"<release>"}, k.releases, &kube::ReleaseResult::release);
    v.Map("etcd_requests", {"<component>", "", "the requests to etcd that it caused"}, k.origins);
    v.Map("pods", {"<phase>", "", "pods at the end"}, k.pods);
    v.Field({"lost_locks", "", "only if any was lost"}, k.lostLocks, OnlyIf(!k.lostLocks.empty()));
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

} // namespace etcdlab
