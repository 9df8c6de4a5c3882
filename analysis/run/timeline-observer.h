// SPDX-License-Identifier: GPL-2.0-only
// Records the timelines of a run.
#pragma once

#include "analysis/run/client-state.h"
#include "model/base/lifetime.h"

#include <optional>
#include <tuple>

namespace etcdlab
{

/**
 * A passive observer: it sends nothing and draws no random number, so it changes no request.
 *
 * It looks at the world after each event that can change a timeline: a fault, a change of a path, of a
 * member's role or of an API server's connections. Looks at the same moment are merged into one, which
 * follows all other events of that moment. It polls only for what has no such event: a stalled
 * connection of an API server, and the connections of kubelets.
 *
 * Make it before the world runs. The world must outlive it.
 */
class TimelineObserver
{
  public:
    explicit TimelineObserver(World& world);
    TimelineObserver(const TimelineObserver&) = delete;
    TimelineObserver& operator=(const TimelineObserver&) = delete;

    /// Call it once, after the load. It simulates until the last fault is over and nothing is recovering.
    /// @return nothing if the transport does not show its connections
    std::optional<Timelines> Finish(const std::vector<Reign>& reigns);

  private:
    /// Builds one timeline from its values.
    class Track
    {
      public:
        /// @return whether the value has changed
        bool Set(const Reach& reach);
        /// The leader turned out to have been silent in this time, which an election ended.
        void MarkSilent(Window time);
        Timeline Finish(Duration end, const FaultLog& faults) const;

      private:
        ReachHistory m_values = {{Duration{0}, {}}};
    };

    /// What the timelines depend on in a member, apart from what only faults change.
    using Fingerprint = std::tuple<bool,
                                   bool,
                                   raft::NodeId,
                                   raft::NodeId,
                                   raft::Term,
                                   raft::Index,
                                   std::size_t,
                                   std::size_t,
                                   bool>;

    static Fingerprint FingerprintOf(const EtcdMember& member);
    void Follow(const ns3::Ptr<EtcdMember>& member);
    void OnLoad();
    void OnPathsChanged();
    void LookSoon();
    void Look();
    void LookAtKubelets();
    void PollKubelets();
    void FollowRecovery();
    std::vector<Window> Silences(const Timeline& commit, const std::vector<Reign>& reigns) const;
    void Note(Track& track, const Reach& reach);

    World& m_world;
    Lifetime m_life; //!< It ends with the observation.
    ConnectionState m_connections;
    ClusterState m_cluster;
    ClientState m_clients;
    Track m_quorum;
    Track m_commit;
    Track m_split; //!< It is false while two clusters can commit.
    std::map<std::string, Track> m_apiServers;
    std::map<std::string, Track> m_kubelets;
    Duration m_lastChange{0};
    bool m_hasKubelets = false;
    bool m_pathsChanged = false;
    bool m_isDue = false;
    bool m_mayRecover = false;
    ns3::EventId m_poll;
};

} // namespace etcdlab
