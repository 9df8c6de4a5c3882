// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/real/import/cpu-speed.h"

#include "model/etcd/cpu/cpu-costs.h"

#include <algorithm>

namespace etcdlab::real
{

std::optional<double>
CpuTimeFactor(const ClusterEvidence::Member& member, std::size_t members)
{
    const auto& page = member.during;
    const auto count = [&page](const char* name) {
        return static_cast<std::uint64_t>(std::clamp(page.Sum(name), 0.0, 1e15));
    };
    const auto handled = [&page](const char* method) {
        return page.Sum("grpc_server_handled_total", {{"grpc_method", method}});
    };
    const double used = page.Sum("process_cpu_seconds_total");
    const double fsyncs = page.Sum("etcd_disk_wal_fsync_duration_seconds_count");
    // A transaction can have many puts, and the applied index of a single dump includes earlier processes.
    const double entries =
        std::min(page.Sum("etcd_server_proposals_applied_total"),
                 page.Sum("etcd_mvcc_put_total") + page.Sum("etcd_mvcc_delete_total"));
    if (!(used > 0 && fsyncs > 0 && member.seconds > 0 && page.Has("grpc_server_handled_total") &&
          entries >= FEWEST_WRITES_TO_CALIBRATE * member.seconds))
    {
        return std::nullopt;
    }
    const CpuConfig server;
    const CpuCosts costs(server);
    const bool leads = member.now.Sum("etcd_server_is_leader") > 0;
    const double peers = leads ? static_cast<double>(members) - 1 : 1;
    // Each fsync is a batch, with one wake-up of each stage.
    const double wakeups = std::min(1.0, fsyncs / entries);
    const auto request = [&](bool isWrite) {
        return ToSeconds(costs.Connection(0, false) + costs.Handler(isWrite)) +
               wakeups * ToSeconds(costs.ConnectionWakeup(isWrite));
    };
    const auto stored = count("etcd_debugging_mvcc_total_put_size_in_bytes");
    const auto transferred = count("etcd_network_client_grpc_received_bytes_total") +
                             count("etcd_network_client_grpc_sent_bytes_total") +
                             static_cast<std::uint64_t>(peers) * stored;
    const double expected =
        (handled("Put") + handled("Txn") + handled("DeleteRange")) * request(true) +
        handled("Range") * request(false) +
        entries * (ToSeconds(costs.WalRecords(1, 0) + costs.Apply(0)) +
                   peers * ToSeconds(costs.PeerMessage(0, false)) +
                   wakeups * (peers * ToSeconds(server.message) + ToSeconds(costs.WalWrite()))) +
        ToSeconds(costs.WalRecords(0, stored) + costs.Apply(stored) + costs.BackendCommit(stored) +
                  costs.WatchEvents(count("etcd_debugging_mvcc_events_total"), transferred));
    return std::clamp(used / expected, 0.01, 1000.0); // the range of cpu.time_factor
}

bool
RunsInKubernetesProcess(const ClusterEvidence& evidence)
{
    // Every metrics endpoint of k3s serves those of all components (docs.k3s.io/reference/metrics).
    const auto hasKubernetesMetrics = [](const ClusterEvidence::Member& member) {
        return member.now.Has("kubernetes_build_info") ||
               member.now.Has("apiserver_request_total") ||
               member.now.Has("k3s_certificate_expiration_seconds");
    };
    return evidence.settings.distribution == "k3s" ||
           std::ranges::any_of(evidence.members, hasKubernetesMetrics);
}

} // namespace etcdlab::real
