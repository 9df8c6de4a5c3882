// SPDX-License-Identifier: GPL-2.0-only
// The simulations behind advice on timers: leaders that die, and those that fall silent.
#pragma once

#include "analysis/advise/false-elections.h"
#include "analysis/advise/timers.h"
#include "helper/scenario/scenario.h"

#include <cstddef>
#include <vector>

namespace etcdlab
{

/// The simulations that look into members. trial/in-worlds.h has them.
struct TimerTrials
{
    std::function<std::vector<SilenceWatch>(const Scenario&, Duration)> watchLinks;
    std::function<SilenceWatch(const Scenario&)> watchLeader;
    /// How long after its death the next leader is elected. @throws RunError if none is
    std::function<Duration(const Scenario&, std::uint64_t seed)> killLeader;
};

/// Timers of all members.
void SetTimers(Scenario& scenario, Duration heartbeat, Duration election);

/// Whether any link has loss or jitter.
bool AnyLinkKeepsPackets(const Scenario& scenario);

/**
 * Try heartbeat intervals around the longest round trip, and for each one election timeouts from 5
 * to 50 intervals. The scenario's own timers are among them. All members lead in turn.
 *
 * @param scenario has at least three members, and a workload with a rate. Its faults are left out
 * @param trials how often a leader dies with each choice
 * @param jobs the number of simulations at a time
 */
std::vector<TimerChoice> SimulateTimers(Scenario scenario,
                                        std::size_t trials,
                                        std::size_t jobs,
                                        const TimerTrials& simulate);

} // namespace etcdlab
