// SPDX-License-Identifier: GPL-2.0-only
// One member of a Raft cluster, as a state machine without clock, network or disk.
#pragma once

#include "model/raft/log.h"
#include "model/raft/observer.h"
#include "model/raft/progress.h"
#include "model/raft/quorum-rule.h"
#include "model/raft/read-index.h"
#include "model/raft/types.h"

#include <deque>
#include <functional>
#include <optional>
#include <span>
#include <vector>

namespace etcdlab::raft
{

/// The settings and the stored state that a Raft starts with. The defaults are etcd 3.4.23's
/// (raft.Config as etcdserver/raft.go fills it in).
struct Config
{
    NodeId id = NO_NODE; //!< must be set; one of the members, unless `joining`
    /// The members after the entry `applied`; at least one voter, and at most 64 members in all. If
    /// both lists are empty, the members are those of `snapshot`.
    std::vector<NodeId> voters;
    std::vector<NodeId> learners; //!< members that receive the log, and neither vote nor count
    /// Not a member yet. An entry or a snapshot makes it one. It does not campaign before.
    bool joining = false;
    int electionTicks = 10; //!< base election timeout; greater than heartbeatTicks
    int heartbeatTicks = 1;
    bool checkQuorum = true;
    bool preVote = false; //!< 3.4: off; 3.5: on
    /// 3.5: rejections carry the term at the hint, so one probe per term repairs a divergent log.
    /// 3.4: off, the leader goes back index by index.
    bool termAwareReject = false;
    /// 3.6: a leader counts its own copy of an entry when it is synced, and the only voter its own vote.
    /// Before: at once.
    bool countsSelfWhenSynced = false;
    Accounting accounting = Accounting::ETCD;
    /// Limits the entries of an APP, counted by EntrySize. A single entry may be larger.
    std::uint64_t maxBytesPerMessage = 1 << 20;
    std::uint64_t maxCommittedBytesPerReady = 1 << 20; //!< likewise for Ready::committedEntries
    std::size_t maxInflight = 512; //!< APPs with entries on their way to one follower
    /// Returns a uniform number in [0, n). Called once per reset, with n = electionTicks.
    std::function<int(int)> random;
    Observer* observer = nullptr; //!< not owned; hears of every change, see observer.h
    /// Returns the owner's newest snapshot, for a follower that needs compacted entries; null while
    /// there is none (storage.go:ErrSnapshotTemporarilyUnavailable).
    std::function<SnapshotPtr()> currentSnapshot;

    // What the disk held before a restart. Empty for a new cluster.
    HardState hardState;
    /// The newest snapshot of committed entries only (wal.go:ValidSnapshotEntries); may be null.
    SnapshotPtr snapshot;
    std::vector<Entry> log; //!< the entries after the snapshot; from index 1 without one
    /// The last entry that the state machine holds already. Entries after it are handed out again.
    /// Less than the snapshot's index means the snapshot's index.
    Index applied = 0;

    QuorumRule quorum = {};
};

/// A copy of a leader's view of one follower, for tests and traces.
struct ProgressView
{
    NodeId id;
    ProgressState state;
    Index match;
    Index next;
    std::size_t inflight;
    bool paused;
    bool recentActive;
    bool learner;
    Index pendingSnapshot; //!< 0 if none is on its way
};

/**
 * Raft as etcd implements it (raft/raft.go of 3.4.23 and 3.5), as a pure state machine.
 *
 * The owner calls Tick, Step, Propose, ... in any order. When HasReady() is true, it may take one
 * Ready, do what Ready describes, and call Advance(). It may make further calls meanwhile; their
 * effects are in the next Ready. This is how many proposals share one sync.
 *
 * Messages may be lost, doubled, delayed and reordered. All chance comes from Config::random.
 *
 * The owner does what etcd's server does outside of Raft: it sends only the last APP_RESP of a
 * Ready (DropSupersededResponses in ready.h), retries reads, and holds proposals back while there
 * is no leader.
 */
class Raft
{
  public:
    /// @throws std::invalid_argument if a setting, or what was stored, is invalid.
    explicit Raft(Config config);

    Raft(const Raft&) = delete;
    Raft& operator=(const Raft&) = delete;

    // --- What happens to a member ---

    /// One tick (100 ms in etcd) has passed.
    void Tick();

    /// Several ticks at once, for etcd's initial-election-tick-advance
    /// (etcdserver/raft.go:advanceTicks).
    void AdvanceTicks(int ticks);

    /// A message has arrived. A response from a non-member is ignored. A request from a non-member
    /// is served: this member may not have heard yet that the sender has joined (paper, section 6;
    /// node.go:run). A PROP is dropped while no leader is known; etcd holds it back in rafthttp.
    void Step(const Message& message);

    /// A client of this member wants `payload` in the log; `bytes`: see Entry::bytes.
    ProposeResult Propose(std::uint32_t bytes, PayloadPtr payload);

    /**
     * A client of this member wants to change the members. If the leader's log may hold an earlier
     * change that is not applied yet, the leader silently appends an empty entry instead
     * (raft.go:stepLeader, pendingConfIndex).
     * @param bytes see Entry::bytes
     */
    ProposeResult ProposeConfChange(std::uint32_t bytes, ConfChangePtr change);

    /**
     * The owner applies a CONF_CHANGE entry, which changes the members at once. Call it once for
     * each such entry handed out, at the time that Ready says. If the owner refuses the change, it
     * passes one with NO_NODE.
     *
     * A leader that removes itself goes on leading the others. It no longer counts itself and takes
     * no proposals. Its owner should stop it soon: with one voter left it answers reads without
     * asking that voter (raft.go:switchToConfig, stepLeader).
     *
     * etcd's leader advances without waiting for the state machine. If the state machine is two
     * changes behind, the majorities before and after them need not overlap. The rule in Ready
     * prevents that.
     *
     * @return the members, for the owner's snapshots
     * @throws std::invalid_argument if no voter or more than 64 members would be left.
     */
    ConfState ApplyConfChange(const ConfChange& change);

    /// Forget the entries up to `index` (storage.go:Compact). The owner must have a snapshot that
    /// covers them, for Config::currentSnapshot and for a restart. etcd keeps 5000 entries before
    /// its snapshot, for slow followers.
    /// @throws std::invalid_argument if Advance has not been called for all of them.
    void Compact(Index index);

    /// A client of this member wants a linearizable read. The answer is a ReadState with the same
    /// context. No answer comes if a message is lost or no leader is known; then ask again.
    /// @param context unique in the cluster and not 0.
    void ReadIndex(Context context);

    /// Stand for election now (MsgHup). Nothing happens at a leader.
    void Campaign();

    /// Ask the leader (this member or another) to hand over to `transferee`.
    void TransferLeadership(NodeId transferee);

    /// The transport lost messages to `peer`, or could not send them (MsgUnreachable).
    void ReportUnreachable(NodeId peer);

    /// The transport has sent the last SNAP to `peer`, or has failed to (MsgSnapStatus). It must
    /// report every SNAP: the leader sends no entries to that member before.
    void ReportSnapshot(NodeId peer, bool ok);

    // --- What a member has to do (ready.cc) ---

    /// True if there is work, and Advance has been called for the previous Ready.
    bool HasReady() const;

    /// @throws std::logic_error if a Ready is outstanding.
    Ready TakeReady();

    /// The next Ready if it has messages only, which is mostly so. They may leave at once, and Advance
    /// must not be called. None if there is other work, which stays for TakeReady.
    /// @param messages is empty; its memory will be used for later messages
    void TakeOnlyMessages(std::vector<Message>& messages);

    /// Steps 1 to 4 of the last Ready are done. Its entries count as applied from now on, as in
    /// etcd: they need only be in the apply queue. @throws std::logic_error if no Ready is
    /// outstanding.
    void Advance();

    // --- What can be seen ---

    NodeId GetId() const
    {
        return m_config.id;
    }

    Role GetRole() const
    {
        return m_role;
    }

    bool IsLeader() const
    {
        return m_role == Role::LEADER;
    }

    /// The leader as far as this member knows, NO_NODE if it knows none.
    NodeId GetLeader() const
    {
        return m_leader;
    }

    Term GetTerm() const
    {
        return m_term;
    }

    NodeId GetVote() const
    {
        return m_vote;
    }

    HardState GetHardState() const
    {
        return {m_term, m_vote, m_log.GetCommitted()};
    }

    Index GetCommitIndex() const
    {
        return m_log.GetCommitted();
    }

    /// The last entry that was handed out to be applied, and for which Advance was called.
    Index GetAppliedIndex() const
    {
        return m_log.GetApplied();
    }

    Index GetLastIndex() const
    {
        return m_log.LastIndex();
    }

    /// The members, as far as the owner has applied changes.
    const ConfState& GetConfState() const
    {
        return m_conf;
    }

    const Log& GetLog() const
    {
        return m_log;
    }

    /// The member that leadership is being transferred to, NO_NODE if none.
    NodeId GetTransferee() const
    {
        return m_transferee;
    }

    /// Ticks since the election timer was last reset.
    int GetElectionElapsed() const
    {
        return m_electionElapsed;
    }

    /// In ticks, drawn from [electionTicks, 2 electionTicks) at each reset.
    int GetRandomizedElectionTimeout() const
    {
        return m_randomizedElectionTimeout;
    }

    /// Only meaningful at a leader. @throws std::invalid_argument if `id` is no member.
    ProgressView GetProgress(NodeId id) const;

  private:
    enum class Campaigning
    {
        PRE_ELECTION,
        ELECTION,
        TRANSFER
    };

    // raft.cc: terms and dispatch
    bool AdmitTerm(const Message& message);
    bool AdmitHigherTerm(const Message& message);
    void AnswerLowerTerm(const Message& message);
    void StepFollower(const Message& message);
    void StepCandidate(const Message& message);
    void StepLeader(const Message& message);
    void Reset(Term term);
    void SetTermAndVote(Term term, NodeId vote);
    void BecomeFollower(Term term, NodeId leader);
    void Send(Message&& message);
    std::size_t Position(NodeId id) const;

    // membership.cc: members and snapshots
    std::size_t Quorum() const; //!< To commit.
    std::size_t ElectionQuorum() const;
    bool IsPromotable() const;
    bool HasConfChangeToApply() const;
    void SwitchTo(ConfState conf);
    void LeadNewMembers();
    bool AdmitConfChange(Index index);
    bool MaybeSendSnapshot(std::size_t position);
    void HandleSnapshot(const Message& message);
    bool Restore(const SnapshotPtr& snapshot);

    // election.cc: campaigns, votes, the leader's self-check, transfer
    void TickElection();
    void TickHeartbeat();
    void Campaign(Campaigning kind);
    void BecomePreCandidate();
    void BecomeCandidate();
    void BecomeLeader();
    void RequestVotes(Campaigning kind, Term term);
    void HandleVoteRequest(const Message& message);
    void HandleVoteResponse(const Message& message);
    void CheckQuorumActive();
    void HandleTransferRequest(const Message& message, std::size_t transferee);
    void SendTimeoutNow(NodeId to);
    void ClearBallots();

    // replication.cc: from proposal to commit
    ProposeResult Propose(Entry entry);
    bool LeaderPropose(std::span<Entry> entries, std::size_t from);
    void AppendEntries(std::span<Entry> entries);
    bool MaybeCommit();
    void BroadcastAppend();
    void SendAppend(std::size_t position);
    bool MaybeSendAppend(std::size_t position, bool sendIfEmpty);
    void BroadcastHeartbeat();
    void BroadcastHeartbeat(Context context);
    void HandleAppend(const Message& message);
    void HandleHeartbeat(const Message& message);
    void HandleAppendResponse(const Message& message, std::size_t position);
    void HandleHeartbeatResponse(const Message& message, std::size_t position);

    // read-index.cc: linearizable reads
    void LeaderReadIndex(const Message& message);
    void ServeRead(const Message& message);
    void RespondToRead(const PendingRead& read, Index index);
    bool AcknowledgeRead(std::size_t position, Context context);
    void ReleasePostponedReads();
    bool CommittedInCurrentTerm() const;

    // ready.cc: work for the owner
    bool HasMoreThanMessages() const;
    void Observe();
    void CountSelf();

    static constexpr std::size_t NO_POSITION = ~std::size_t{0};

    /// A member's answer to this member's campaign.
    enum class Ballot : std::uint8_t
    {
        OPEN,
        GRANTED,
        REFUSED
    };

    /// A member of the cluster, as this one sees it.
    struct Member
    {
        NodeId id;
        bool learner;
        Ballot ballot;     //!< meaningful at a candidate
        Progress progress; //!< meaningful at a leader
    };

    Config m_config;
    Log m_log;
    ConfState m_conf;
    std::vector<Member> m_members;    //!< all members of m_conf, sorted by id
    std::size_t m_self = NO_POSITION; //!< own place in m_members, NO_POSITION if it is no member
    std::uint64_t m_voterBits = 0;    //!< bit p: the member at place p is a voter
    std::deque<Index> m_confChanges;  //!< handed out and not yet applied by the owner
    Index m_restoredIndex = 0;        //!< index of the last snapshot that replaced the log

    Term m_term = 0;
    NodeId m_vote = NO_NODE;
    NodeId m_leader = NO_NODE;
    Role m_role = Role::FOLLOWER;
    int m_electionElapsed = 0;
    int m_heartbeatElapsed = 0;
    int m_randomizedElectionTimeout = 0;

    // Used by a leader.
    NodeId m_transferee = NO_NODE;         //!< see GetTransferee
    Index m_pendingConfIndex = 0;          //!< no CONF_CHANGE is in the log after this index
    ReadIndexQueue m_reads;                //!< reads that wait for a quorum
    std::vector<Message> m_postponedReads; //!< reads that wait for the first commit of the term

    std::vector<Message> m_outbox;
    std::vector<ReadState> m_readStates;

    // The last Ready (ready.cc). An index is 0 if that Ready had none.
    SoftState m_lastSoftState;
    HardState m_lastHardState;
    bool m_readyOutstanding = false;
    // What the observer has been told of.
    Index m_observedCommit = 0;
    Index m_observedApplied = 0;
    Index m_handedOutIndex = 0;    //!< last entry to persist
    Term m_handedOutTerm = 0;      //!< its term
    Index m_handedOutSnapshot = 0; //!< index of the snapshot
    Index m_applyingIndex = 0;     //!< last entry to apply, or else the snapshot
};

} // namespace etcdlab::raft
