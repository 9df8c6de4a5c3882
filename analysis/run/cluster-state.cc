// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/cluster-state.h"

#include "model/raft/quorum-rule.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

namespace
{

/// A member that is still starting counts, because the time that this takes depends on the load.
bool
IsCapable(const EtcdMember& member)
{
    return member.HasStarted() && (member.IsRunning() || member.IsStarting()) &&
           !member.IsPaused() && !member.GetDisk(DiskRole::WAL).IsStuck() &&
           !member.GetDisk(DiskRole::WAL).IsFull();
}

bool
Follows(const EtcdMember& member, const EtcdMember& leader)
{
    return member.IsRunning() && member.GetRaft().GetLeader() == leader.GetMemberId() &&
           member.GetTerm() == leader.GetTerm();
}

bool
NeedsSnapshot(const EtcdMember& member, const EtcdMember& leader)
{
    return member.GetRaft().GetLastIndex() + 1 < leader.GetRaft().GetLog().FirstIndex();
}

} // namespace

ClusterState::ClusterState(const World& world, ConnectionState& connections)
    : m_world(world),
      m_connections(connections)
{
}

bool
ClusterState::CanTalk(const EtcdMember& a, const EtcdMember& b) const
{
    return &a == &b ||
           (a.GetCluster() == b.GetCluster() && !a.GetMembers().IsRemoved(b.GetMemberId()) &&
            !b.GetMembers().IsRemoved(a.GetMemberId()) &&
            m_connections.HasPath(*a.GetNode(), *b.GetNode()));
}

std::size_t
ClusterState::VotersReached(const EtcdMember& member, const Members& among) const
{
    const auto& conf = member.GetRaft().GetConfState();
    const auto isReached = [&](const EtcdMember* other) {
        return conf.IsVoter(other->GetMemberId()) && CanTalk(member, *other);
    };
    return isReached(&member) ? std::ranges::count_if(among, isReached) : 0;
}

bool
ClusterState::HasQuorum(const Members& among) const
{
    return std::ranges::any_of(among, [&](const EtcdMember* member) {
        return member->GetConfig().quorum.IsMet(VotersReached(*member, among),
                                                member->GetRaft().GetConfState().voters.size());
    });
}

Flow
ClusterState::FlowBetween(const EtcdMember& leader, const EtcdMember& member)
{
    return &leader == &member ? Flow::WORKS
                              : std::max(FlowOfMessages(leader, member, PeerStreamType::MSG_APP),
                                         FlowOfMessages(member, leader, PeerStreamType::MESSAGE));
}

Flow
ClusterState::FlowOfMessages(const EtcdMember& from, const EtcdMember& to, PeerStreamType type)
{
    if (!from.IsRunning() || !to.IsRunning())
    {
        return Flow::CLOSED;
    }
    const auto& peers = from.GetPeerStreams();
    const auto* stream = peers.StreamTo(to.GetMemberId(), type);
    const auto flow = m_connections.FlowOf(stream, *from.GetNode(), *to.GetNode());
    const bool posts = stream == nullptr && flow != Flow::NO_PATH;
    return posts && peers.CanPostTo(to.GetMemberId()) ? Flow::WORKS : flow;
}

/// A leader that is handing over drops all proposals.
bool
ClusterState::CanCommit(const EtcdMember& leader)
{
    const auto& raft = leader.GetRaft();
    if (!leader.IsRunning() || !raft.IsLeader() || raft.GetTransferee() != raft::NO_NODE)
    {
        return false;
    }
    Members following;
    for (const auto* member : m_capable)
    {
        if (Follows(*member, leader) && CanTalk(leader, *member) &&
            !LacksConnections(*member, leader) && !IsCatchingUp(*member, leader))
        {
            following.push_back(member);
        }
    }
    return leader.GetConfig().quorum.CanCommit(VotersReached(leader, following),
                                               raft.GetConfState().voters.size());
}

bool
ClusterState::LacksConnections(const EtcdMember& member, const EtcdMember& leader)
{
    if (FlowBetween(leader, member) == Flow::WORKS)
    {
        return false;
    }
    m_awaited.push_back({&leader, &member});
    return true;
}

/// A member acknowledges an entry, or responds to a write, only once it has all earlier entries.
bool
ClusterState::IsCatchingUp(const EtcdMember& member, const EtcdMember& leader)
{
    const auto behind = m_behind.find(member.GetName());
    if (behind == m_behind.end())
    {
        return false;
    }
    auto& missed = behind->second;
    missed = missed.value_or(leader.GetRaft().GetLog().GetCommitted());
    if (member.GetRaft().GetLog().GetCommitted() < *missed && &member != &leader)
    {
        m_awaited.push_back({&leader, &member, *missed});
        return true;
    }
    m_behind.erase(behind);
    return false;
}

Reach
ClusterState::LookAt(const EtcdMember& member)
{
    using enum OutageReason;
    const auto found = std::ranges::find_if(
        m_leaders, [&](const EtcdMember* each) { return CanTalk(*each, member); });
    if (found == m_leaders.end())
    {
        return {0, CUT_OFF};
    }
    const auto& leader = **found;
    if (member.GetDisk(DiskRole::DATA).IsStuck()) // Raft goes on, but it applies nothing.
    {
        return {0, DEAD_ENDPOINT};
    }
    const bool loadsSnapshot =
        member.GetAppliedIndex() + 1 < member.GetRaft().GetLog().FirstIndex();
    if (!member.IsReady() || member.IsLearner() || member.IsDefragmenting() || loadsSnapshot ||
        NeedsSnapshot(member, leader))
    {
        return {.share = 0, .reason = DEAD_ENDPOINT, .mayRecover = !member.IsLearner()};
    }
    if (LacksConnections(member, leader))
    {
        return {.share = 0, .reason = CUT_OFF, .mayRecover = true};
    }
    if (!Follows(member, leader))
    {
        return {.share = 0, .reason = ELECTION, .mayRecover = true};
    }
    if (IsCatchingUp(member, leader))
    {
        return {.share = 0, .reason = DEAD_ENDPOINT, .mayRecover = true};
    }
    return member.IsOutOfSpace() ? Reach{0, NO_SPACE} : Reach();
}

bool
ClusterState::Update(bool pathsChanged)
{
    m_capable.clear();
    m_leaders.clear();
    const auto before = std::exchange(m_through, {});
    m_awaited.clear();
    for (const auto& member : m_world.GetMembers())
    {
        if (IsCapable(*member))
        {
            m_capable.push_back(ns3::PeekPointer(member));
        }
        for (const auto& other : m_world.GetMembers())
        {
            if (pathsChanged && member->IsRunning()) // Any of them may lead when its path is back.
            {
                FlowBetween(*member, *other);
            }
        }
    }
    std::ranges::copy_if(m_capable, std::back_inserter(m_leaders), [this](const auto* member) {
        return CanCommit(*member);
    });
    // With flexible quorums, a leader can go on with fewer members than would elect it.
    m_hasQuorum = !m_leaders.empty() || HasQuorum(m_capable);
    for (const auto& member : m_world.GetMembers())
    {
        const auto reachesIt = [&](const EtcdMember* leader) { return CanTalk(*leader, *member); };
        if (!m_leaders.empty() &&
            (!IsCapable(*member) || std::ranges::none_of(m_leaders, reachesIt)))
        {
            m_behind[member->GetName()].reset();
        }
    }
    for (const auto* member : m_capable)
    {
        m_through[member->GetName()] = LookAt(*member);
    }
    return m_through != before;
}

bool
ClusterState::HasAwaitedPeer()
{
    return std::ranges::any_of(m_awaited, [this](const Awaited& each) {
        return FlowBetween(*each.leader, *each.member) == Flow::WORKS &&
               each.member->GetRaft().GetLog().GetCommitted() >= each.committed;
    });
}

Reach
ClusterState::Quorum() const
{
    return m_hasQuorum ? Reach() : Reach{0, OutageReason::NO_QUORUM};
}

Reach
ClusterState::Commit() const
{
    return m_hasQuorum && m_leaders.empty()
               ? Reach{.share = 0, .reason = OutageReason::ELECTION, .mayRecover = true}
               : Quorum();
}

Reach
ClusterState::Writes() const
{
    return !m_leaders.empty() && std::ranges::all_of(m_leaders, &EtcdMember::IsOutOfSpace)
               ? Reach{0, OutageReason::NO_SPACE}
               : Commit();
}

Reach
ClusterState::Voters() const
{
    for (const auto* member : m_capable)
    {
        const auto reach = Through(member->GetName());
        if (reach.share < 1 && reach.reason != OutageReason::NO_SPACE &&
            !(member->IsRunning() && member->IsLearner()))
        {
            return reach;
        }
    }
    return {};
}

Reach
ClusterState::Through(const std::string& member) const
{
    const auto found = m_through.find(member);
    return found == m_through.end() ? Reach{0, OutageReason::DEAD_ENDPOINT} : found->second;
}

std::optional<std::uint64_t>
ClusterState::ToleratedFailures() const
{
    std::optional<std::uint64_t> tolerated;
    for (auto left = m_capable; m_leaders.size() == 1 && HasQuorum(left);)
    {
        tolerated = tolerated ? *tolerated + 1 : 0;
        left.erase(std::ranges::max_element(
            left, {}, [&](const EtcdMember* member) { return VotersReached(*member, left); }));
    }
    return m_leaders.size() == 1 ? tolerated.value_or(0) : tolerated;
}

} // namespace etcdlab
