// SPDX-License-Identifier: GPL-2.0-only
// Finds the heartbeat interval and election timeout of a cluster by simulation.
#pragma once

#include "analysis/report/advice/timers-report.h"
#include "analysis/study/advise/spurious-elections.h"
#include "analysis/study/batch/simulator.h"
#include "helper/scenario/scenario.h"

#include <cstddef>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// Timers of all members.
void SetTimers(Scenario& scenario, Duration heartbeat, Duration election);

/// Whether any link has loss or jitter.
bool HasLossOrJitter(const Scenario& scenario);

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
                                        const Simulator& simulator);

/// The part of `etcdlab advise` that finds timers.
struct TimersOptions
{
    bool asked = false;
    double spuriousElections = 1; //!< a month that are allowed
    std::string picture;          //!< files for the trade-off, without ending; empty: none
    std::size_t trials = 30;      //!< deaths of a leader, with each choice
};

/// Simulate, and print what to set. @param name what the timers are for
void AdviseTimers(const std::string& name,
                  const Scenario& scenario,
                  const TimersOptions& options,
                  bool json,
                  std::size_t jobs,
                  const Simulator& simulator);

} // namespace etcdlab::study
