// SPDX-License-Identifier: GPL-2.0-only
// Follows who leads a cluster.
#pragma once

#include "analysis/results/outcomes.h"
#include "helper/world.h"
#include "model/base/lifetime.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdlab
{

/// A leader is silent if no quorum has heard it for more heartbeats than this. One may be late.
inline constexpr int SILENT_HEARTBEATS = 2;

/// Listens to what each member learns about its leader. Make it before the world runs. The world must
/// outlive it.
class LeaderHistory
{
  public:
    explicit LeaderHistory(World& world);
    ~LeaderHistory();
    LeaderHistory(const LeaderHistory&) = delete;
    LeaderHistory& operator=(const LeaderHistory&) = delete;

    /// Every election that was won so far.
    const std::vector<Election>& Elections() const
    {
        return m_elections;
    }

    /// Who has led so far. @param now when the last reign ends if it lasts
    std::vector<Reign> Reigns(Duration now) const;

  private:
    void Follow(const ns3::Ptr<EtcdMember>& member);
    void OnNews(const EtcdMember& member, const std::string& leader);
    bool IsFollowed(const EtcdMember& leader) const;
    std::string Followed() const;
    const EtcdMember& Leader() const; //!< The member called m_leader.
    Duration EndOfReign() const;

    World& m_world;
    std::vector<Election> m_elections;
    std::vector<Reign> m_reigns;
    std::map<std::string, Duration> m_joined; //!< When each member did.
    std::string m_leader;                     //!< that a majority follows now; empty: none
    Lifetime m_life; //!< tells members' callbacks that this object still exists
};

} // namespace etcdlab
