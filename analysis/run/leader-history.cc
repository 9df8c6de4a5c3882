// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/run/leader-history.h"

#include "model/raft/quorum-rule.h"
#include "model/simulator/clock.h"

#include <algorithm>
#include <functional>

namespace etcdlab
{

LeaderHistory::LeaderHistory(World& world)
    : m_world(world)
{
    for (const auto& member : world.GetMembers())
    {
        Follow(member);
    }
    world.OnJoined(m_life.Guard([this](const auto& member) { Follow(member); }));
}

LeaderHistory::~LeaderHistory()
{
    m_life.End();
}

void
LeaderHistory::Follow(const ns3::Ptr<EtcdMember>& member)
{
    m_joined[member->GetName()] = Now();
    const std::function<void(std::string)> hear =
        m_life.Guard([this, self = ns3::PeekPointer(member)](const std::string& leader) {
            OnNews(*self, leader);
        });
    member->TraceConnectWithoutContext("Leader", ns3::Callback<void, std::string>(hear));
}

void
LeaderHistory::OnNews(const EtcdMember& member, const std::string& leader)
{
    if (leader == member.GetName())
    {
        const auto& checker = m_world.GetClusters()[member.GetCluster()]->checker;
        const auto term = checker.GetLastTermLed(member.GetMemberId());
        m_elections.push_back({Now(), leader, term});
    }
    const auto followed = Followed();
    if (followed == m_leader)
    {
        return;
    }
    if (!m_leader.empty())
    {
        m_reigns.back().time.end = EndOfReign();
    }
    m_leader = followed;
    if (!followed.empty())
    {
        m_reigns.push_back({followed, {Now(), Now()}});
    }
}

/// Whether a majority of the voters, with the member itself, take it for the leader.
bool
LeaderHistory::IsFollowed(const EtcdMember& leader) const
{
    const auto& name = leader.GetName();
    if (leader.GetLeader() != name)
    {
        return false;
    }
    const auto& members = leader.GetMembers();
    const auto voters = std::count_if(members.Members().begin(),
                                      members.Members().end(),
                                      [](const auto& member) { return !member.learner; });
    const auto& running = m_world.GetMembers();
    const auto followers = std::count_if(running.begin(), running.end(), [&](const auto& member) {
        const auto* info = members.Find(member->GetMemberId());
        // Members that are paused together with their leader never notice its silence.
        return info != nullptr && !info->learner && member->GetLeader() == name &&
               !(leader.IsPaused() && member->IsPaused());
    });
    return leader.GetConfig().quorum.CanCommit(followers, voters);
}

std::string
LeaderHistory::Followed() const
{
    const auto& members = m_world.GetMembers();
    const auto leader = std::find_if(
        members.begin(), members.end(), [this](const auto& member) { return IsFollowed(*member); });
    return leader == members.end() ? "" : (*leader)->GetName();
}

const EtcdMember&
LeaderHistory::Leader() const
{
    return **std::ranges::find_if(
        m_world.GetMembers(), [this](const auto& member) { return member->GetName() == m_leader; });
}

/// When the reign that is over ended: now, or when a majority last heard from the leader if that was
/// more than two heartbeats ago.
Duration
LeaderHistory::EndOfReign() const
{
    const auto& running = m_world.GetMembers();
    const auto& leader = Leader();
    std::vector<Duration> heard; // by the voters
    for (const auto& member : running)
    {
        const auto* info = leader.GetMembers().Find(member->GetMemberId());
        if (info != nullptr && !info->learner)
        {
            // The reign did not depend on a member before it joined.
            heard.push_back(member->GetName() == m_leader
                                ? Now()
                                : std::max(member->GetLastHeard(), m_joined.at(member->GetName())));
        }
    }
    const auto majority =
        heard.begin() + static_cast<std::ptrdiff_t>(leader.GetConfig().quorum.Others(heard.size()));
    std::nth_element(heard.begin(), majority, heard.end(), std::greater());
    const bool inTouch =
        Now() - *majority <= SILENT_HEARTBEATS * leader.GetConfig().heartbeatInterval;
    return inTouch ? Now() : std::max(*majority, m_reigns.back().time.start);
}

std::vector<Reign>
LeaderHistory::Reigns(Duration now) const
{
    auto reigns = m_reigns;
    if (!m_leader.empty())
    {
        reigns.back().time.end = Leader().IsPaused() ? std::min(now, EndOfReign()) : now;
    }
    // A run whose requests wait forever is simulated for longer than it reports.
    std::erase_if(reigns, [now](const Reign& reign) { return reign.time.start > now; });
    if (!reigns.empty())
    {
        reigns.back().time.end = std::min(reigns.back().time.end, now);
    }
    return reigns;
}

} // namespace etcdlab
