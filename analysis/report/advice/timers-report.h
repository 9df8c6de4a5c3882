// SPDX-License-Identifier: GPL-2.0-only
// Which heartbeat interval and election timeout suit a cluster.
#pragma once

#include "analysis/study/advise/spurious-elections.h"
#include "model/base/units.h"

#include <nlohmann/json.hpp>

#include <cstddef>
#include <cstdint>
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
};

/// What can keep a leader silent, as far as the scenario says it.
struct SilenceCauses
{
    bool links = true;      //!< some lose packets, or have jitter
    bool disks = true;      //!< syncs take time
    bool processors = true; //!< work takes time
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
};

/// A second, of all API servers together, if a scenario does not say how many there are.
inline constexpr double ASSUMED_WRITES = 50;

/// The shortest time without a leader among those with few enough false elections. If none has, the
/// one with the fewest. If no leader was ever silent, those of etcd's tuning guide. Shorter ones than
/// the guide's only if the scenario says what links lose. @param choices not empty
const TimerChoice& BestTimers(const std::vector<TimerChoice>& choices,
                              const TimerQuestion& question);

/// The timers to set, what they cost, what the present ones cost, a table of all, what was counted, how
/// long a member may be away without the need for a snapshot, and what to type.
std::string TimersAdviceText(const std::vector<TimerChoice>& choices,
                             const TimerQuestion& question);

/// {"answer": "…", "best": {"heartbeat_interval_ms", …}, "choices": […], "counted": {…},
/// "log_reaches_back_s"}. The last one is null if the writes are not known, or there are none.
nlohmann::ordered_json TimersAdviceJson(const std::vector<TimerChoice>& choices,
                                        const TimerQuestion& question);

} // namespace etcdlab::study
