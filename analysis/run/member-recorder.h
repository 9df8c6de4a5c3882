// SPDX-License-Identifier: GPL-2.0-only
// Logs each change of a member's state.
#pragma once

#include "analysis/run/run-scenario.h"
#include "helper/world.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// The part of RunRecorder that fills RunCourse::states and RunLog::entries.
class MemberRecorder
{
  public:
    /// Make it before the world runs. Both must outlive it.
    MemberRecorder(World& world, RunLog& log);
    MemberRecorder(const MemberRecorder&) = delete;
    MemberRecorder& operator=(const MemberRecorder&) = delete;

    /// Whether changes of MemberRoutine alone are logged from now on. Logs every member's state.
    void SetRoutine(bool logged);

    /// Log nothing more.
    void Stop();

    /// Empty if no member has this id.
    const std::string& NameOf(raft::NodeId id) const;

    /// Whether faults lose what one node sends to another now.
    bool IsCut(const std::string& from, const std::string& to) const;

    const Routes& GetRoutes() const
    {
        return m_routes;
    }

  private:
    struct Followed
    {
        raft::NodeId id = raft::NO_NODE;
        const EtcdMember* member = nullptr; //!< nullptr until it joins
        LoggedState now;
        std::size_t logged = 0;  //!< the place of its last state in the log
        std::size_t cluster = 0; //!< see EtcdMember::GetCluster
    };

    void Follow(EtcdMember& member);
    void Look(Followed& one);
    void LookAtRaft(Followed& one);
    void LookAtLog(Followed& one);
    void LookAtSeats(const EtcdMember& member);
    void LookAtFaults(Followed& one);
    void Write(Followed& one);

    World& m_world;
    RunLog& m_log;
    Routes m_routes;
    std::vector<Followed> m_members;                //!< also those that have yet to join
    std::pair<std::size_t, raft::Index> m_furthest; //!< the cluster and entry that the seats are of
    raft::ConfState m_seats;
    bool m_routine = false;
    bool m_stopped = false;
};

} // namespace etcdlab
