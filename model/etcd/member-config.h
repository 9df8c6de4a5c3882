// SPDX-License-Identifier: GPL-2.0-only
// The settings of an etcd member.
#pragma once

#include "model/base/cpu-config.h"
#include "model/base/knob.h"
#include "model/base/units.h"
#include "model/etcd/store/limits.h"
#include "model/etcd/versions.h"
#include "model/raft/quorum-rule.h"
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
    std::optional<bool> peerTls = {};          //!< If unset, as the scenario's clients.
    ByteSize databaseSize{0};                  //!< Of data that no request touches.
    std::optional<bool> peerReadDeadline = {}; //!< If unset, as in its version.
    std::optional<DiskConfig> walDisk = {};    //!< If unset, the WAL is on `disk`.
    QuorumRule quorum = {};                    //!< Not a setting of a member, but the scenario's.
    std::optional<std::uint64_t> beyondQuota =
        0; //!< Not a setting: see EtcdMember::AllowBeyondQuota.

    /// @throws std::out_of_range if there is no such version
    const EtcdVersion& Version() const
    {
        return FindEtcdVersion(version);
    }

    bool PreVote() const
    {
        return preVote.value_or(Version().preVote);
    }

    bool PeerReadDeadline() const
    {
        return peerReadDeadline.value_or(Version().peerReadDeadline);
    }

    const DiskConfig& WalDisk() const
    {
        return walDisk ? *walDisk : disk;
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
    v.Field(
        "version",
        c.version,
        {.help =
             "The etcd version: a release such as 3.5.11, or a minor version, which selects one of "
             "its releases. The scenario key reference lists the versions and their differences",
         .kind = "version of etcd"});
    v.Field("heartbeat_interval",
            c.heartbeatInterval,
            {.help = "Interval between the leader's heartbeats, which is also one Raft tick, in "
                     "whole milliseconds (--heartbeat-interval)",
             .source = "etcd embed/config.go:NewConfig",
             .min = 1e6,
             .max = 50e9,
             .step = 1e6});
    v.Field("election_timeout",
            c.electionTimeout,
            {.help = "Time without contact with the leader after which a follower starts an "
                     "election (--election-timeout). The actual timeout is randomized between one "
                     "and two times this value. It must be in whole milliseconds, at least 5 "
                     "heartbeat intervals, and at most 50s",
             .source = "etcd embed/config.go:NewConfig",
             .min = 1e6,
             .step = 1e6});
    v.Field("pre_vote",
            c.preVote,
            {.help = "Whether a member checks that it could win an election before it starts one, "
                     "so that it does not disrupt a healthy leader (--pre-vote). If null, the "
                     "default of the etcd version applies",
             .source = "etcd embed/config.go:NewConfig"});
    v.Field("client_port",
            c.clientPort,
            {.help = "The port on which the member listens for clients (--listen-client-urls)",
             .source = "etcd embed/config.go:DefaultListenClientURLs",
             .min = 1,
             .max = 65535});
    v.Field("metrics_port",
            c.metricsPort,
            {.help = "The port on which the member serves /metrics (--listen-metrics-urls)",
             .source = "kubeadm app/phases/etcd/local.go:getEtcdCommand",
             .min = 1,
             .max = 65535});
    v.Field("watch_progress_notify_interval",
            c.watchProgressNotifyInterval,
            {.help =
                 "Idle time after which a watcher that requested progress notifications is sent "
                 "the current revision (--experimental-watch-progress-notify-interval; from 3.6 "
                 "on, --watch-progress-notify-interval). Up to 10 % of jitter is added",
             .source = "etcd etcdserver/api/v3rpc/watch.go",
             .min = 100e6,
             .max = 86400e9});
    v.Field("readyz_interval",
            c.readyzInterval,
            {.help = "Interval of the kubelet's readiness probe of /readyz. Each probe is a "
                     "linearizable read, which client reads may have to wait for. kubeadm uses 1s. "
                     "0s disables the probe",
             .source = "kubeadm util/staticpod/utils.go:ReadinessProbe",
             .max = 3600e9});
    v.Field("quota_backend_bytes",
            c.quotaBackendBytes,
            {.help = "Database size above which puts are rejected (--quota-backend-bytes). 0B "
                     "disables the quota, as a negative value does in etcd",
             .source = "etcd etcdserver/quota.go:DefaultQuotaBytes",
             .max = 1e15});
    v.Field("drain_clients",
            c.drainClients,
            {.help = "Whether a member that receives SIGTERM lets client requests in flight "
                     "finish, for up to the request timeout, before it transfers leadership. If "
                     "false, it aborts them, as etcd does without --listen-client-http-urls",
             .source = "etcd embed/etcd.go:stopServers, which embed/serve.go:serve interrupts when "
                       "the cmux listener closes; measured with 3.4.23"});
    v.Field("machine",
            c.machine,
            {.help = "Name of the machine that the member runs on. Members on the same machine "
                     "contend for its disk and CPU cores, and the first of them determines the "
                     "number of cores. If empty, the member has a dedicated machine"});
    v.Field(
        "snapshot_count",
        c.snapshotCount,
        {.help =
             "Number of applied entries after which a member takes a snapshot and truncates its "
             "Raft log (--snapshot-count). If null, the default of the etcd version applies",
         .source = "etcd etcdserver/server.go:DefaultSnapshotCount",
         .min = 1,
         .max = 1e9});
    v.Field("snapshot_catchup_entries",
            c.snapshotCatchUpEntries,
            {.help = "Number of Raft log entries retained before a snapshot, so that slow "
                     "followers can catch up (from 3.6 on, --snapshot-catchup-entries). A follower "
                     "that lags further receives the whole database",
             .source = "etcd etcdserver/server.go:DefaultSnapshotCatchUpEntries",
             .max = 1e9});
    v.Field("strict_reconfig_check",
            c.strictReconfigCheck,
            {.help = "Whether to reject membership changes that could cause quorum loss "
                     "(--strict-reconfig-check)",
             .source = "etcd embed/config.go:DefaultStrictReconfigCheck"});
    v.Field("auto_compaction_mode",
            c.autoCompactionMode,
            {.help = "Whether auto_compaction_retention is a time or a number of revisions "
                     "(--auto-compaction-mode)",
             .source = "etcd embed/config.go:NewConfig",
             .choices = {"periodic", "revision"}});
    v.Field("auto_compaction_retention",
            c.autoCompactionRetention,
            {.help = "How much history auto-compaction keeps (--auto-compaction-retention). In "
                     "periodic mode it is a duration such as \"8h\" or a number of hours, and in "
                     "revision mode a number of revisions. \"0\" disables auto-compaction",
             .source = "etcd embed/config.go:NewConfig"});
    v.Field("database_size",
            c.databaseSize,
            {.help = "Size of the database at the start. No request reads this data, but it counts "
                     "for snapshots, defragmentations, restarts and the quota",
             .max = 1e11,
             .unwrittenIfUnset = true});
    v.Field(
        "peer_tls",
        c.peerTls,
        {.help =
             "Whether messages between members cost CPU time for TLS. If null, client.tls applies",
         .unwrittenIfUnset = true});
    v.Field("peer_read_deadline",
            c.peerReadDeadline,
            {.help =
                 "Whether a peer stream is dialled again after 5 s of silence, as etcd intends "
                 "but does only up to 3.4. No flag of etcd sets this. If null, the version decides",
             .source = "etcd rafthttp/peer.go:ConnReadTimeout",
             .unwrittenIfUnset = true});
    v.Group("disk",
            c.disk,
            {.help = "The disk that holds the database and, without wal_disk, the WAL: the name of "
                     "a profile, or an object with the disk's settings"});
    v.Optional("wal_disk",
               c.walDisk,
               {.help = "A dedicated disk for the WAL (--wal-dir), in the form of disk",
                .unwrittenIfUnset = true});
    v.Group("backend", c.backend, {.help = "When the backend commits its batch of writes to disk"});
    v.Group("cpu",
            c.cpu,
            {.help = "The member's CPU: the name of a profile, or an object with the number of "
                     "cores and the CPU time per operation"});
}

} // namespace etcdlab
