// SPDX-License-Identifier: GPL-2.0-only
// Decides which run of a sweep comes next.
#pragma once

#include "analysis/study/sweep/plan.h"

#include <compare>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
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

/// A part of a sweep: every `count`-th point. Shard 0 of 1 is the whole sweep.
struct Shard
{
    std::uint64_t number = 0;
    std::uint64_t count = 1;

    bool Has(std::size_t point) const
    {
        return point % count == number;
    }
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

/// Returns an environment variable's value, or nullptr.
using Environment = std::function<const char*(const char*)>;

/**
 * Parse a shard: "3/16" is the third of 16. "auto" takes both numbers from the environment, and
 * "auto/16" only the first:
 *
 * | of | number | count |
 * |---|---|---|
 * | a Slurm array | SLURM_ARRAY_TASK_ID, less SLURM_ARRAY_TASK_MIN | SLURM_ARRAY_TASK_COUNT |
 * | a Kubernetes Job with completionMode Indexed | JOB_COMPLETION_INDEX | - |
 * | Open MPI | OMPI_COMM_WORLD_RANK | OMPI_COMM_WORLD_SIZE |
 * | MPICH, Intel MPI | PMI_RANK | PMI_SIZE |
 * | srun | SLURM_PROCID | SLURM_NTASKS |
 * | GNU parallel | PARALLEL_SEQ, less 1 | - |
 *
 * @throws std::invalid_argument
 */
Shard ParseShard(std::string_view text, const Environment& environment);

/// "3/16"
std::string ShardText(Shard shard);

} // namespace etcdlab::study
