// SPDX-License-Identifier: GPL-2.0-only
// What etcd's releases do differently. What is not in this table is modelled as in 3.4.23.
//
// FindEtcdVersion("3.5.11") looks one up. For a text from a page, a log or a program, which may name a release that is not
// known, there is NearestEtcdVersion("3.8.0-alpha.0"): it gives the name "3.7".
//
// To add a version, here or in model/kubernetes/versions.h:
// 1. Add a line to the table. It behaves like the previous one at first. For a patch release of etcd, raise `newest` instead.
// 2. For each difference in the upstream source, add a property with the release that introduced it, and a test. The model
//    queries the property, never the version's name.
// 3. Run `etcdlab emulate baseline --compare` with the real binaries, and add the measurements to scenarios/reference.
// 4. Run test/renew.sh.
#pragma once

#include "model/base/versions.h"
#include "model/etcd/wire/raft-coding.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>

namespace etcdlab
{

/// What a release does. Describe has the meanings and the sources.
struct EtcdVersion
{
    std::string name;    //!< of its minor version: "3.5"
    std::string release; //!< "3.5.11"
    bool preVote;
    bool rejectHints;
    bool peerReadDeadline;
    bool forceKeepsApplied;
    bool countsSelfWhenSynced;
    bool reversesMessages;
    std::uint64_t snapshotCount;
    std::uint64_t cutInterval;
    bool snapshotStopsApplies;
    bool indexWithEachEntry;
    bool revokeCommits;
    RaftCoding raftCoding;
    bool freshReadIds;
    bool progressWhenSynced;
    bool readyz;
    bool walBytesTwice;
    bool addsWithQuorum;
    bool ensuresLeadership;
    bool streamsRanges;
    std::string_view catchUpFlag;  //!< empty: there is none
    std::string_view progressFlag; //!< likewise
};

/// The table: each fact, with the releases that brought it (Release::Has).
inline EtcdVersion
EtcdVersionOf(Release r)
{
    const bool since35 = r.Has({{3, 5, 0}});
    const bool since36 = r.Has({{3, 6, 0}});
    const bool since37 = r.Has({{3, 7, 0}});
    return {.name = FormatMinor(r),
            .release = Format(r),
            .preVote = since35,
            .rejectHints = since35,
            .peerReadDeadline = !since35,
            .forceKeepsApplied = r.Has({{3, 5, 22}, {3, 6, 1}}),
            .countsSelfWhenSynced = since36,
            .reversesMessages = since37,
            .snapshotCount = since36 ? 10'000U : 100'000U,
            .cutInterval = since36 ? 100U : 0U,
            .snapshotStopsApplies = since36,
            .indexWithEachEntry = !since35,
            .revokeCommits = r.Has({{3, 4, 30}, {3, 5, 12}}),
            .raftCoding = since37   ? RaftCoding::SET_FIELDS
                          : since36 ? RaftCoding::ALL_NUMBERS
                                    : RaftCoding::ALL_FIELDS,
            .freshReadIds = r.Has({{3, 4, 42}, {3, 5, 28}, {3, 6, 9}}),
            .progressWhenSynced = r.Has({{3, 4, 31}, {3, 5, 13}}),
            .readyz = r.Has({{3, 4, 29}, {3, 5, 11}}),
            .walBytesTwice = !since36,
            .addsWithQuorum = r.Has({{3, 5, 30}, {3, 6, 11}}),
            .ensuresLeadership = r.Has({{3, 4, 31}, {3, 5, 13}}),
            .streamsRanges = since37,
            .catchUpFlag = since36               ? "--snapshot-catchup-entries"
                           : r.Has({{3, 5, 14}}) ? "--experimental-snapshot-catchup-entries"
                                                 : "",
            .progressFlag = since36               ? "--watch-progress-notify-interval"
                            : r.Has({{3, 4, 11}}) ? "--experimental-watch-progress-notify-interval"
                                                  : ""};
}

/// A minor version.
struct EtcdMinorVersion
{
    std::string_view name;
    Release release; //!< what the name stands for if no patch is given
    int newest;      //!< the newest patch whose source could be read; later ones are not known
};

inline constexpr std::array<EtcdMinorVersion, 4> ETCD_VERSIONS = {{
    {.name = "3.4", .release = {3, 4, 23}, .newest = 45},
    {.name = "3.5", .release = {3, 5, 30}, .newest = 33},
    {.name = "3.6", .release = {3, 6, 14}, .newest = 14},
    {.name = "3.7", .release = {3, 7, 1}, .newest = 1},
}};

/// All known versions by name: each release, and each minor version.
inline const std::map<std::string, EtcdVersion, std::less<>>&
EtcdVersions()
{
    static const auto versions = [] {
        std::map<std::string, EtcdVersion, std::less<>> all;
        for (const auto& minor : ETCD_VERSIONS)
        {
            all.emplace(minor.name, EtcdVersionOf(minor.release));
            for (Release r = {3, minor.release.minor, 0}; r.patch <= minor.newest; ++r.patch)
            {
                all.emplace(Format(r), EtcdVersionOf(r));
            }
        }
        return all;
    }();
    return versions;
}

/// @throws std::out_of_range if there is no such version
inline const EtcdVersion&
FindEtcdVersion(std::string_view name)
{
    const auto found = EtcdVersions().find(name);
    return found == EtcdVersions().end()
               ? throw std::out_of_range("unknown version \"" + std::string(name) + "\"")
               : found->second;
}

/// The name of the known version nearest to the one that a text begins with. See NearestVersion.
inline std::optional<std::string>
NearestEtcdVersion(std::string_view text)
{
    std::vector<std::string> names;
    for (const auto& [name, version] : EtcdVersions())
    {
        names.push_back(name);
    }
    return NearestVersion(text, names);
}

/// Names each fact for the reference page.
template <class Visitor>
void
Describe(Visitor& v, const EtcdVersion& c)
{
    v.Field("pre_vote",
            c.preVote,
            {.help = "Pre-vote is enabled by default", .source = "embed/config.go:NewConfig"});
    v.Field("reject_hints",
            c.rejectHints,
            {.help = "The leader finds where a follower's log diverges term by term rather than "
                     "entry by entry",
             .source = "raft.go:stepLeader, findConflictByTerm"});
    v.Field("peer_read_deadline",
            c.peerReadDeadline,
            {.help = "A peer stream is dialled again after 5 s of silence. Without this, it "
                     "resumes after a partition only with TCP's next retransmission",
             .source = "client/pkg/transport/timeout_transport.go:NewTimeoutTransport"});
    v.Field("force_keeps_applied",
            c.forceKeepsApplied,
            {.help = "--force-new-cluster also keeps the entries that the backend has applied, "
                     "but that the WAL does not mark as committed",
             .source = "etcdserver/bootstrap.go:bootstrapCluster"});
    v.Field("counts_self_when_synced",
            c.countsSelfWhenSynced,
            {.help = "The leader counts its own copy of an entry, and a single voter its own vote, "
                     "only after the fsync rather than immediately",
             .source = "raft.go:appendEntry, campaign"});
    v.Field("reverses_messages",
            c.reversesMessages,
            {.help = "A batch of Raft messages is sent in reverse order. Followers reject entries "
                     "that arrive before their predecessors, which increases write latency under "
                     "load on high-RTT links. It is not known whether 3.7.2 and later still do "
                     "this; if your release does not, 3.6 models it better",
             .source = "etcdserver/raft.go:processMessages"});
    v.Field("snapshot_count",
            c.snapshotCount,
            {.help = "Default number of applied entries between snapshots",
             .source = "etcdserver/server.go:DefaultSnapshotCount"});
    v.Field("cut_interval",
            c.cutInterval,
            {.help = "Number of applied entries between truncations of the in-memory Raft log (0: "
                     "it is truncated only at snapshots)",
             .source = "etcdserver/server.go:memorySnapshotCount"});
    v.Field("index_with_each_entry",
            c.indexWithEachEntry,
            {.help = "The backend writes its consistent index with every entry rather than with "
                     "every commit",
             .source = "etcdserver/cindex"});
    v.Field("raft_coding",
            c.raftCoding,
            {.help = "Fixed overhead of a Raft message in bytes, excluding its numeric values. 3.7 "
                     "also omits unset fields",
             .source = "raft/raftpb/raft.pb.go"});
    v.Field("snapshot_stops_applies",
            c.snapshotStopsApplies,
            {.help = "No entries are applied while a snapshot is written, and the backend is "
                     "committed first",
             .source = "etcdserver/server.go:snapshotIfNeededAndCompactRaftLog"});
    v.Field("revoke_commits",
            c.revokeCommits,
            {.help = "The backend is committed immediately when a lease is revoked",
             .source = "mvcc/backend/batch_tx.go:batchTxBuffered.Unlock"});
    v.Field("fresh_read_ids",
            c.freshReadIds,
            {.help = "A retried ReadIndex request gets a new ID, and a response to any of the "
                     "attempts is accepted",
             .source = "etcdserver/v3_server.go:requestCurrentIndex"});
    v.Field("progress_when_synced",
            c.progressWhenSynced,
            {.help =
                 "A watch progress request gets a response only when all of the stream's watchers "
                 "are up to date. Kubernetes needs this to serve lists from its watch cache",
             .source = "mvcc/watchable_store.go:progressIfSync"});
    v.Field("readyz",
            c.readyz,
            {.help = "The member serves /readyz, which performs a linearizable read",
             .source = "api/etcdhttp/health.go:installReadyzEndpoints"});
    v.Field("wal_bytes_twice",
            c.walBytesTwice,
            {.help = "etcd_disk_wal_write_bytes_total counts most WAL bytes twice",
             .source = "wal/encoder.go"});
    v.Field("adds_with_quorum",
            c.addsWithQuorum,
            {.help = "A member can be added while a voter is down, provided that the other voters "
                     "form a quorum of the larger cluster",
             .source = "etcdserver/server.go:mayAddMember"});
    v.Field(
        "ensures_leadership",
        c.ensuresLeadership,
        {.help =
             "A leader that has not ticked for three heartbeat intervals, for example because its "
             "disk is stuck, performs a linearizable read before it renews or revokes a lease",
         .source = "etcdserver/server.go:ensureLeadership"});
    v.Field("streams_ranges",
            c.streamsRanges,
            {.help = "/metrics includes the method KV.RangeStream, which no simulated client calls",
             .source = "api/etcdserverpb/rpc.proto"});
    v.Field("catch_up_flag",
            c.catchUpFlag,
            {.help = "The flag that corresponds to `snapshot_catchup_entries`",
             .source = "embed/config.go"});
    v.Field("progress_flag",
            c.progressFlag,
            {.help = "The flag that corresponds to `watch_progress_notify_interval`",
             .source = "embed/config.go"});
}

} // namespace etcdlab
