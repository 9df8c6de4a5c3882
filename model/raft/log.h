// SPDX-License-Identifier: GPL-2.0-only
// A member's log, and how far it is stored, committed and applied.
#pragma once

#include "model/base/ring.h"
#include "model/raft/observer.h"
#include "model/raft/types.h"

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

namespace etcdlab::raft
{

/**
 * The log of one member (etcd raft/log.go and log_unstable.go in one).
 *
 *     first ......... applied ......... committed ......... last
 *     first ................. stable ...................... last
 *
 * The owner has written the entries up to `stable`. That may be less than `committed`: an entry is
 * committed when any quorum has stored it, with or without this member.
 *
 * A snapshot covers the entries before `first`. The log keeps only the term of the last of them, so
 * that it can match entries there (storage.go: the dummy entry of MemoryStorage). After Restore,
 * `applied` is less than the snapshot's index until the snapshot has been handed out.
 */
class Log
{
  public:
    /// @param node the member that owns the log.
    /// @param observer hears of changes; may be null.
    /// @param before, beforeTerm the entry before the first one, 0 if the first one is entry 1.
    /// @param applied less than `before` means `before`.
    /// @throws std::invalid_argument unless the entries are numbered before+1, before+2, ..., their
    ///         terms never fall, before <= committed, and applied <= committed <= last.
    Log(NodeId node,
        Observer* observer,
        std::vector<Entry> entries,
        Index committed,
        Index applied,
        Index before = 0,
        Term beforeTerm = 0);

    /// The first entry in the log; LastIndex() + 1 if the log is empty.
    Index FirstIndex() const
    {
        return m_before + 1;
    }

    Index LastIndex() const
    {
        return m_before + m_entries.size();
    }

    Term LastTerm() const
    {
        return m_entries.empty() ? m_beforeTerm : m_entries.back().term;
    }

    Index GetCommitted() const
    {
        return m_committed;
    }

    Index GetApplied() const
    {
        return m_applied;
    }

    Index GetStable() const
    {
        return m_stable;
    }

    /// The term of the entry at `index`; 0 for index 0, beyond the end, and if no longer known.
    Term TermAt(Index index) const
    {
        if (index <= m_before)
        {
            return index == m_before ? m_beforeTerm : 0;
        }
        return index > LastIndex() ? 0 : m_entries[index - FirstIndex()].term;
    }

    /// The entry at `index`, which must exist.
    const Entry& At(Index index) const
    {
        return m_entries[index - FirstIndex()];
    }

    /// True if the entry at `index` is known to have `term`. (0, 0) matches a log from entry 1 on.
    bool Matches(Index index, Term term) const
    {
        return index >= m_before && index <= LastIndex() && TermAt(index) == term;
    }

    /// True if a log with this last entry is at least as up to date as this one (paper, 5.4.1).
    bool IsUpToDate(Index lastIndex, Term lastTerm) const
    {
        return lastTerm > LastTerm() || (lastTerm == LastTerm() && lastIndex >= LastIndex());
    }

    /// The greatest index <= `index` whose term is <= `term` (log.go:findConflictByTerm, 3.5).
    /// An index beyond the end is returned as it is.
    Index FindConflictByTerm(Index index, Term term) const;

    /**
     * A follower's part of AppendEntries. If the log matches at (index, logTerm), drop the entries
     * that conflict with `entries`, append the new ones, and raise the commit index to
     * `leaderCommit`, but not beyond the last of `entries`.
     * @return the index of the last of `entries`; nothing if the log does not match.
     * @throws InvariantViolation if this would drop a committed entry.
     */
    std::optional<Index> MaybeAppend(Index index,
                                     Term logTerm,
                                     Index leaderCommit,
                                     std::span<const Entry> entries);

    /// Append entries, which carry their term and index. If the first index is within the log, they
    /// replace the entries from there on.
    /// @throws InvariantViolation if this would drop a committed entry.
    void Append(std::span<const Entry> entries);

    /// Raise the commit index; a lower one is ignored.
    /// @throws InvariantViolation beyond the end: a member has lost entries that it had
    /// acknowledged.
    void CommitTo(Index index);

    /// The entries from `first` up to `last`, as many as fit into `maxBytes` (EntrySize). The first
    /// one always fits.
    std::vector<Entry> Slice(Index first, Index last, std::uint64_t maxBytes) const;

    /// Entries that the owner has not written yet.
    bool HasUnstable() const
    {
        return m_stable < LastIndex();
    }

    std::vector<Entry> Unstable() const;

    /// The owner has written the entries up to `index`; the last one had `term`. Ignored if it has
    /// been replaced meanwhile (log_unstable.go:stableTo).
    void StableTo(Index index, Term term);

    /// The first entry that has not been applied and is not part of a snapshot.
    Index NextToApply() const
    {
        return std::max(m_applied, m_before) + 1;
    }

    bool HasNextToApply() const
    {
        return NextToApply() <= m_committed;
    }

    void AppliedTo(Index index);

    /// Forget the entries up to `index`, if they are still here (storage.go:Compact).
    /// @throws std::invalid_argument if not all of them have been applied.
    void Compact(Index index);

    /// Replace all entries by `snapshot`, which is committed but not yet written (log.go:restore).
    /// @throws InvariantViolation if it covers no more than what is committed already.
    void Restore(SnapshotPtr snapshot);

    /// A snapshot that the owner has not written yet, null if there is none.
    const SnapshotPtr& UnstableSnapshot() const
    {
        return m_unstableSnapshot;
    }

    /// The owner has written the snapshot at `index`. Ignored if a later one has come meanwhile.
    void SnapshotStableTo(Index index);

  private:
    void Truncate(Index first);
    std::vector<Entry> Copy(Index first, Index end) const;

    NodeId m_node;
    Observer* m_observer;
    Index m_before; //!< the entry before the first; a snapshot covers the entries up to it
    Term m_beforeTerm;
    Ring<Entry> m_entries; //!< place i holds index m_before + 1 + i
    SnapshotPtr m_unstableSnapshot;
    Index m_stable;
    Index m_committed;
    Index m_applied;
};

} // namespace etcdlab::raft
