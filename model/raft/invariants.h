// SPDX-License-Identifier: GPL-2.0-only
// A checker of Raft's promises, for every run.
#pragma once

#include "model/raft/observer.h"
#include "model/raft/types.h"

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::raft
{

/**
 * Watches all members of one cluster, and throws InvariantViolation as soon as one of these
 * promises is broken (Raft paper, Figure 3 and the sections named here):
 *
 * - Election Safety (5.2): at most one leader per term.
 * - Leader Append-Only (5.3): a leader never removes entries of its log.
 * - Log Matching (5.3): entries of the same index and term are the same in all logs, and so are all
 *   entries before them. The check is that the same entry always follows an entry of the same term.
 * - Commit rule (5.4.2): a leader commits by counting only entries of its own term.
 * - Leader Completeness (5.4): the logs of all leaders of later terms have every committed entry.
 *   Not checked with Accounting::THESIS, which does not promise it.
 * - State Machine Safety (5.4.3): no two members commit or apply different entries at the same
 *   index, and each applies them in order, none before it is committed.
 * - One vote per term (5.2). Terms and commit indexes never fall, except when a crash loses them.
 * - Persistent vote (5.2, Figure 2): a member that restarts with an entry of its current term still
 *   has the vote that it cast in that term.
 * - Snapshots (7): a snapshot at index i has the entry that was applied at i, and the members after
 *   it. No entry is compacted away before it is applied. No snapshot replaces a log that has
 *   committed more than the snapshot covers.
 * - Members (6; dissertation, 4.1): a leader appends a change of members only when it has applied
 *   the one before. Members that have applied the same entries agree on the members. Only a voter,
 *   by its own knowledge, becomes leader.
 *
 * Each event costs amortised constant time, so every simulated run is checked. "The same entry"
 * means the same Payload object: members share the pointer, and keep it across restarts.
 */
class InvariantChecker : public Observer
{
  public:
    explicit InvariantChecker(Accounting accounting = Accounting::ETCD)
        : m_accounting(accounting)
    {
    }

    void OnStart(NodeId node, const HardState& state, const Log& log) override;
    void OnTermOrVote(NodeId node, Term term, NodeId vote) override;
    void OnBecomeFollower(NodeId node, Term term, NodeId leader) override;
    void OnBecomeLeader(NodeId node, Term term, const Log& log) override;
    void OnAppend(NodeId node, const Entry& entry, Term previousTerm) override;
    void OnTruncate(NodeId node, Index first) override;
    void OnCommit(NodeId node, Index index, Term term) override;
    void OnApply(NodeId node, const Entry& entry) override;
    void OnCompact(NodeId node, Index index) override;
    void OnRestore(NodeId node, const Snapshot& snapshot) override;
    void OnApplySnapshot(NodeId node, const Snapshot& snapshot) override;
    void OnConfChange(NodeId node, const ConfState& conf) override;

    /// How many events have been checked. Shows that a run was checked at all.
    std::uint64_t GetEventCount() const
    {
        return m_events;
    }

    std::uint64_t GetElectionCount() const
    {
        return m_leaders.size();
    }

    /// The last term that the member has led; 0 if none.
    Term GetLastTermLed(NodeId node) const;

  private:
    struct Member
    {
        NodeId id = NO_NODE;
        Term term = 0;
        NodeId vote = NO_NODE;
        bool leads = false;
        Index committed = 0;
        Index applied = 0;
        Index lastConfChange = 0; //!< leader: no change of members is in its log after this index
        std::deque<Index> confChanges = {}; //!< handed out, and not yet applied by the owner
        std::optional<ConfState> conf = {}; //!< the members, if they have changed since the start
    };

    // There is a Place for every entry of a run, so its fields are short.
    using ShortTerm = std::uint32_t;
    using Position = std::uint16_t; //!< Of a member in m_members.

    /// An entry as it was first seen. It must look the same in all other logs.
    struct Sighting
    {
        const Payload* payload = nullptr;
        ShortTerm term = 0; //!< 0: none yet
        ShortTerm previousTerm = 0;
        std::uint32_t bytes = 0;
        Position member = 0; //!< that had it
    };

    /// What is known about one place in the logs.
    struct Place
    {
        Sighting entry; //!< the first entry seen here; entries of other terms are in m_others
        ShortTerm committed =
            0; //!< term of the entry here, if a commit index has been here; else 0
        ShortTerm applied = 0;
        Position committedBy = 0;
        Position appliedBy = 0;
    };

    /// A leader, and the end of its log when it was elected.
    struct Leadership
    {
        NodeId node = NO_NODE;
        Index lastIndex = 0;
        Term lastTerm = 0;
    };

    /// An entry that a leader has committed.
    struct Commit
    {
        NodeId node = NO_NODE;
        Index index = 0;
        Term term = 0;
    };

    Member& At(NodeId node);
    Position PositionOf(NodeId node);
    Place& PlaceAt(Index index);
    Sighting& SightingOf(Index index, Term term);
    void CheckLaterLeaders(const Member& member, Index index, Term term);
    void CheckSameCommit(const Member& member, Index index, Term term);
    Term AncestorTerm(Index from, Term fromTerm, Index at);
    void CheckApplied(NodeId node, const char* verb, Index index, Term term);
    void CheckConf(NodeId node, const Snapshot& snapshot);

    Accounting m_accounting;
    std::uint64_t m_events = 0;
    std::vector<Member> m_members;
    std::vector<std::vector<Place>> m_places; //!< By index, in blocks, which never move.
    std::map<std::pair<Index, Term>, Sighting> m_others;
    std::map<Term, Leadership> m_leaders;
    std::map<Term, Commit> m_commits; //!< the last entry that the leader of each term has committed
    std::map<Index, ConfState> m_confs; //!< the members after each entry that has changed them
};

} // namespace etcdlab::raft
