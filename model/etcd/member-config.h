// SPDX-License-Identifier: GPL-2.0-only
// The settings of an etcd member.
#pragma once

#include "model/base/cpu-config.h"
#include "model/base/knob.h"
#include "model/base/units.h"
#include "model/etcd/store/limits.h"
#include "model/etcd/versions.h"
#include "model/storage/backend-config.h"
#include "model/storage/disk-config.h"

#include <optional>
#include <string>

namespace etcdlab
{

/// etcd's flags that matter here, under etcd's names (embed/config.go), and the machine it runs on.
struct MemberConfig
{
    std::string version = "3.6"; //!< one of EtcdVersions
    Duration heartbeatInterval{100'000'000};
    Duration electionTimeout{1'000'000'000};
    std::optional<bool> preVote; //!< unset: as in its version
    std::uint64_t clientPort = ETCD_CLIENT_PORT;
    std::uint64_t metricsPort = ETCD_METRICS_PORT;
    ByteSize quotaBackendBytes{DEFAULT_QUOTA_BYTES}; //!< 0: none
    std::string machine; //!< members with the same one share its cores and disk; empty: its own
    /// Applied entries between two snapshots; unset: as in its version.
    std::optional<std::uint64_t> snapshotCount;
    std::uint64_t snapshotCatchUpEntries = 5'000; //!< entries kept before a snapshot
    bool strictReconfigCheck = true;
    bool drainClients = false; //!< on SIGTERM, let client calls end
    Duration watchProgressNotifyInterval{600'000'000'000};
    std::string autoCompactionMode = "periodic"; //!< or "revision"
    std::string autoCompactionRetention = "0";   //!< see AutoCompactor; 0: no compactions
    Duration readyzInterval{0};                  //!< between two probes of /readyz; 0: none
    DiskConfig disk;
    BackendConfig backend;
    CpuConfig cpu;

    /// @throws std::out_of_range if there is no such version
    const EtcdVersion& Version() const
    {
        return FindEtcdVersion(version);
    }

    bool PreVote() const
    {
        return preVote.value_or(Version().preVote);
    }

    std::uint64_t SnapshotCount() const
    {
        return snapshotCount.value_or(Version().snapshotCount);
    }

    /// Set what is unset to what its version has.
    void Complete()
    {
        preVote = PreVote();
        snapshotCount = SnapshotCount();
    }

    /// Take another version, and its defaults for the settings that have those of the present one.
    void ChangeVersion(const std::string& other)
    {
        if (preVote == Version().preVote)
        {
            preVote.reset();
        }
        if (snapshotCount == Version().snapshotCount)
        {
            snapshotCount.reset();
        }
        version = other;
    }

    /// How long a request may wait: 5 s + 2 election timeouts (etcdserver/config.go: ReqTimeout).
    Duration RequestTimeout() const
    {
        return std::chrono::seconds(5) + 2 * electionTimeout;
    }

    /// How long a member waits for a connection to another one (config.go: peerDialTimeout).
    Duration PeerDialTimeout() const
    {
        return std::chrono::seconds(1) + electionTimeout;
    }

    auto operator<=>(const MemberConfig&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, MemberConfig& c)
{
    v.Field("version",
            c.version,
            {.help =
                 "etcd's version: a release such as 3.5.11, or a minor version, which stands for "
                 "one of its releases; the reference has a table of them and of what they do "
                 "differently",
             .kind = "version of etcd"});
    v.Field("heartbeat_interval",
            c.heartbeatInterval,
            {.help = "time between two heartbeats, and a tick of Raft's clock; whole milliseconds",
             .source = "etcd embed/config.go:NewConfig, --heartbeat-interval",
             .min = 1e6,
             .max = 50e9,
             .step = 1e6});
    v.Field("election_timeout",
            c.electionTimeout,
            {.help =
                 "silence after which a follower campaigns: between one and two of these; whole "
                 "milliseconds, at least 5 heartbeat intervals, at most 50s",
             .source = "etcd embed/config.go:NewConfig, --election-timeout",
             .min = 1e6,
             .step = 1e6});
    v.Field("pre_vote",
            c.preVote,
            {.help = "ask whether an election could be won before disturbing the leader with one; "
                     "null: as in the member's version",
             .source = "etcd embed/config.go:NewConfig, --pre-vote"});
    v.Field("client_port",
            c.clientPort,
            {.help = "the port the member listens on for clients",
             .source = "etcd embed/config.go:DefaultListenClientURLs, --listen-client-urls",
             .min = 1,
             .max = 65535});
    v.Field("metrics_port",
            c.metricsPort,
            {.help = "the port of the member's /metrics",
             .source = "kubeadm app/phases/etcd/local.go:getEtcdCommand, --listen-metrics-urls",
             .min = 1,
             .max = 65535});
    v.Field("watch_progress_notify_interval",
            c.watchProgressNotifyInterval,
            {.help =
                 "idle time after which watchers that asked for it are told how far the store is; "
                 "up to a tenth is added at random",
             .source = "etcd etcdserver/api/v3rpc/watch.go, "
                       "--experimental-watch-progress-notify-interval",
             .min = 100e6,
             .max = 86400e9});
    v.Field("readyz_interval",
            c.readyzInterval,
            {.help = "how often the machine's kubelet asks the member for /readyz, which is a "
                     "linearizable read: clients' reads wait for it; 0: never; kubeadm sets 1s",
             .source = "kubeadm util/staticpod/utils.go:ReadinessProbe",
             .max = 3600e9});
    v.Field("quota_backend_bytes",
            c.quotaBackendBytes,
            {.help = "size of the store above which puts are refused; 0B: no limit (etcd: a "
                     "negative number)",
             .source = "etcd etcdserver/quota.go:DefaultQuotaBytes, --quota-backend-bytes",
             .max = 1e15});
    v.Field(
        "drain_clients",
        c.drainClients,
        {.help =
             "when told to stop, let client calls that are under way end, for as long as a request "
             "may take, before leadership is handed over; false: cut them off, as etcd without "
             "--listen-client-http-urls does",
         .source = "etcd embed/etcd.go:stopServers, which embed/serve.go:serve cuts short when "
                   "cmux's listener closes; measured of 3.4.23"});
    v.Field("machine",
            c.machine,
            {.help = "members that name the same machine share its cores, as many as the first of "
                     "them has, and wait for each other's disk; empty: a machine of its own"});
    v.Field(
        "snapshot_count",
        c.snapshotCount,
        {.help =
             "applied entries after which a member takes a snapshot and forgets entries before it; "
             "null: as in its version",
         .source = "etcd etcdserver/server.go:DefaultSnapshotCount, --snapshot-count",
         .min = 1,
         .max = 1e9});
    v.Field("snapshot_catchup_entries",
            c.snapshotCatchUpEntries,
            {.help = "entries kept before a snapshot for slow followers; who lacks more is sent "
                     "the whole store",
             .source = "etcd etcdserver/server.go:DefaultSnapshotCatchUpEntries",
             .max = 1e9});
    v.Field("strict_reconfig_check",
            c.strictReconfigCheck,
            {.help = "refuse a change of members that could cost the quorum",
             .source = "etcd embed/config.go:DefaultStrictReconfigCheck, --strict-reconfig-check"});
    v.Field("auto_compaction_mode",
            c.autoCompactionMode,
            {.help = "what auto_compaction_retention counts",
             .source = "etcd embed/config.go:NewConfig, --auto-compaction-mode",
             .choices = {"periodic", "revision"}});
    v.Field("auto_compaction_retention",
            c.autoCompactionRetention,
            {.help =
                 "what compactions leave: \"8h\" or a number of hours if periodic, else a number "
                 "of revisions; \"0\": none are made",
             .source = "etcd embed/config.go:NewConfig, --auto-compaction-retention"});
    v.Group("disk", c.disk, {.help = "the disk under the write-ahead log and the store"});
    v.Group("backend", c.backend, {.help = "when the store is committed to the disk"});
    v.Group("cpu", c.cpu, {.help = "what the member's processors cost"});
}

} // namespace etcdlab
