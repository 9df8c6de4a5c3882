// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/server/raft-node.h"

#include "model/etcd/wire/wire-size.h"
#include "model/raft/ready.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

// rafthttp/peer.go: maxPendingProposals
constexpr std::size_t MAX_HELD_PROPOSALS = 4096;

} // namespace

RaftNode::RaftNode(raft::Config config,
                   MemberStorage& storage,
                   const EtcdVersion& version,
                   Handlers handlers)
    : m_raft(std::move(config)),
      m_storage(storage),
      m_version(version),
      m_handlers(std::move(handlers))
{
}

void
RaftNode::Tick()
{
    if (m_working && std::exchange(m_ticked, true))
    {
        TellChange(); // the election timeout ends a tick later
        return;
    }
    m_lastTick = m_working ? m_lastTick : Now();
    m_raft.Tick();
    Work();
}

void
RaftNode::AdvanceTicks(int ticks)
{
    m_raft.AdvanceTicks(ticks);
    Work();
}

void
RaftNode::Step(const raft::Message& message)
{
    if (message.type == raft::MessageType::PROP && m_raft.GetLeader() == raft::NO_NODE)
    {
        // rafthttp/peer.go: forwarded proposals have a buffer, where they wait for a leader.
        if (m_awaitingLeader.size() < MAX_HELD_PROPOSALS)
        {
            m_awaitingLeader.push_back(message);
        }
        return;
    }
    m_raft.Step(message);
    if (message.type == raft::MessageType::SNAP)
    {
        TellChange(); // the log shows the snapshot only until it is written
    }
    Work();
}

raft::ProposeResult
RaftNode::Propose(std::uint32_t bytes, raft::PayloadPtr payload)
{
    const auto result = m_raft.Propose(bytes, std::move(payload));
    Work();
    return result;
}

raft::ProposeResult
RaftNode::ProposeConfChange(std::uint32_t bytes, raft::ConfChangePtr change)
{
    const auto result = m_raft.ProposeConfChange(bytes, std::move(change));
    Work();
    return result;
}

void
RaftNode::ReadIndex(raft::Context context)
{
    m_raft.ReadIndex(context);
    Work();
}

void
RaftNode::Campaign()
{
    m_raft.Campaign();
    Work();
}

void
RaftNode::TransferLeadership(raft::NodeId to)
{
    m_raft.TransferLeadership(to);
    Work();
}

void
RaftNode::ReportUnreachable(raft::NodeId peer)
{
    m_raft.ReportUnreachable(peer); // seen by the next Ready; may be called from within Work
}

void
RaftNode::ReportSnapshot(raft::NodeId peer, bool ok)
{
    m_raft.ReportSnapshot(peer, ok);
    Work();
}

void
RaftNode::ApplyConfChange(const raft::ConfChange& change)
{
    m_raft.ApplyConfChange(change);
    if (--m_confChanges == 0 && m_unconcluded)
    {
        auto ready = std::move(*m_unconcluded);
        m_unconcluded.reset();
        Conclude(ready);
    }
    Work();
}

void
RaftNode::Compact(raft::Index index)
{
    m_raft.Compact(std::min(index, m_raft.GetAppliedIndex()));
}

void
RaftNode::Stop()
{
    m_stopped = true;
    m_waking.Cancel();
    m_writing.Cancel();
    m_storage.log.Lose();
}

/// What Raft produces while the loop waits for a core joins the same Ready.
bool
RaftNode::HasCore()
{
    if (!m_coreAt)
    {
        m_coreAt = m_handlers.wake();
        m_waking.Set(*m_coreAt);
    }
    if (*m_coreAt > Now())
    {
        return false;
    }
    m_coreAt.reset();
    return true;
}

void
RaftNode::Work()
{
    while (!m_working && !m_stopped && !m_paused && m_raft.HasReady())
    {
        if (m_handlers.wake && !HasCore())
        {
            return; // observers learn of the change together with its Ready
        }
        m_working = true;
        if (SendOnlyMessages())
        {
            m_working = false;
            continue;
        }
        auto ready = m_raft.TakeReady();
        if (ready.softState)
        {
            m_handlers.softState(*ready.softState);
            if (ready.softState->leader != raft::NO_NODE)
            {
                for (const auto& proposal : std::exchange(m_awaitingLeader, {}))
                {
                    m_raft.Step(proposal);
                }
            }
        }
        for (const auto& readState : ready.readStates)
        {
            m_handlers.readState(readState);
        }
        if (!ready.applyAfterSync && !ready.committedEntries.empty())
        {
            Apply(ready);
        }
        if (!ready.messages.empty())
        {
            Send(ready.messages);
        }
        const auto done = Persist(ready);
        if (m_stopped)
        {
            m_handlers.writeFailed();
            break;
        }
        const bool stuck = m_syncing && m_storage.DiskOf(DiskRole::WAL).IsStuck();
        if (done <= Now() && !stuck)
        {
            Finish(ready);
            continue;
        }
        m_ready = std::move(ready);
        if (stuck)
        {
            m_remaining = done - Now();
        }
        else
        {
            AwaitWrite(done - Now());
        }
    }
    TellChange();
}

void
RaftNode::TellChange() const
{
    if (m_handlers.changed)
    {
        m_handlers.changed();
    }
}

/// Spares a Ready without records or entries the way through the storage. @return false if the next
/// one is not like that
bool
RaftNode::SendOnlyMessages()
{
    if (m_storage.wal.IsFull())
    {
        return false;
    }
    m_messages.clear();
    m_raft.TakeOnlyMessages(m_messages);
    if (m_messages.empty())
    {
        return false;
    }
    if (!m_raft.IsLeader())
    {
        raft::DropSupersededResponses(m_messages);
    }
    Send(m_messages);
    return true;
}

void
RaftNode::AwaitWrite(Duration time)
{
    m_writing.Set(Now() + time);
}

void
RaftNode::Written()
{
    if (m_paused)
    {
        m_writtenWhilePaused = true;
        return;
    }
    Finish(m_ready);
    Work();
}

void
RaftNode::Pause()
{
    m_paused = true;
}

void
RaftNode::Resume()
{
    m_paused = false;
    if (std::exchange(m_writtenWhilePaused, false))
    {
        Finish(m_ready);
    }
    Work();
}

void
RaftNode::OnDiskStuck()
{
    if (m_syncing && m_writing.IsSet())
    {
        m_remaining = m_writing.TimeLeft();
        m_writing.Cancel();
    }
}

void
RaftNode::OnDiskRecovered()
{
    if (m_remaining)
    {
        AwaitWrite(*std::exchange(m_remaining, std::nullopt));
    }
}

Duration
RaftNode::Persist(const raft::Ready& ready)
{
    const auto start = Now();
    auto done = ready.snapshot ? m_storage.SaveSnapshot(start, ready.snapshot, true) : start;
    for (const auto& entry : ready.entries)
    {
        m_storage.wal.AppendEntry(EntryBytes(entry, m_version.raftCoding));
    }
    if (ready.hardState)
    {
        m_storage.wal.AppendHardState(
            ready.hardState->term, ready.hardState->vote, ready.hardState->commit);
    }
    m_storage.log.Write(ready.entries, ready.hardState);
    const auto bytes = m_storage.wal.Flush(ready.mustSync);
    m_syncing = bytes > 0 || ready.snapshot;
    m_flushed = m_storage.log.Written();
    if (m_syncing && m_storage.DiskOf(DiskRole::WAL).IsFull())
    {
        // etcdserver/raft.go: "failed to save Raft hard state and entries" is fatal.
        m_stopped = true;
        return done;
    }
    if (bytes > 0)
    {
        done = std::max(m_storage.DiskOf(DiskRole::WAL).Write(start, bytes, true),
                        m_handlers.occupy());
        ++m_storage.walSyncs;
        m_handlers.synced(bytes, done - start, ready.entries);
    }
    if (m_storage.wal.TakeCut())
    {
        done = m_storage.DiskOf(DiskRole::WAL).Write(start, wal::SegmentHeadBytes(false), true);
        ++m_storage.walSyncs;
    }
    return bytes > 0 && m_handlers.encode
               ? std::max(done, m_handlers.encode(ready.entries.size(), bytes))
               : done;
}

void
RaftNode::Finish(raft::Ready& ready)
{
    if (m_syncing)
    {
        m_storage.log.Sync(m_flushed);
    }
    if (ready.snapshot)
    {
        m_handlers.applySnapshot(ready.snapshot);
    }
    if (!ready.committedEntries.empty())
    {
        Apply(ready);
    }
    if (m_confChanges > 0)
    {
        m_unconcluded = std::move(ready);
        return;
    }
    Conclude(ready);
}

void
RaftNode::Conclude(raft::Ready& ready)
{
    if (!ready.messagesAfterSync.empty())
    {
        raft::DropSupersededResponses(ready.messagesAfterSync);
        Send(ready.messagesAfterSync);
    }
    m_raft.Advance();
    m_working = false;
    m_lastTick = std::exchange(m_ticked, false) ? Now() : m_lastTick;
}

void
RaftNode::Apply(raft::Ready& ready)
{
    m_confChanges += static_cast<std::size_t>(std::count_if(
        ready.committedEntries.begin(), ready.committedEntries.end(), [](const raft::Entry& entry) {
            return entry.type == raft::EntryType::CONF_CHANGE;
        }));
    m_handlers.apply(std::move(ready.committedEntries));
    ready.committedEntries.clear();
}

void
RaftNode::Send(std::vector<raft::Message>& messages)
{
    if (m_version.reversesMessages)
    {
        std::reverse(messages.begin(), messages.end());
    }
    const auto isSnapshot = [](const raft::Message& message) {
        return message.type == raft::MessageType::SNAP;
    };
    if (std::none_of(messages.begin(), messages.end(), isSnapshot))
    {
        m_handlers.send(messages);
        return;
    }
    std::vector<raft::Message> others;
    for (auto& message : messages)
    {
        isSnapshot(message) ? m_handlers.sendSnapshot(message)
                            : others.push_back(std::move(message));
    }
    m_handlers.send(others);
}

} // namespace etcdlab
