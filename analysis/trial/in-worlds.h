// SPDX-License-Identifier: GPL-2.0-only
// The trials that studies ask for, as they run in worlds of ns-3.
#pragma once

#include "analysis/advise/simulate-timers.h"
#include "analysis/run/run-scenario.h"
#include "analysis/trial/leader-loss.h"
#include "analysis/trial/leadership.h"
#include "analysis/trial/watch-silences.h"

namespace etcdlab
{

inline TrustTrials
TrustTrialsInWorlds()
{
    return {RunUnwatched, RunLeaderLoss, WatchLeadership};
}

inline TimerTrials
TimerTrialsInWorlds()
{
    return {WatchLinks, WatchLeader, [](const Scenario& scenario, std::uint64_t seed) {
                return RunLeaderLoss(scenario, seed).toLeader;
            }};
}

} // namespace etcdlab
