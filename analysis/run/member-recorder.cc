// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/member-recorder.h"

#include "analysis/run/connection-state.h"
#include "helper/unreachable-members.h"
#include "model/base/contains.h"
#include "model/etcd/proposal.h"
#include "model/etcd/store/member-id.h"
#include "model/simulator/clock.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Bring the beginnings of terms up to date with a log. Those of compacted entries stay.
void
FollowTerms(std::vector<std::pair<raft::Index, raft::Term>>& terms, const raft::Log& log)
{
    const auto known = std::max<raft::Index>(log.FirstIndex() - 1, 1);
    while (!terms.empty() && terms.back().first >= known &&
           log.TermAt(terms.back().first) != terms.back().second)
    {
        terms.pop_back();
    }
    const auto kept = static_cast<std::ptrdiff_t>(terms.size());
    const auto newest = terms.empty() ? 0 : terms.back().second;
    for (auto index = log.LastIndex(); log.TermAt(index) > newest; --index)
    {
        if (log.TermAt(index - 1) != log.TermAt(index))
        {
            terms.emplace(terms.begin() + kept, index, log.TermAt(index));
        }
    }
}

} // namespace

MemberRecorder::MemberRecorder(World& world, RunLog& log)
    : m_world(world),
      m_log(log),
      m_routes(world.GetWan().ComputeRoutes())
{
    const auto& scenario = world.GetScenario();
    for (const auto& name : scenario.AllMembers())
    {
        auto& one = m_members.emplace_back();
        one.id = MemberId(name);
        one.now.member = name;
        one.now.standing.seat =
            Contains(scenario.topology.members, name) ? Seat::VOTER : Seat::NONE;
        LookAtFaults(one);
        one.logged = log.course.states.size();
        log.course.states.push_back(one.now);
    }
    for (const auto& member : world.GetMembers())
    {
        Follow(*member);
    }
    world.OnJoined([this](const auto& member) { Follow(*member); });
    const auto lookAgain = [this] {
        for (auto& one : m_members)
        {
            LookAtFaults(one);
            Look(one);
        }
    };
    world.OnFault([lookAgain](const FaultRecord&) { lookAgain(); });
    world.GetWan().OnPathsChanged(lookAgain);
}

void
MemberRecorder::Follow(EtcdMember& member)
{
    for (auto& one : m_members)
    {
        if (one.id == member.GetMemberId())
        {
            one.member = &member;
            member.TraceConnectWithoutContext("Changed",
                                              ns3::Callback<void>([this, &one] { Look(one); }));
        }
    }
}

void
MemberRecorder::SetRoutine(bool logged)
{
    m_routine = logged;
    for (auto& one : m_members)
    {
        Write(one);
    }
}

void
MemberRecorder::Stop()
{
    m_stopped = true;
}

const std::string&
MemberRecorder::NameOf(raft::NodeId id) const
{
    static const std::string nobody;
    const auto found = std::find_if(
        m_members.begin(), m_members.end(), [id](const auto& one) { return one.id == id; });
    return found == m_members.end() ? nobody : found->now.member;
}

bool
MemberRecorder::IsCut(const std::string& from, const std::string& to) const
{
    return DropsEveryPacket(m_world, m_world.GetWan().CurrentRoutes().Path(from, to));
}

void
MemberRecorder::Look(Followed& one)
{
    if (m_stopped)
    {
        return;
    }
    auto& standing = one.now.standing;
    standing.up = one.member != nullptr && one.member->IsRunning();
    standing.paused = standing.up && one.member->IsPaused();
    if (standing.up)
    {
        LookAtRaft(one);
        LookAtLog(one);
        LookAtSeats(*one.member);
    }
    else
    {
        standing.role = raft::Role::FOLLOWER;
        standing.leader.clear();
    }
    const auto& before = m_log.course.states[one.logged];
    const bool routine = m_routine || before.time == Now();
    if (standing != before.standing || (routine && one.now.routine != before.routine))
    {
        Write(one);
    }
}

void
MemberRecorder::LookAtRaft(Followed& one)
{
    const auto& raft = one.member->GetRaft();
    auto& standing = one.now.standing;
    standing.role = raft.GetRole();
    standing.term = raft.GetTerm();
    standing.vote = NameOf(raft.GetVote());
    standing.leader = NameOf(raft.GetLeader());
    one.now.routine.patience = one.member->GetPatience();
    if (!raft.IsLeader() && !standing.paused)
    {
        one.now.routine.due = one.member->GetElectionDue();
    }
}

void
MemberRecorder::LookAtLog(Followed& one)
{
    const auto& log = one.member->GetRaft().GetLog();
    auto& standing = one.now.standing;
    if (one.cluster != one.member->GetCluster())
    {
        one.cluster = one.member->GetCluster();
        standing.terms.clear();
        standing.snapshot = 0;
    }
    if (const auto& snapshot = log.UnstableSnapshot();
        snapshot && snapshot->index != standing.snapshot)
    {
        standing.snapshot = snapshot->index;
        for (const auto& other : m_members)
        {
            if (other.now.member == standing.leader)
            {
                standing.terms = other.now.standing.terms; // it knows what the snapshot covers
            }
        }
    }
    FollowTerms(standing.terms, log);
    auto index = std::max(one.now.routine.last + 1, log.FirstIndex());
    for (; standing.role == raft::Role::LEADER && index <= log.LastIndex(); ++index)
    {
        if (const auto* proposal = dynamic_cast<const Proposal*>(log.At(index).payload.get()))
        {
            m_log.entries.emplace_back(proposal->id, index);
        }
    }
    one.now.routine.last = log.LastIndex();
    one.now.routine.commit = log.GetCommitted();
}

/// A member that is dead or behind does not know its own seat. So the furthest one tells all.
void
MemberRecorder::LookAtSeats(const EtcdMember& member)
{
    const std::pair reached(member.GetCluster(), member.GetAppliedIndex());
    if (reached <= m_furthest)
    {
        return;
    }
    m_furthest = reached;
    if (m_seats == member.GetRaft().GetConfState())
    {
        return;
    }
    m_seats = member.GetRaft().GetConfState();
    for (auto& one : m_members)
    {
        const auto seat = m_seats.IsVoter(one.id)    ? Seat::VOTER
                          : m_seats.IsMember(one.id) ? Seat::LEARNER
                                                     : Seat::NONE;
        if (std::exchange(one.now.standing.seat, seat) != seat)
        {
            Write(one);
        }
    }
}

void
MemberRecorder::LookAtFaults(Followed& one)
{
    const auto& name = one.now.member;
    auto& standing = one.now.standing;
    standing.apart.clear();
    const auto& scenario = m_world.GetScenario();
    const auto members = scenario.AllMembers();
    const bool delaysChange =
        scenario.NetworkChanges() || std::ranges::any_of(scenario.faults, [](const auto& fault) {
            return HasEffect(fault.type.name, {FaultEffect::CHANGES_LINKS});
        });
    const auto isTooFar = [&](const std::string& node) {
        return !delaysChange && Contains(members, node) &&
               CannotConnect(m_routes, name, scenario.Member(name), node, scenario.Member(node));
    };
    for (const auto& node : scenario.Nodes())
    {
        if (IsCut(name, node) || IsCut(node, name) || isTooFar(node))
        {
            standing.apart.push_back(node);
        }
    }
    if (one.member != nullptr && one.member->HasStarted() && m_world.GetFaults() != nullptr)
    {
        const auto& disk = one.member->GetConfig().WalDisk();
        standing.slow =
            m_world.GetFaults()->GetHooks()->DiskDelay(name, (disk.syncMin + disk.syncMax) / 2);
        standing.stuck = one.member->GetDisk(DiskRole::WAL).IsStuck();
    }
}

void
MemberRecorder::Write(Followed& one)
{
    auto& states = m_log.course.states;
    one.now.time = Now();
    if (states[one.logged].time != one.now.time)
    {
        one.logged = states.size();
        states.emplace_back();
    }
    states[one.logged] = one.now;
}

} // namespace etcdlab
