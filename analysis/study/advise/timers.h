// SPDX-License-Identifier: GPL-2.0-only
// Finds the heartbeat interval and election timeout of a cluster by simulation.
#pragma once

#include "analysis/results/numbers/mean-interval.h"
#include "analysis/study/advise/spurious-elections.h"
#include "analysis/study/batch/simulator.h"
#include "helper/scenario/scenario.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// Timers that were tried.
struct TimerChoice
{
    Duration heartbeat{0};
    Duration election{0};
    std::vector<double> leaderless; //!< seconds from a leader's death to the next one, by trial
    SpuriousElections spuriousElections; //!< the mean over the members as leaders

    /// The mean of `leaderless`, with its 95 % interval.
    MeanInterval FailoverTime() const;
};

/// What can keep a leader silent, as far as the scenario says it.
struct SilenceCauses
{
    bool links = true;      //!< some lose packets, or have jitter
    bool disks = true;      //!< syncs take time
    bool processors = true; //!< work takes time
};

/// How much of the disks' fsync latency a scenario gives. The forecast assumes the rest.
struct KnownFsyncs
{
    std::string member;  //!< With the least that is known.
    double share = 0;    //!< The last quantile that is given; 0: there is only a range.
    Duration atShare{0}; //!< The latency there.
    Duration longest{0}; //!< The longest fsync of any member that the model draws.

    /// Whether an unknown fsync is to be expected in a month, with one fsync for each write.
    bool LeavesTailOpen(double writesPerSecond) const
    {
        return (1 - share) * writesPerSecond * ToSeconds(std::chrono::days(30)) >= 1;
    }
};

struct TimerQuestion
{
    double spuriousElections = 1; //!< a month that are allowed
    Duration heartbeat{0};        //!< the scenario's own
    Duration election{0};
    std::string name = {};      //!< what the timers are for
    Duration guideHeartbeat{0}; //!< what etcd's tuning guide asks for: one round trip
    Duration guideElection{0};  //!< and ten
    std::optional<double> writes = std::nullopt; //!< a second, if the scenario says so
    std::uint64_t writeBytes = 0;                //!< of each, with its key
    std::uint64_t catchUpEntries =
        5000; //!< of the log that a snapshot leaves (snapshot-catchup-entries)
    SilenceCauses counted = {};
    bool omitsCompetition = false;          //!< Whether the scenario has background traffic.
    std::optional<KnownFsyncs> fsyncs = {}; //!< None if disks take no time.
};

/// A second, of all API servers together, if a scenario does not say how many there are.
inline constexpr double ASSUMED_WRITES = 50;

/// Whether fsyncs will occur that are slower than the scenario describes. No forecast then has an upper bound.
bool HasOpenTail(const TimerQuestion& question);

/// The shortest time without a leader among those with few enough false elections. If none has, the
/// one with the fewest. If no leader was ever silent, those of etcd's tuning guide. Shorter ones than
/// the guide's only if the scenario says what links lose, and has no open tail.
/// @param choices not empty
const TimerChoice& BestTimers(const std::vector<TimerChoice>& choices,
                              const TimerQuestion& question);

/// Whether nothing that was counted keeps a leader silent for long. Then all timers look the same.
bool NothingSilences(const std::vector<TimerChoice>& choices);

struct TimersOptions
{
    double spuriousElections = 1; //!< a month that are allowed
    std::size_t trials = 30;      //!< deaths of a leader, with each choice
};

struct TimerAdvice
{
    std::vector<TimerChoice> choices;
    TimerQuestion question;
};

/**
 * Try heartbeat intervals around the longest round trip, and for each one election timeouts from 5
 * to 50 intervals. The scenario's own timers are among them. All members lead in turn. The
 * scenario's faults are left out.
 *
 * @param name what the timers are for
 * @param jobs the number of simulations at a time
 * @throws InputError with fewer than three members
 */
TimerAdvice AdviseTimers(const std::string& name,
                         const Scenario& scenario,
                         const TimersOptions& options,
                         std::size_t jobs,
                         const Simulator& simulator);

} // namespace etcdlab::study
