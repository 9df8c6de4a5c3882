// SPDX-License-Identifier: GPL-2.0-only
// The simulations that are compared with real systems, and what they find.
#pragma once

#include "analysis/results/simulation.h"

#include <cstdint>
#include <functional>

namespace etcdlab
{

/// What the death of a leader cost. Both times count from the kill.
struct LeaderLoss
{
    Duration toLeader{0}; //!< until a survivor won an election
    Duration toWrite{0};  //!< until the first write through a survivor succeeded
    /// Whether the survivor that first missed the leader won its first election. If not, votes were
    /// ignored or split, and some member had to wait for another election timeout.
    bool firstTry = false;
};

/// Statistics of a cluster's reigns (analysis/results/outcomes.h).
struct Leadership
{
    Duration observed{0};
    Duration led{0};     //!< how long the cluster had a leader
    Duration longest{0}; //!< the longest time with the same leader without interruption
    Duration first{0};   //!< when there first was a leader; `observed` if never
    /// How often the cluster found its leader again, or a new one, after the first.
    std::uint64_t changes = 0;
    std::uint64_t elections = 0; //!< that were won, the first included
    bool ledAtEnd = false;
};

/// trial/in-worlds.h has them.
struct TrustTrials
{
    Simulation run;
    std::function<LeaderLoss(const Scenario&, std::uint64_t seed)> killLeader;
    std::function<Leadership(const Scenario&, Duration)> watchLeadership;
};

} // namespace etcdlab
