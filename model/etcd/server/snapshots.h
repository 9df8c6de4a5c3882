// SPDX-License-Identifier: GPL-2.0-only
// Takes snapshots of a member's state, sends them to slow followers, receives the leader's (etcd
// 3.4.23 etcdserver/server.go: triggerSnapshot, snapshot, sendMergedSnap;
// rafthttp/snapshot_sender.go, http.go).
#pragma once

#include "model/base/lifetime.h"
#include "model/etcd/member-config.h"
#include "model/etcd/peers/peer-http.h"
#include "model/etcd/server/etcd-server.h"
#include "model/etcd/server/raft-node.h"
#include "model/storage/member-storage.h"

#include <functional>
#include <map>
#include <memory>

namespace etcdlab
{

/// POST /raft/snapshot: the message, then the database.
struct SnapshotPost : Message
{
    explicit SnapshotPost(raft::Message snapMessage)
        : message(std::move(snapMessage))
    {
    }

    raft::Message message;
};

struct SnapshotCounters
{
    std::uint64_t taken = 0;
    std::uint64_t sent = 0; //!< and acknowledged
    std::uint64_t sendFailures = 0;
    std::uint64_t received = 0;
    std::uint64_t sentBytes = 0; //!< of databases; failed sends count, too
    // The same by member.
    std::map<raft::NodeId, std::uint64_t> sentTo;
    std::map<raft::NodeId, std::uint64_t> failedTo;
    std::map<raft::NodeId, std::uint64_t> receivedFrom;
};

/**
 * Takes a snapshot every `snapshot_count` applied entries: copies the state, then writes a small
 * file and a record in the log. When both are on the disk, Raft's log is cut:
 * `snapshot_catchup_entries` before the snapshot remain. Versions with a `cut_interval` cut it in
 * between, too. The log is not cut while a snapshot is being sent, nor for 30 s after it has
 * arrived.
 */
class Snapshots
{
  public:
    using FindNode = std::function<ns3::Ptr<ns3::Node>(raft::NodeId)>;

    /// All references must outlive this object.
    Snapshots(const MemberConfig& config,
              MemberStorage& storage,
              RaftNode& raft,
              EtcdServer& server,
              PeerHttpClient& posts,
              FindNode findNode);
    ~Snapshots();
    Snapshots(const Snapshots&) = delete;
    Snapshots& operator=(const Snapshots&) = delete;

    void Stop();

    /// An entry is being applied. If a snapshot or a cut is due, it follows right after.
    void OnApplied(raft::Index index);

    /// The log lacks the data of `database_size`, so a new member must begin with a snapshot.
    void OnMemberAdded();

    /// The newest snapshot, for raft::Config::currentSnapshot. It may lack the state.
    const raft::SnapshotPtr& Current() const
    {
        return m_current;
    }

    /// RaftNode's handlers. Send first puts the present state into the message.
    void Send(raft::Message message);
    void Apply(const raft::SnapshotPtr& snapshot);

    /// A snapshot has come from the leader: write it to the disk, then pass the message to Raft.
    void Receive(std::shared_ptr<const SnapshotPost> post, PeerHttpResponder respond);

    const SnapshotCounters& Counters() const
    {
        return m_counters;
    }

  private:
    void Take();
    void Taken(std::uint64_t written);
    void CutLog();
    void Sent(raft::NodeId to, bool ok);

    const MemberConfig& m_config;
    const EtcdVersion& m_version;
    std::uint64_t m_snapshotCount;
    MemberStorage& m_storage;
    RaftNode& m_raft;
    EtcdServer& m_server;
    PeerHttpClient& m_posts;
    FindNode m_findNode;
    raft::SnapshotPtr m_current;
    raft::Index m_saved;        //!< the last entry that the newest snapshot on the disk covers
    bool m_taking = false;      //!< a snapshot or a cut is due or under way
    std::size_t m_inFlight = 0; //!< being sent, or arrived less than 30 s ago
    SnapshotCounters m_counters;
    Lifetime m_life;
};

} // namespace etcdlab
