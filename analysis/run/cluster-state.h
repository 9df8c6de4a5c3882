// SPDX-License-Identifier: GPL-2.0-only
// Whether a quorum can communicate, who can commit, and which members would serve a write now.
#pragma once

#include "analysis/run/connection-state.h"
#include "analysis/run/reach.h"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// Each member counts the voters of its own configuration and cluster. Both arguments must outlive it.
class ClusterState
{
  public:
    ClusterState(const World& world, ConnectionState& connections);

    /// Look at the members again. @param pathsChanged whether paths may have changed since the last call
    /// @return whether a result of Through has changed
    bool Update(bool pathsChanged);

    Reach Quorum() const;
    Reach Commit() const;
    /// Commit, unless an alarm rejects all writes.
    Reach Writes() const;

    /// Whether every voter that runs would serve a write, or only an alarm prevents that.
    Reach Voters() const;

    /// What becomes of a write that arrives at this member.
    Reach Through(const std::string& member) const;

    /// Whether leaders of different clusters can commit.
    bool IsSplit() const
    {
        return m_leaders.size() > 1;
    }

    /// Whether a member has got what it lacked at the last update: working connections to a leader
    /// to which it had a path, or the entries that it had missed.
    bool HasAwaitedPeer();

    /// How many further members may fail, if the best connected ones fail first. Unset unless exactly
    /// one leader can commit.
    std::optional<std::uint64_t> ToleratedFailures() const;

  private:
    using Members = std::vector<const EtcdMember*>;

    struct Awaited
    {
        const EtcdMember* leader;
        const EtcdMember* member;
        raft::Index committed = 0; //!< What its log must reach, if it is catching up.
    };

    bool CanTalk(const EtcdMember& a, const EtcdMember& b) const;
    /// How many voters a member reaches, with itself; 0 if it is no voter.
    std::size_t VotersReached(const EtcdMember& member, const Members& among) const;
    bool HasQuorum(const Members& among) const;
    /// Of entries to a member, and of its responses.
    Flow FlowBetween(const EtcdMember& leader, const EtcdMember& member);
    Flow FlowOfMessages(const EtcdMember& from, const EtcdMember& to, PeerStreamType type);
    bool CanCommit(const EtcdMember& leader);
    /// These two add the member to m_awaited if they return true.
    bool LacksConnections(const EtcdMember& member, const EtcdMember& leader);
    bool IsCatchingUp(const EtcdMember& member, const EtcdMember& leader);
    Reach LookAt(const EtcdMember& member);

    const World& m_world;
    ConnectionState& m_connections;
    Members m_capable; //!< Their process exists, is not paused, and can write to its disk.
    Members m_leaders; //!< Those that can commit.
    std::map<std::string, Reach> m_through;
    /// Members that were out while a leader could commit. Once one follows again, it has the commit
    /// index of that moment, which its log must reach.
    std::map<std::string, std::optional<raft::Index>> m_behind;
    bool m_hasQuorum = false;
    std::vector<Awaited> m_awaited;
};

} // namespace etcdlab
