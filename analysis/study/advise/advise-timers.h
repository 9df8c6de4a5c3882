// SPDX-License-Identifier: GPL-2.0-only
// The part of `etcdlab advise` that finds timers.
#pragma once

#include "analysis/study/advise/simulate-timers.h"

#include <cstddef>
#include <string>

namespace etcdlab
{

struct TimersOptions
{
    bool asked = false;
    double falseElections = 1; //!< a month that are allowed
    std::string picture;       //!< files for the trade-off, without ending; empty: none
    std::size_t trials = 30;   //!< deaths of a leader, with each choice
};

/// Simulate, and print what to set. @param name what the timers are for
void AdviseTimers(const std::string& name,
                  const Scenario& scenario,
                  const TimersOptions& options,
                  bool json,
                  std::size_t jobs,
                  const Simulator& simulator);

} // namespace etcdlab
