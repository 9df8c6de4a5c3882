// SPDX-License-Identifier: GPL-2.0-only
// How often a live leader is replaced, because its links or its disk keep its heartbeats back.
//
// Such elections are too rare to count, so they are forecast from the gaps in which followers receive
// nothing. For links, a simulation drops 10 % of the packets to followers, and each gap is weighted by its
// probability under the real loss rate. For disks and CPUs, a minute of the workload shows how often the
// leader calls fsync and how long CPU work delays its messages, and the disk's distribution gives the
// frequency of long fsyncs.
//
// A follower draws its timeout once per term, so spurious elections stop once all followers have drawn long
// ones. The monthly forecast starts from newly drawn timeouts.
#pragma once

#include "analysis/study/batch/simulator.h"
#include "model/base/units.h"
#include "model/raft/quorum-rule.h"
#include "model/storage/disk-config.h"

#include <chrono>
#include <cstddef>
#include <vector>

namespace etcdlab::study
{

/// Shorter silences lead to no election, as an election timeout has at least five heartbeat intervals
/// (embed/config.go: Validate).
inline Duration
ShortestThatMatters(Duration heartbeat)
{
    return 4 * heartbeat;
}

/// Why followers hear nothing of their leader.
struct WatchedLeader
{
    /// By follower: what the link to it kept from it. These are taken to be independent.
    std::vector<SilenceWatch> links;
    SilenceWatch leader; //!< times in which the leader sent nothing to anyone
};

/// How a cluster's members are set up for elections.
struct ElectionRules
{
    Duration heartbeat{0};
    Duration election{0};
    bool preVote = true;
    std::size_t members = 3;                 //!< voters
    Duration within = std::chrono::days(30); //!< the time to expect elections for
    QuorumRule quorum = {};
};

/// How often a leader that lives is replaced.
struct SpuriousElections
{
    double expected = 0; //!< in the time asked for: a month of 30 days
    double atMost = 0;   //!< if each silence is as frequent as one can be 95 % sure
    /// In its first hour: often the most, since they end when long timeouts have been drawn.
    double atFirst = 0;
};

/**
 * Expect false elections from silences.
 *
 * A follower counts ticks, one in each heartbeat interval, from the leader's last message on. It
 * stands for election at its timeout, which lies between one and two election timeouts (etcd
 * raft/raft.go: tickElection). It draws that anew only when it has stood for election, or a term has
 * begun (reset). So a cluster has false elections until its members happen to have drawn long
 * timeouts. That is played through, up to 400 times.
 *
 * Without PreVote, a candidate ends the leader's term. With PreVote it needs the votes of a majority,
 * and whoever heard the leader within an election timeout refuses. The leader refuses as well. The votes
 * take about a round trip, and the candidate gives up if it hears the leader meanwhile.
 *
 * A leader also steps down by itself if it heard no majority in an election timeout (tickHeartbeat:
 * MsgCheckQuorum). A link loses answers as often as heartbeats. While a leader waits for its disk, it
 * does not look.
 */
SpuriousElections ExpectSpuriousElections(const WatchedLeader& watch, const ElectionRules& rules);

/// Timers of all members.
void SetTimers(Scenario& scenario, Duration heartbeat, Duration election);

/// How often a disk syncs, a second.
struct FsyncRates
{
    double log = 0;
    double others = 0; //!< of the database, and of other members on the same machine
};

/// How long the given share of a disk's syncs take at most. @param share 0 to 1
Duration FsyncTimeOf(const DiskConfig& disk, double share);

/**
 * A leader sends nothing while it syncs its log (model/etcd/server/raft-node.h). So each sync of the log is a
 * silence. A write that comes during another sync waits for its end first, and both together are one.
 *
 * Rare syncs need not be waited for: each of them counts as often as the disk has it.
 *
 * @param shortest shorter silences are left out
 */
SilenceWatch SilencesOfDisk(const DiskConfig& disk, const FsyncRates& syncs, Duration shortest);

} // namespace etcdlab::study
