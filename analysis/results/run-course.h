// SPDX-License-Identifier: GPL-2.0-only
// The course of a run: the states of its members, and its faults. Times are simulated times.
#pragma once

#include "analysis/results/outcomes.h"
#include "model/fault/fault-record.h"
#include "model/raft/quorum-rule.h"
#include "model/raft/types.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace etcdlab
{

/// What a member is in the cluster, according to the member that has applied most.
enum class Seat
{
    NONE, //!< it has yet to join, or was removed
    LEARNER,
    VOTER
};

/// The part of a member's state that seldom changes.
struct MemberStanding
{
    bool up = false;
    Seat seat = Seat::NONE;
    raft::Role role = raft::Role::FOLLOWER; //!< a dead member follows nobody
    raft::Term term = 0;
    std::string vote;   //!< empty: none
    std::string leader; //!< whom it takes for the leader; empty: nobody
    bool paused = false;
    Duration slow{0};               //!< what faults add to a usual sync of its disk
    bool stuck = false;             //!< its disk does not answer
    std::vector<std::string> apart; //!< the nodes that faults cut it off from, in either direction
    std::vector<std::pair<raft::Index, raft::Term>> terms; //!< where each term begins in its log
    raft::Index snapshot = 0; //!< the last entry of the last snapshot from a leader
    bool operator==(const MemberStanding&) const = default;
};

/// The part of a member's state that changes with every write or heartbeat.
struct MemberRoutine
{
    raft::Index last = 0; //!< its log's last entry
    raft::Index commit = 0;
    Duration patience{0}; //!< its randomized election timeout
    Duration due{0};      //!< when that runs out; stands still while it leads, is paused or dead
    bool operator==(const MemberRoutine&) const = default;
};

/// A member's state from a moment on.
struct LoggedState
{
    Duration time{0};
    std::string member;
    MemberStanding standing;
    MemberRoutine routine;
};

struct LoggedFault
{
    FaultRecord record;
    std::optional<std::size_t> index; //!< in the scenario's faults; a random one has none
    std::vector<std::string> members; //!< whom it struck; of a partition, the smallest group
    bool operator==(const LoggedFault&) const = default;
};

struct RunCourse
{
    Duration begin{0}; //!< of the measured load; 0 if it never began
    Duration until{0}; //!< the run's end, or how far it is worth telling
    /// Outside of it, a change of MemberRoutine alone is not logged. See LogLimit.
    Window window;
    std::vector<LoggedState> states; //!< by time; at most one for a member and a moment
    std::vector<LoggedFault> faults; //!< by start
    QuorumRule quorum = {};
};

/// Whether a message is logged outside the window, too: those of elections, and snapshots.
inline bool
IsLandmark(const raft::Message& message)
{
    using Type = raft::MessageType;
    const auto type = message.type;
    return type == Type::VOTE || type == Type::VOTE_RESP || type == Type::PRE_VOTE ||
           type == Type::PRE_VOTE_RESP || type == Type::TIMEOUT_NOW || type == Type::SNAP;
}

} // namespace etcdlab
