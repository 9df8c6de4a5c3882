// SPDX-License-Identifier: GPL-2.0-only
// What `etcdlab advise` does, from the text of its input to the printed answer.
#pragma once

#include "analysis/advise/advise-timers.h"
#include "analysis/advise/alternatives.h"
#include "analysis/compare/simulate-clients.h"

#include <algorithm>
#include <thread>

namespace etcdlab
{

struct AdviseOptions : AdviceInput
{
    Duration proxyRestart = PROXY_RESTART;
    std::string output; //!< a file for the best choice's scenario; empty: none
    TimersOptions timers;
    bool json = false;
    std::size_t jobs = std::max(1U, std::thread::hardware_concurrency());
};

/// Which cluster to build. @throws InputError; Violation or RunError if a choice was not judged
void Advise(AdviseOptions& options, const Simulation& simulate);

/// Which timers to set, for a scenario or a table's best placement. @throws InputError, RunError
void AdviseOnTimers(AdviseOptions& options, const Simulation& simulate, const TimerTrials& trials);

} // namespace etcdlab
