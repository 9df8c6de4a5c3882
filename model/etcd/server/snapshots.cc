// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/server/snapshots.h"

#include "model/etcd/wire/wire-size.h"
#include "model/simulator/clock.h"

#include <ns3/simulator.h>

#include <utility>

namespace etcdlab
{

namespace
{

using namespace std::chrono_literals;

// etcdserver/server.go: releaseDelayAfterSnapshot
constexpr Duration RELEASE_DELAY = 30s;

/// The head, 8 bytes of length, the message with the old v2 store in it, the database.
std::uint64_t
PostBytes(const raft::Message& message, RaftCoding coding)
{
    return POST_REQUEST_HEAD_BYTES + 8 + RaftMessageBytes(message, coding) + SNAP_FILE_BYTES +
           message.snapshot->bytes;
}

} // namespace

Snapshots::Snapshots(const MemberConfig& config,
                     MemberStorage& storage,
                     RaftNode& raft,
                     EtcdServer& server,
                     PeerHttpClient& posts,
                     FindNode findNode)
    : m_config(config),
      m_version(config.Version()),
      m_snapshotCount(config.SnapshotCount()),
      m_storage(storage),
      m_raft(raft),
      m_server(server),
      m_posts(posts),
      m_findNode(std::move(findNode)),
      m_current(storage.log.Snapshot()),
      m_saved(m_current ? m_current->index : 0)
{
}

Snapshots::~Snapshots()
{
    Stop();
}

void
Snapshots::Stop()
{
    m_life.End();
}

void
Snapshots::OnApplied(raft::Index index)
{
    const auto interval = m_version.cutInterval;
    const bool save = index > m_saved + m_snapshotCount;
    const bool cut = interval > 0 && index > (m_current ? m_current->index : 0) + interval;
    if (m_taking || (!save && !cut))
    {
        return;
    }
    m_taking = true;
    // Later: the entry must be applied, and the Ready that committed it written to the log.
    ns3::Simulator::ScheduleNow(m_life.Guard([this, save] {
        if (save)
        {
            Take();
        }
        else
        {
            m_taking = false;
            m_current = m_server.MakeMark();
            CutLog();
        }
    }));
}

void
Snapshots::OnMemberAdded()
{
    if (m_config.databaseSize.bytes > 0)
    {
        m_current = m_current ? m_current : m_server.MakeMark();
        m_raft.Compact(1);
    }
}

void
Snapshots::Take()
{
    ++m_counters.taken;
    m_current = m_server.MakeSnapshot();
    m_saved = m_current->index;
    if (m_version.snapshotStopsApplies)
    {
        m_server.Hold(); // the disk does one sync after the other, so their order does not matter
    }
    const auto done = m_storage.SaveSnapshot(Now(), m_current, false);
    RunAt(done, m_life.Guard([this, written = m_storage.log.Written()] { Taken(written); }));
}

void
Snapshots::Taken(std::uint64_t written)
{
    m_taking = false;
    m_storage.log.Sync(written);
    CutLog();
    if (m_version.snapshotStopsApplies)
    {
        m_server.Resume();
    }
}

void
Snapshots::CutLog()
{
    const auto keep = m_config.snapshotCatchUpEntries;
    if (m_inFlight == 0 && m_current->index > keep)
    {
        m_raft.Compact(m_current->index - keep);
    }
}

void
Snapshots::Send(raft::Message message)
{
    const auto to = message.to;
    ++m_inFlight;
    const auto node = m_findNode(to);
    if (!node)
    {
        Sent(to, false); // it has left meanwhile
        return;
    }
    if (!m_current || !m_current->payload || m_current->index != m_server.AppliedIndex())
    {
        message.snapshot = m_server.MakeSnapshot(); // server.go: createMergedSnapshotMessage
    }
    else
    {
        message.snapshot = m_current;
    }
    m_counters.sentBytes += message.snapshot->bytes;
    const auto bytes = PostBytes(message, m_version.raftCoding);
    m_posts.PostSnapshot(node,
                         bytes,
                         std::make_shared<SnapshotPost>(std::move(message)),
                         [this, to](const PeerHttpAnswer* answer) { Sent(to, answer != nullptr); });
}

void
Snapshots::Sent(raft::NodeId to, bool ok)
{
    if (ok)
    {
        ++m_counters.sent;
        ++m_counters.sentTo[to];
        RunAfter(RELEASE_DELAY, m_life.Guard([this] { --m_inFlight; }));
    }
    else
    {
        ++m_counters.sendFailures;
        ++m_counters.failedTo[to];
        --m_inFlight;
        m_raft.ReportUnreachable(to);
    }
    m_raft.ReportSnapshot(to, ok);
}

void
Snapshots::Receive(std::shared_ptr<const SnapshotPost> post, PeerHttpResponder respond)
{
    // snap/db.go: SaveDBFrom. The bytes were written as they came; the sync waits for all of them.
    const auto done = m_storage.disk.Write(Now(), post->message.snapshot->bytes, true);
    RunAt(done, m_life.Guard([this, post = std::move(post), respond = std::move(respond)] {
        ++m_counters.received;
        ++m_counters.receivedFrom[post->message.from];
        m_raft.Step(post->message);
        respond(POST_ANSWER_BYTES, nullptr);
    }));
}

void
Snapshots::Apply(const raft::SnapshotPtr& snapshot)
{
    m_current = snapshot;
    m_saved = snapshot->index;
    m_server.Install(snapshot);
}

} // namespace etcdlab
