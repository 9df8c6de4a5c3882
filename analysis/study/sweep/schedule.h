// SPDX-License-Identifier: GPL-2.0-only
// Decides which run of a sweep comes next.
#pragma once

#include "analysis/study/sweep/plan.h"
#include "analysis/study/sweep/shards.h"

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace etcdlab::study
{

/// A run's place in its sweep.
struct RunKey
{
    std::size_t point = 0;
    std::uint64_t replication = 0;
    auto operator<=>(const RunKey&) const = default;
};

/**
 * Hands out runs by point and replication, and applies the stopping rule. The set of runs depends
 * only on their results, never on the order in which they end. So a replication that may not be
 * needed only starts when all earlier ones have ended.
 */
class SweepSchedule
{
  public:
    SweepSchedule(const SweepPlan& plan, Shard shard);

    /**
     * Record a run that has ended, now or in an earlier session.
     *
     * @param metric the stopping rule's metric; empty if the run does not have it
     * @param ok whether the run ended well
     * @return whether the run belongs to the plan
     */
    bool Record(RunKey run, std::optional<double> metric, bool ok = false);

    /// Start the next run. Returns nothing if another run must end first, or if all have started.
    std::optional<RunKey> Next();

    /// The number of runs that have ended. Only runs of the plan count.
    std::uint64_t Ended() const
    {
        return m_ended;
    }

    std::uint64_t EndedAt(std::size_t point) const
    {
        return m_points.at(point).endedWanted;
    }

    /// The number of all runs, as far as known. It grows if a point needs more replications.
    std::uint64_t Known() const
    {
        return m_known;
    }

    /// Whether there is nothing to start now. Once all started runs have ended, Known() is final.
    bool AllStarted() const
    {
        return m_ready.empty();
    }

  private:
    struct Result
    {
        std::optional<double> metric;
        bool ok = false;
    };

    struct Point
    {
        std::map<std::uint64_t, Result> ended; //!< by replication
        std::uint64_t wanted = 0;              //!< replications, as far as known
        std::uint64_t endedWanted = 0;         //!< how many of these have ended
    };

    void Want(std::size_t point, std::uint64_t replications);
    bool Suffices(const Point& point) const;

    std::optional<StoppingRule> m_rule;
    std::uint64_t m_most;
    std::vector<Point> m_points;
    std::set<RunKey> m_ready;
    std::uint64_t m_ended = 0;
    std::uint64_t m_known = 0;
};

} // namespace etcdlab::study
