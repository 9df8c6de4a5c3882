// SPDX-License-Identifier: GPL-2.0-only
// The elections in the members' logs, and what caused each.
//
// An election is followed through the logs by its Raft term, so the members' clocks need not agree.
#pragma once

#include "analysis/real/import/evidence.h"

namespace etcdlab::real
{

enum class ElectionCause
{
    DISK,     //!< The leader waited for an fsync, or so many followers did that it lost its quorum.
    NETWORK,  //!< The leader was running and sending, but was not heard.
    RESTART,  //!< The leader's process had ended.
    TRANSFER, //!< The leader handed over, on request or before a shutdown.
    STALL,    //!< The leader's whole process stood still, so it was not just waiting for the disk.
    // What a log itself gives as the reason.
    REMOVED,     //!< From the cluster.
    HIGHER_TERM, //!< A member that had campaigned in vain replied to the leader.
    LOST_QUORUM, //!< The leader heard too few members, and no log shows why.
    UNKNOWN
};

struct LoggedElection
{
    ElectionCause cause = ElectionCause::UNKNOWN;
    /// Whose disk or process it was, or both ends of the link. 0 stands for any other member.
    std::vector<std::uint64_t> members = {};
    double seconds = 0;       //!< The length of the fsync or the stall.
    std::uint64_t former = 0; //!< The leader before it, if the logs show that.
    bool hasLeadersLog = false;
};

struct LoggedElections
{
    std::vector<LoggedElection> won; //!< Without the first one of a cluster that has just started.
    std::vector<LoggedElection> failed;  //!< A follower campaigned, but the leader stayed.
    std::vector<std::string> leaderless; //!< The members whose logs end during an election.
    /// Each slow fsync, with the probability that its member was the leader.
    std::vector<std::pair<double, double>> slowFsyncs;
};

/**
 * The members' clocks may differ, so times are only compared within one log. The Raft term connects
 * the logs. A cause is only named if the logs show it, never because they show no other.
 */
LoggedElections FindElections(const std::vector<ImportedLog>& logs,
                              Duration heartbeat,
                              Duration election,
                              std::size_t members);

} // namespace etcdlab::real
