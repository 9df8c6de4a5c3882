// SPDX-License-Identifier: GPL-2.0-only
// The loop between consensus, disk, network and store (etcd 3.4.23 etcdserver/raft.go: raftNode).
#pragma once

#include "model/base/units.h"
#include "model/etcd/versions.h"
#include "model/raft/raft.h"
#include "model/simulator/timer.h"
#include "model/storage/member-storage.h"

#include <functional>
#include <optional>
#include <vector>

namespace etcdlab
{

/**
 * Works off one Ready at a time: while its entries are being synced, messages and proposals go on
 * being stepped, but what follows from them waits for the next Ready. This is where group commit
 * comes from, and much of the latency under load.
 */
class RaftNode
{
  public:
    struct Handlers
    {
        std::function<void(std::vector<raft::Message>&)> send; //!< they may be moved from
        std::function<void(std::vector<raft::Entry>)> apply;   //!< committed entries, in log order
        std::function<void(const raft::ReadState&)> readState;
        std::function<void(const raft::SoftState&)> softState;
        /// Send a SNAP message, apart from the others. Its outcome must be given to ReportSnapshot.
        std::function<void(const raft::Message&)> sendSnapshot;
        /// A snapshot from the leader is on the disk: replace the state machine by it.
        std::function<void(const raft::SnapshotPtr&)> applySnapshot;
        /// A write of the log and its sync begin: bytes, how long it takes, and the entries in it.
        std::function<void(std::uint64_t, Duration, const std::vector<raft::Entry>&)> synced;
        /// A write of the log begins, and needs a core, too. @return when the core is done with it
        std::function<Duration()> occupy;
        /// The log could not be written: end the process. May be unset if the disk is never full.
        std::function<void()> writeFailed = {};
        /// The state of Raft may have changed. May be unset.
        std::function<void()> changed = {};
        /// The loop needs a core for the next Ready. May be unset. @return when it takes that Ready.
        std::function<Duration()> wake = {};
        /// The loop encodes records for the log. May be unset. @return when it is done.
        std::function<Duration(std::uint64_t entries, std::uint64_t bytes)> encode = {};
    };

    /// @param config must contain the state of the log in `storage`
    /// @param storage must outlive the node
    /// @param version must outlive the node
    RaftNode(raft::Config config,
             MemberStorage& storage,
             const EtcdVersion& version,
             Handlers handlers);

    /// A heartbeat interval is over. Of the ticks during a write, only the first counts: in etcd, one
    /// goroutine writes and ticks, and Go keeps a single tick for it (etcdserver/raft.go: start). So a
    /// leader does not notice how long its disk takes. It leads until another one is elected.
    void Tick();

    /// When the loop last took a tick. During a write it takes none (etcdserver/raft.go: latestTickTs).
    Duration LastTick() const
    {
        return m_lastTick;
    }

    /// Each of these passes the call on to Raft, then handles the Readys that result.
    void AdvanceTicks(int ticks);
    void Step(const raft::Message& message);
    raft::ProposeResult Propose(std::uint32_t bytes, raft::PayloadPtr payload);
    raft::ProposeResult ProposeConfChange(std::uint32_t bytes, raft::ConfChangePtr change);
    void ReadIndex(raft::Context context);
    void Campaign();
    void TransferLeadership(raft::NodeId to);
    void ReportUnreachable(raft::NodeId peer);
    void ReportSnapshot(raft::NodeId peer, bool ok);

    /// Must be called when the state machine applies a CONF_CHANGE entry; with NO_NODE as the node
    /// if it refuses the change. The Ready that handed the entry out waits for this
    /// (etcdserver/raft.go: waitApply).
    void ApplyConfChange(const raft::ConfChange& change);

    /// Forget entries up to `index`, which a snapshot covers; those not yet applied are kept.
    void Compact(raft::Index index);

    /// The process ends: a Ready that is being written is never finished.
    void Stop();

    /// Messages are still stepped, but what follows from them waits until Resume.
    void Pause();
    void Resume();

    /// The disk is stuck or has recovered (Disk::SetStuck): the present write waits or goes on.
    void OnDiskStuck();
    void OnDiskRecovered();

    const raft::Raft& Raft() const
    {
        return m_raft;
    }

  private:
    void Work();
    bool HasCore();
    void TellChange() const;
    bool SendOnlyMessages();
    /// Wait for the write in progress.
    void AwaitWrite(Duration time);
    void Written();
    /// Write the Ready's records. @return when they are written, and synced if they must be
    Duration Persist(const raft::Ready& ready);
    void Finish(raft::Ready& ready);
    void Conclude(raft::Ready& ready);
    void Apply(raft::Ready& ready);
    void Send(std::vector<raft::Message>& messages);

    raft::Raft m_raft;
    MemberStorage& m_storage;
    const EtcdVersion& m_version;
    Handlers m_handlers;
    std::vector<raft::Message> m_awaitingLeader; //!< forwarded proposals that wait for a leader
    std::vector<raft::Message> m_messages;       //!< of SendOnlyMessages
    raft::Ready m_ready;                         //!< being written
    Timer m_writing{[this] { Written(); }};      //!< the end of the write in progress
    std::optional<Duration> m_remaining; //!< time left of the write, while the disk is stuck
    std::optional<Duration> m_coreAt;    //!< When the loop can take the next Ready.
    Timer m_waking{[this] { Work(); }};
    bool m_paused = false;
    bool m_writtenWhilePaused = false;
    bool m_syncing = false;                   //!< the write in progress ends with a sync
    std::uint64_t m_flushed = 0;              //!< records of the log that this sync makes safe
    std::size_t m_confChanges = 0;            //!< handed out and not yet applied
    std::optional<raft::Ready> m_unconcluded; //!< written, waits for m_confChanges
    bool m_working = false;                   //!< a Ready is being dealt with
    bool m_stopped = false;
    Duration m_lastTick{0};
    bool m_ticked = false; //!< since m_working became true
};

} // namespace etcdlab
