// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/catch-up-monitor.h"

namespace etcdlab
{

namespace
{

constexpr Duration CATCH_UP_POLL = std::chrono::milliseconds(100);
/// A member that needs more catch-ups and snapshots after a fault keeps falling behind again.
constexpr std::uint64_t MOST_ATTEMPTS = 4;

bool
IsReceivingSnapshot(const EtcdMember& member, const World& world)
{
    return std::ranges::any_of(world.GetMembers(), [&member](const auto& leader) {
        const auto id = member.GetMemberId();
        return leader->IsRunning() && leader->GetRaft().IsLeader() &&
               leader->GetCluster() == member.GetCluster() &&
               leader->GetRaft().GetConfState().IsMember(id) &&
               leader->GetRaft().GetProgress(id).state == raft::ProgressState::SNAPSHOT;
    });
}

/// Whether it reads its WAL, defragments, or loads a snapshot that has arrived.
bool
IsAtWorkOnDisk(const EtcdMember& member)
{
    return !member.GetDisk().IsStuck() &&
           (member.IsStarting() || member.IsDefragmenting() ||
            member.GetAppliedIndex() + 1 < member.GetRaft().GetLog().FirstIndex());
}

} // namespace

CatchUpMonitor::CatchUpMonitor(World& world)
    : m_world(world)
{
    world.OnLoad([this] { Poll(); });
    world.OnFault([this](const auto&) { m_attempts.clear(); });
}

void
CatchUpMonitor::Poll()
{
    for (const auto& member : m_world.GetMembers())
    {
        if (!(member->IsRunning() || member->IsStarting()) || member->IsPaused())
        {
            m_behind.erase(member->GetName());
            continue;
        }
        if (IsAtWorkOnDisk(*member))
        {
            CountAsProgress(*member);
        }
        auto& reached = m_reached[member->GetCluster()];
        const auto missing = reached.upper_bound(member->GetAppliedIndex());
        LookAt(*member, missing == reached.end() ? Duration{0} : Now() - missing->second);
        if (missing == reached.end())
        {
            reached.try_emplace(member->GetAppliedIndex(), Now());
        }
    }
    m_timer.Set(Now() + CATCH_UP_POLL);
}

/// @param lag the age of the oldest entry that it has not applied
void
CatchUpMonitor::LookAt(const EtcdMember& member, Duration lag)
{
    const auto timeout = member.GetConfig().electionTimeout;
    const auto snapshots = member.IsStarting() ? 0 : member.GetSnapshotCounters().received;
    const auto applied = member.GetAppliedIndex();
    const auto found = m_behind.find(member.GetName());
    if (found == m_behind.end())
    {
        if (member.IsStarting() || (lag > timeout && Now() - member.GetLastHeard() < CATCH_UP_POLL))
        {
            m_behind.try_emplace(member.GetName(), Behind{Now(), snapshots, applied});
            ++m_attempts[member.GetName()];
        }
        return;
    }
    auto& behind = found->second;
    NoteProgress(member, lag, behind);
    auto& soFar = behind.soFar;
    soFar.length = Now() - behind.start;
    behind.snapshotsBefore =
        std::min(behind.snapshotsBefore, snapshots); // a restart resets the count
    soFar.snapshots = snapshots - behind.snapshotsBefore;
    soFar.finished = !member.IsStarting() && lag <= timeout;
    if (std::exchange(behind.applied, applied) < applied)
    {
        soFar.losingGround = behind.firstLag && lag >= *behind.firstLag;
        behind.firstLag = behind.firstLag.value_or(lag);
    }
    if (soFar.finished)
    {
        auto& longest = m_longest[member.GetName()];
        longest = std::ranges::max(soFar, longest, {}, &CatchUp::length);
        m_behind.erase(found);
    }
}

/// A lag that only fluctuates is no progress, so it must fall below any value since its peak.
void
CatchUpMonitor::NoteProgress(const EtcdMember& member, Duration lag, Behind& behind)
{
    if (lag > behind.highestLag)
    {
        behind.highestLag = behind.lowestLag = lag;
    }
    else if (lag + CATCH_UP_POLL < behind.lowestLag)
    {
        behind.lowestLag = lag;
        CountAsProgress(member);
    }
    const bool wasReceiving =
        std::exchange(behind.isReceiving, IsReceivingSnapshot(member, m_world));
    m_attempts[member.GetName()] += behind.isReceiving && !wasReceiving ? 1 : 0;
    if (behind.isReceiving && !member.GetDisk().IsStuck())
    {
        CountAsProgress(member);
    }
}

void
CatchUpMonitor::CountAsProgress(const EtcdMember& member)
{
    if (m_attempts[member.GetName()] <= MOST_ATTEMPTS)
    {
        m_lastProgress = Now();
    }
}

void
CatchUpMonitor::Finish(RunFacts& facts) const
{
    for (auto& member : facts.members)
    {
        if (m_behind.contains(member.name))
        {
            member.catchUp = m_behind.at(member.name).soFar;
        }
        else if (m_longest.contains(member.name))
        {
            member.catchUp = m_longest.at(member.name);
        }
        // A poll sees a period that is shorter than its interval only by chance.
        if (member.catchUp && member.catchUp->length <= 2 * CATCH_UP_POLL)
        {
            member.catchUp.reset();
        }
    }
}

} // namespace etcdlab
