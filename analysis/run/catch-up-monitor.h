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

  private:
    struct Behind
    {
        Duration start;
        std::uint64_t snapshotsBefore;
        raft::Index applied;
        std::optional<Duration> firstLag = {}; //!< After its first progress.
        CatchUp soFar = {};
    };

    void Poll();
    void LookAt(const EtcdMember& member, Duration lag);

    World& m_world;
    /// For each cluster, when some member was first seen with an applied index.
    std::map<std::size_t, std::map<raft::Index, Duration>> m_reached;
    std::map<std::string, Behind> m_behind;
    std::map<std::string, CatchUp> m_longest;
    Timer m_timer{[this] { Poll(); }};
};

} // namespace etcdlab
