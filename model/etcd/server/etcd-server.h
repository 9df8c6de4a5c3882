// SPDX-License-Identifier: GPL-2.0-only
// What a member does with requests: propose, read, apply, answer (etcd 3.4.23
// etcdserver/v3_server.go, apply.go, server.go).
#pragma once

#include "model/base/cpu.h"
#include "model/base/lifetime.h"
#include "model/base/ring.h"
#include "model/etcd/cpu/cpu-costs.h"
#include "model/etcd/member-config.h"
#include "model/etcd/metrics/server-counters.h"
#include "model/etcd/proposal.h"
#include "model/etcd/server-result.h"
#include "model/etcd/server/backend-compaction.h"
#include "model/etcd/server/backend-writer.h"
#include "model/etcd/server/linearizable-reads.h"
#include "model/etcd/server/pending-requests.h"
#include "model/etcd/server/raft-node.h"
#include "model/etcd/store/apply.h"
#include "model/etcd/store/kv-store.h"
#include "model/etcd/store/lessor.h"
#include "model/etcd/store/membership.h"
#include "model/etcd/store/watchable-store.h"
#include "model/etcd/wire/wire-size.h"
#include "model/transport/grpc/grpc-connection.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <vector>

namespace etcdlab
{

/// What a snapshot of a member holds. Immutable, so members share one object.
struct MemberState : raft::Payload
{
    KvStore store;
    Lessor lessor;
    Membership members;
    std::set<raft::NodeId> alarms; //!< members that ran out of space
};

/**
 * Stands between gRPC and Raft. The member that took a write answers it once it has applied it. A
 * linearizable read is answered after a read-index round; a member has one round in flight.
 */
class EtcdServer
{
  public:
    using Done = PendingRequests::Done;
    /// Whether the client still waits for the answer.
    using Waits = std::function<bool()>;
    using ActiveSince = std::function<std::optional<Duration>(raft::NodeId peer)>;

    EtcdServer(
        const MemberConfig& config, raft::NodeId id, ProcessCpu& cpu, Disk& disk, RaftNode& raft);
    ~EtcdServer();

    EtcdServer(const EtcdServer&) = delete;
    EtcdServer& operator=(const EtcdServer&) = delete;

    /// Begin to commit the backend. @param phase see BackendWriter::Start
    void Start(Duration phase);

    /// The disk is stuck, or has recovered (Disk::SetStuck).
    void OnDiskStuck();
    void OnDiskRecovered();

    /// See KvStore::Preload. Call it before Restore.
    void Preload(std::uint64_t bytes)
    {
        m_store.Preload(bytes);
    }

    /// See KvStore::ShareMemoryWith.
    void ShareMemoryWith(const KvStore& other)
    {
        m_store.ShareMemoryWith(other);
    }

    /// Rebuild the state at the process' start: the snapshot, if any, and the log up to `applied`.
    /// @param members before the first entry of the log; ignored if there is a snapshot
    void Restore(Membership members,
                 const raft::SnapshotPtr& snapshot,
                 const std::vector<raft::Entry>& log,
                 raft::Index applied);

    /// The members after the snapshot, if there is one, and the log's entries up to `applied`.
    static Membership MembersAfter(Membership members,
                                   const raft::SnapshotPtr& snapshot,
                                   const std::vector<raft::Entry>& log,
                                   raft::Index applied);

    /// The state as it is now; its size is that of the database's file.
    raft::SnapshotPtr MakeSnapshot() const;

    /// The same without the state. Raft needs no more to cut its log.
    raft::SnapshotPtr MakeMark() const;

    /// Commit the store, and apply nothing more until Resume.
    void Hold();
    void Resume();

    /// Replace the state by the leader's snapshot, once all entries up to its index are applied.
    void Install(raft::SnapshotPtr snapshot);

    /// Propose a change of members; `done` is called when this member applies it.
    /// @param member for a removal or promotion, only its id counts
    void ChangeMembers(raft::ConfChangeType type, MemberInfo member, bool promote, Done done);

    const Membership& Members() const
    {
        return m_members;
    }

    /// Called after a change of members was applied; with nullptr when a snapshot was installed.
    void OnMembersChanged(std::function<void(const raft::ConfChange*)> handler);

    /// Carry out a request; `done` is called once, possibly before this returns.
    /// @return the request's id. For a write, it is the Proposal's id. For a linearizable read, it
    /// is below the id of its round and above those of earlier rounds. 0: Raft is not involved
    /// @param waits a write that has waited for a leader is dropped if its client has left
    std::uint64_t Handle(const Request& request, Done done, Waits waits = {});

    /// Tells since when peers are connected (PeerStreams::ActiveSince), for the errors of timeouts.
    void SetActiveSince(ActiveSince activeSince);

    /// Apply committed entries, in log order. RaftNode's handler, like the next two.
    void Apply(std::vector<raft::Entry> entries);
    void OnReadState(const raft::ReadState& state);
    void OnSoftState(const raft::SoftState& state);

    /// The member is going down: nothing is answered any more.
    void Stop();

    /// Called with each entry as it is applied.
    void OnApplied(std::function<void(const raft::Entry&)> handler);

    /// Called after each applied entry, and when Raft reports another leader or role.
    void OnStateChanged(std::function<void()> handler);

    /// Called at the end of each commit of the backend that took time, with that time. Until then
    /// nothing was applied and no read began.
    void OnCommitted(std::function<void(Duration)> handler);

    raft::Index AppliedIndex() const
    {
        return m_appliedIndex;
    }

    /// The last entry that Raft's loop has handed out. Raft itself may know of later ones.
    raft::Index CommittedIndex() const
    {
        return m_toApply.empty() ? m_appliedIndex : m_toApply.back().index;
    }

    const KvStore& Store() const
    {
        return m_store;
    }

    /// The leader as last told by Raft; raft::NO_NODE if there is none.
    raft::NodeId Leader() const
    {
        return m_leader;
    }

    bool IsLeader() const
    {
        return m_leader == m_id;
    }

    /// The store's watchers and the leases, for the services of both.
    WatchableStore& Watchers()
    {
        return m_watchers;
    }

    Lessor& Leases()
    {
        return m_lessor;
    }

    /// Members with the alarm NOSPACE. While there is one, all members refuse puts.
    const std::set<raft::NodeId>& Alarms() const
    {
        return m_alarms;
    }

    /// Whether it refuses puts. That begins when it proposes the alarm, although a backlog can delay
    /// applying it.
    bool IsOutOfSpace() const
    {
        return m_proposedAlarms > 0 || !m_alarms.empty();
    }

    /// Remove free pages from the backend's file (Maintenance.Defragment). Meanwhile nothing is
    /// applied and no read begins. @param takes how long; unset: as long as such a file takes
    void Defragment(std::optional<Duration> takes = {});

    bool IsDefragmenting() const
    {
        return m_backend.IsDefragmenting();
    }

    const Backend& GetBackend() const
    {
        return m_backend.GetBackend();
    }

    /// See BackendWriter::ConsistentIndex.
    raft::Index ConsistentIndex() const
    {
        return m_backend.ConsistentIndex();
    }

    const BackendCompaction& GetCompaction() const
    {
        return m_compaction;
    }

    const LinearizableReads& GetReads() const
    {
        return m_reads;
    }

    /// The services of leases and watches count here, too.
    ServerCounters& Counters()
    {
        return m_counters;
    }

    /// Proposals of this member's clients that it has not applied yet.
    std::size_t PendingProposals() const
    {
        return m_pending.Size() - std::min(m_pending.Size(), m_reads.Waiting());
    }

  private:
    struct Blocked
    {
        std::uint64_t id;
        std::uint32_t bytes;
        raft::PayloadPtr payload;
        raft::ConfChangePtr change; //!< instead of a payload
        Waits waits = {};
    };

    /// @return the proposal's id; 0 if it was refused
    std::uint64_t Propose(const Request& request, Done done, Waits waits = {});
    /// Whether the quota leaves room for what a request may add (apply.go, quota.go).
    bool HasRoomFor(const Request& request) const;
    void RaiseAlarm();
    ServerResult Execute(const Request& request);
    void Offer(Blocked proposal);
    const char* OnTimedOut(Duration start);
    bool HasKeptConnection(Duration since) const;
    /// Count an applied request for /metrics.
    void Count(const Request& request, const Response& response);

    /// Read from the store, after the backend's commit if one is under way.
    void Read(const Request& request, Done done);
    void OnUnlocked(Duration took);

    void ApplyNext();
    void TakeCore();
    void BeginInstall();
    void ApplyEntry(const raft::Entry& entry);
    ServerResult Carry(const Request& request);
    void OnTermBegun();
    void ApplyConfChange(const raft::ConfChange& change);
    void InstallNow(const raft::Snapshot& snapshot);
    const MemberConfig& m_config;
    ProcessCpu& m_cpu;
    CpuCosts m_costs;
    RaftNode& m_raft;
    BackendWriter m_backend;
    BackendCompaction m_compaction;
    KvStore m_store;
    Lessor m_lessor;
    WatchableStore m_watchers{m_store};
    RequestIds m_ids;
    raft::NodeId m_id;
    ServerCounters m_counters;
    std::set<raft::NodeId> m_alarms;
    std::uint64_t m_proposedAlarms = 0; //!< By this member, and still pending.
    raft::NodeId m_leader = raft::NO_NODE;
    std::optional<Duration> m_leaderElected; //!< when the last new leader became known
    ActiveSince m_activeSince;
    Membership m_members;
    raft::Index m_appliedIndex = 0;
    raft::Term m_appliedTerm = 0;
    std::function<void(const raft::Entry&)> m_onApplied;
    std::function<void()> m_onStateChanged;
    std::function<void(Duration)> m_onCommitted;

    std::deque<Blocked> m_blocked; //!< proposals made while no leader was known; ids ascend

    std::function<void(const raft::ConfChange*)> m_onMembersChanged;

    Ring<raft::Entry> m_toApply;
    bool m_applyPaused = false;
    bool m_applying = false;     //!< the next entry waits for its core or is being applied
    std::size_t m_scheduled = 0; //!< entries of m_toApply whose work a core has taken
    Duration m_nextApply{0};     //!< when the first of them is done
    double m_applyPace = 1;      //!< The time that they take, relative to their work.
    Duration m_applyTime{0};     //!< See CpuWork::serial.

    struct LockedRead
    {
        Request request;
        Done done;
    };

    std::vector<LockedRead> m_lockedReads; //!< wait for the end of a commit
    raft::SnapshotPtr m_toInstall;         //!< comes before the entries after its index

    PendingRequests m_pending;
    LinearizableReads m_reads;
    Lifetime m_life;
};

} // namespace etcdlab
