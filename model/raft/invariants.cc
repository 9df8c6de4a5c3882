// SPDX-License-Identifier: GPL-2.0-only
#include "model/raft/invariants.h"

#include "model/raft/log.h"

#include <algorithm>
#include <iterator>

namespace etcdlab::raft
{

namespace
{

std::string
Text(const std::string& part)
{
    return part;
}

std::string
Text(std::uint64_t part)
{
    return std::to_string(part);
}

/// @param text with {} in the place of each of the parts
template <class... Parts>
[[noreturn]] void
Fail(const char* invariant, const char* section, std::string text, const Parts&... parts)
{
    (text.replace(text.find("{}"), 2, Text(parts)), ...);
    throw InvariantViolation(std::string(invariant) + " violated (Raft paper, section " + section +
                             "): " + text);
}

} // namespace

InvariantChecker::Position
InvariantChecker::PositionOf(NodeId node)
{
    const auto position = std::ranges::find(m_members, node, &Member::id) - m_members.begin();
    if (position == std::ssize(m_members))
    {
        m_members.emplace_back().id = node;
    }
    return static_cast<Position>(position);
}

InvariantChecker::Member&
InvariantChecker::At(NodeId node)
{
    ++m_events;
    return m_members[PositionOf(node)];
}

InvariantChecker::Place&
InvariantChecker::PlaceAt(Index index)
{
    constexpr Index BLOCK = 256;
    while (index / BLOCK >= m_places.size())
    {
        m_places.emplace_back(BLOCK);
    }
    return m_places[index / BLOCK][index % BLOCK];
}

InvariantChecker::Sighting&
InvariantChecker::SightingOf(Index index, Term term)
{
    Sighting& first = PlaceAt(index).entry;
    return first.term == 0 || first.term == term ? first : m_others[{index, term}];
}

void
InvariantChecker::OnStart(NodeId node, const HardState& state, const Log& log)
{
    Member& member = At(node);
    // A member votes before it appends an entry of that term, so the vote reaches the disk first.
    const bool hasEntryOfTerm =
        log.LastIndex() >= log.FirstIndex() && log.LastTerm() == member.term;
    if (hasEntryOfTerm && state.term == member.term && state.vote != member.vote &&
        member.vote != NO_NODE)
    {
        Fail("Persistent vote",
             "5.2",
             "node {} restarts without its vote for node {} in term {}",
             node,
             member.vote,
             member.term);
    }
    // A restart may lose what was not synced: nobody has been told about it.
    member = {.id = node,
              .term = state.term,
              .vote = state.vote,
              .leads = false,
              .committed = state.commit,
              .applied = log.GetApplied()};
    if (const Index before = log.FirstIndex() - 1; before > 0)
    {
        Place& place = PlaceAt(before);
        if (place.applied == 0) // the history began before this checker
        {
            place.applied = static_cast<ShortTerm>(log.TermAt(before));
            place.appliedBy = PositionOf(node);
        }
        CheckApplied(node, "starts from a snapshot at", before, log.TermAt(before));
    }
    for (Index index = log.FirstIndex(); index <= log.LastIndex(); ++index)
    {
        OnAppend(node, log.At(index), log.TermAt(index - 1));
    }
}

void
InvariantChecker::OnTermOrVote(NodeId node, Term term, NodeId vote)
{
    Member& member = At(node);
    if (term < member.term)
    {
        Fail("Monotone terms",
             "5.1",
             "node {} goes back from term {} to {}",
             node,
             member.term,
             term);
    }
    if (term == member.term && member.vote != NO_NODE && vote != member.vote)
    {
        Fail("One vote per term",
             "5.2",
             "node {} has voted for node {} in term {} and now votes for node {}",
             node,
             member.vote,
             term,
             vote);
    }
    member.term = term;
    member.vote = vote;
}

void
InvariantChecker::OnBecomeFollower(NodeId node, Term, NodeId)
{
    At(node).leads = false;
}

void
InvariantChecker::OnBecomeLeader(NodeId node, Term term, const Log& log)
{
    Member& member = At(node);
    member.leads = true;
    member.lastConfChange = log.LastIndex();
    if (member.conf && !member.conf->IsVoter(node))
    {
        Fail("Voters lead",
             "6",
             "node {} becomes leader of term {}, but the voters it knows are {}",
             node,
             term,
             Describe(*member.conf));
    }
    const auto [leader, first] =
        m_leaders.try_emplace(term, Leadership{node, log.LastIndex(), log.LastTerm()});
    // The only voter needs nobody's vote. If it crashes before its own is synced, it leads the term again.
    const bool alone = std::none_of(m_members.begin(), m_members.end(), [&](const Member& other) {
        return other.id != node && other.term == term && other.vote == node;
    });
    if (!first && (leader->second.node != node || !alone))
    {
        Fail("Election safety",
             "5.2",
             "node {} becomes leader of term {}, which node {} has led",
             node,
             term,
             leader->second.node);
    }
    if (m_accounting == Accounting::THESIS)
    {
        return;
    }
    // The last commit of an earlier term. By Log Matching, a log that has it has all earlier ones.
    const auto later = m_commits.lower_bound(term);
    if (later == m_commits.begin())
    {
        return;
    }
    // Skip a commit that a snapshot covers: CheckApplied has checked the snapshot.
    const auto& [commitTerm, commit] = *std::prev(later);
    if (commit.index + 1 >= log.FirstIndex() && !log.Matches(commit.index, commit.term))
    {
        Fail("Leader completeness",
             "5.4",
             "node {} becomes leader of term {} without entry {} of term {}, which node {} "
             "committed as leader of term {}",
             node,
             term,
             commit.index,
             commit.term,
             commit.node,
             commitTerm);
    }
}

void
InvariantChecker::OnAppend(NodeId node, const Entry& entry, Term previousTerm)
{
    ++m_events;
    if (entry.type == EntryType::CONF_CHANGE)
    {
        if (Member& member = At(node); member.leads)
        {
            if (member.lastConfChange > member.applied)
            {
                Fail("One change of members at a time",
                     "6",
                     "node {} appends entry {} of term {}, but has applied up to {} only, and "
                     "there may be another change at {}",
                     node,
                     entry.index,
                     entry.term,
                     member.applied,
                     member.lastConfChange);
            }
            member.lastConfChange = entry.index;
        }
    }
    Sighting& known = SightingOf(entry.index, entry.term);
    if (known.term == 0)
    {
        known = {entry.payload.get(),
                 static_cast<ShortTerm>(entry.term),
                 static_cast<ShortTerm>(previousTerm),
                 entry.bytes,
                 PositionOf(node)};
        return;
    }
    if (known.payload != entry.payload.get() || known.bytes != entry.bytes)
    {
        Fail("Log matching",
             "5.3",
             "entry {} of term {} at node {} holds a different command from that at node {}",
             entry.index,
             entry.term,
             node,
             m_members[known.member].id);
    }
    if (known.previousTerm != previousTerm)
    {
        Fail("Log matching",
             "5.3",
             "entry {} of term {} follows an entry of term {} at node {}, but one of term {} at "
             "node {}",
             entry.index,
             entry.term,
             previousTerm,
             node,
             known.previousTerm,
             m_members[known.member].id);
    }
}

void
InvariantChecker::OnTruncate(NodeId node, Index first)
{
    const Member& member = At(node);
    if (member.leads)
    {
        Fail("Leader append-only",
             "5.3",
             "node {}, leader of term {}, removes its entries from {} on",
             node,
             member.term,
             first);
    }
    if (first <= member.committed)
    {
        Fail("State machine safety",
             "5.4.3",
             "node {} removes its entries from {} on, but has committed up to {}",
             node,
             first,
             member.committed);
    }
}

void
InvariantChecker::OnCommit(NodeId node, Index index, Term term)
{
    Member& member = At(node);
    if (index < member.committed)
    {
        Fail("Monotone commit index",
             "5.3",
             "node {} goes back from {} to {}",
             node,
             member.committed,
             index);
    }
    member.committed = index;
    if (member.leads)
    {
        if (term != member.term)
        {
            Fail("Commit rule",
                 "5.4.2",
                 "node {}, leader of term {}, commits by counting entry {} of term {}",
                 node,
                 member.term,
                 index,
                 term);
        }
        m_commits[member.term] = {node, index, term};
        CheckLaterLeaders(member, index, term);
    }
    CheckSameCommit(member, index, term);
}

void
InvariantChecker::CheckSameCommit(const Member& member, Index index, Term term)
{
    Place& place = PlaceAt(index);
    if (place.committed == 0)
    {
        place.committed = static_cast<ShortTerm>(term);
        place.committedBy = PositionOf(member.id);
    }
    else if (place.committed != term)
    {
        Fail("State machine safety",
             "5.4.3",
             "node {} commits entry {} of term {}, node {} committed one of term {}",
             member.id,
             index,
             term,
             m_members[place.committedBy].id,
             place.committed);
    }
}

void
InvariantChecker::CheckLaterLeaders(const Member& member, Index index, Term term)
{
    if (m_accounting == Accounting::THESIS)
    {
        return;
    }
    // A leader may complete its quorum after a later leader has been elected.
    for (auto later = m_leaders.upper_bound(member.term); later != m_leaders.end(); ++later)
    {
        const Leadership& leader = later->second;
        if (AncestorTerm(leader.lastIndex, leader.lastTerm, index) != term)
        {
            Fail("Leader completeness",
                 "5.4",
                 "node {}, leader of term {}, commits entry {} of term {}, which node {} lacked "
                 "when it became leader of term {}",
                 member.id,
                 member.term,
                 index,
                 term,
                 leader.node,
                 later->first);
        }
    }
}

Term
InvariantChecker::AncestorTerm(Index from, Term fromTerm, Index at)
{
    if (at > from)
    {
        return 0;
    }
    for (; from > at; --from)
    {
        fromTerm = SightingOf(from, fromTerm).previousTerm;
    }
    return fromTerm;
}

void
InvariantChecker::OnApply(NodeId node, const Entry& entry)
{
    Member& member = At(node);
    if (entry.index != member.applied + 1 || entry.index > member.committed)
    {
        Fail("State machine safety",
             "5.4.3",
             "node {} applies entry {}, having applied up to {} and committed up to {}",
             node,
             entry.index,
             member.applied,
             member.committed);
    }
    member.applied = entry.index;
    if (entry.type == EntryType::CONF_CHANGE)
    {
        member.confChanges.push_back(entry.index);
    }
    if (Place& place = PlaceAt(entry.index); place.applied == 0)
    {
        place.applied = static_cast<ShortTerm>(entry.term);
        place.appliedBy = PositionOf(node);
    }
    CheckApplied(node, "applies", entry.index, entry.term);
    if (SightingOf(entry.index, entry.term).payload != entry.payload.get())
    {
        Fail("State machine safety",
             "5.4.3",
             "node {} applies entry {} of term {} with a command that differs from the one in the "
             "logs",
             node,
             entry.index,
             entry.term);
    }
}

void
InvariantChecker::CheckApplied(NodeId node, const char* verb, Index index, Term term)
{
    const Place& place = PlaceAt(index);
    if (place.applied == 0)
    {
        Fail("State machine safety",
             "7",
             "node {} {} entry {} of term {}, which no node has applied",
             node,
             verb,
             index,
             term);
    }
    if (place.applied != term)
    {
        Fail("State machine safety",
             "5.4.3",
             "node {} {} entry {} of term {}, node {} applied one of term {}",
             node,
             verb,
             index,
             term,
             m_members[place.appliedBy].id,
             place.applied);
    }
}

void
InvariantChecker::OnCompact(NodeId node, Index index)
{
    const Member& member = At(node);
    if (index > member.applied)
    {
        Fail("Compaction",
             "7",
             "node {} discards its entries up to {}, but has only applied up to {}",
             node,
             index,
             member.applied);
    }
}

void
InvariantChecker::OnRestore(NodeId node, const Snapshot& snapshot)
{
    Member& member = At(node);
    if (member.leads)
    {
        Fail("Leader append-only",
             "5.3",
             "node {}, leader of term {}, replaces its log by {}",
             node,
             member.term,
             Describe(snapshot));
    }
    if (snapshot.index <= member.committed)
    {
        Fail("State machine safety",
             "7",
             "node {} replaces its log by {}, but has committed up to {}",
             node,
             Describe(snapshot),
             member.committed);
    }
    CheckApplied(node, "restores a snapshot at", snapshot.index, snapshot.term);
    CheckSameCommit(member, snapshot.index, snapshot.term);
    CheckConf(node, snapshot);
    member.committed = snapshot.index;
    member.conf = snapshot.conf;
    // The snapshot contains these changes: the owner will not apply them any more.
    std::erase_if(member.confChanges, [&](Index index) { return index <= snapshot.index; });
}

void
InvariantChecker::CheckConf(NodeId node, const Snapshot& snapshot)
{
    const auto later = m_confs.upper_bound(snapshot.index);
    if (later == m_confs.begin() || std::prev(later)->second == snapshot.conf)
    {
        return;
    }
    const auto& [index, conf] = *std::prev(later);
    Fail("Agreement on members",
         "7",
         "node {} restores {}, but entry {} has made the members {}",
         node,
         Describe(snapshot),
         index,
         Describe(conf));
}

void
InvariantChecker::OnApplySnapshot(NodeId node, const Snapshot& snapshot)
{
    Member& member = At(node);
    if (snapshot.index <= member.applied || snapshot.index > member.committed)
    {
        Fail("State machine safety",
             "7",
             "node {} applies {}, having applied up to {} and committed up to {}",
             node,
             Describe(snapshot),
             member.applied,
             member.committed);
    }
    CheckApplied(node, "applies a snapshot at", snapshot.index, snapshot.term);
    member.applied = snapshot.index;
}

void
InvariantChecker::OnConfChange(NodeId node, const ConfState& conf)
{
    Member& member = At(node);
    member.conf = conf;
    if (member.confChanges.empty())
    {
        Fail("One change of members at a time",
             "6",
             "node {} changes the membership to {} without a corresponding entry",
             node,
             Describe(conf));
    }
    const Index index = member.confChanges.front();
    member.confChanges.pop_front();
    const auto [first, fresh] = m_confs.try_emplace(index, conf);
    if (!fresh && first->second != conf)
    {
        Fail("Agreement on members",
             "6",
             "after entry {} the members are {} at node {}, but {} elsewhere",
             index,
             Describe(conf),
             node,
             Describe(first->second));
    }
}

Term
InvariantChecker::GetLastTermLed(NodeId node) const
{
    const auto last = std::find_if(m_leaders.rbegin(), m_leaders.rend(), [node](const auto& led) {
        return led.second.node == node;
    });
    return last == m_leaders.rend() ? 0 : last->first;
}

} // namespace etcdlab::raft
