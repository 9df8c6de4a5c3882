// SPDX-License-Identifier: GPL-2.0-only
// Records the timelines of a run.
#pragma once

#include "analysis/run/client-state.h"
#include "model/base/lifetime.h"

#include <optional>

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

    /// When the share of a timeline last changed; 0 if it never did.
    Duration LastChange() const
    {
        return m_lastChange;
    }

    /// Whether a timeline can still rise without a change of the faults.
    bool MayRecover() const
    {
        return m_mayRecover;
    }

    /// Whether every voter that runs, and every API server, would serve all writes now.
    bool IsAllUp() const;

    /// The share of an API server's connections that led to the leader at a time.
    double ShareAt(const std::string& apiServer, Duration time) const;

    /// For how long an API server has been down or wholly unable to write; 0 if it is neither now.
    Duration OutageSoFar(const std::string& apiServer) const;

    /// Call it once, when the run has ended. @param end up to which the timelines are known, at least
    /// @return nothing if the transport does not show its connections
    std::optional<Timelines> Finish(const std::vector<Reign>& reigns,
                                    Duration end,
                                    Window lastHorizon);

  private:
    /// Builds one timeline from its values.
    class Track
    {
      public:
        /// @return whether the share has changed
        bool Set(const Reach& reach);
        double ShareAt(Duration time) const;
        /// When the share became 0, or now if it is not.
        Duration ZeroSince() const;
        /// The leader turned out to have been silent in this time, which an election ended.
        void MarkSilent(Window time);
        Timeline Finish(Duration end, const FaultLog& faults, Window lastHorizon = {}) const;

      private:
        ReachHistory m_values = {{Duration{0}, {}}};
    };

    /// What the timelines depend on in a member, apart from what only faults change.
    struct Fingerprint
    {
        raft::NodeId leader = raft::NO_NODE;
        raft::NodeId transferee = raft::NO_NODE;
        raft::Term term = 0;
        raft::Index firstIndex = 0;
        std::size_t voters = 0;
        std::size_t learners = 0;
        bool isReady = false;
        bool isDefragmenting = false;
        bool hasSpace = false;

        bool operator==(const Fingerprint&) const = default;
    };

    static Fingerprint FingerprintOf(const EtcdMember& member);
    void Follow(const ns3::Ptr<EtcdMember>& member);
    void OnLoad();
    void OnPathsChanged();
    void LookSoon();
    void Look();
    void LookAtKubelets();
    void PollKubelets();
    std::vector<Window> Silences(const Timeline& commit, const std::vector<Reign>& reigns) const;
    void Note(Track& track, const Reach& reach);

    World& m_world;
    Lifetime m_life; //!< It ends with the observation.
    ConnectionState m_connections;
    ClusterState m_cluster;
    ClientState m_clients;
    Track m_quorum;
    Track m_commit;
    Track m_voters;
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
