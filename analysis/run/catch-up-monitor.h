// SPDX-License-Identifier: GPL-2.0-only
// Measures how long members need to catch up with their cluster.
#pragma once

#include "analysis/results/run-result.h"
#include "helper/world.h"
#include "model/simulator/timer.h"

#include <map>

namespace etcdlab
{

/// Make it before the world runs.
class CatchUpMonitor
{
  public:
    explicit CatchUpMonitor(World& world);

    void Finish(RunFacts& facts) const;

    /// When a member last gained ground, or was at work that will end: reading its WAL, defragmenting,
    /// or receiving a snapshot.
    Duration LastProgress() const
    {
        return m_lastProgress;
    }

  private:
    struct Behind
    {
        Duration start;
        std::uint64_t snapshotsBefore;
        raft::Index applied;
        std::optional<Duration> firstLag = {}; //!< After its first progress.
        CatchUp soFar = {};
        Duration highestLag{0};
        Duration lowestLag{0}; //!< Since the highest.
        bool isReceiving = false;
    };

    void Poll();
    void LookAt(const EtcdMember& member, Duration lag);
    void NoteProgress(const EtcdMember& member, Duration lag, Behind& behind);
    void CountAsProgress(const EtcdMember& member);

    World& m_world;
    /// For each cluster, when some member was first seen with an applied index.
    std::map<std::size_t, std::map<raft::Index, Duration>> m_reached;
    std::map<std::string, Behind> m_behind;
    std::map<std::string, CatchUp> m_longest;
    Duration m_lastProgress{0};
    std::map<std::string, std::uint64_t> m_attempts; //!< By member, since the last fault.
    Timer m_timer{[this] { Poll(); }};
};

} // namespace etcdlab
