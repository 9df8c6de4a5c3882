// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/simulator/ns3-simulator.h"

#include "analysis/run/run-scenario.h"
#include "analysis/study/simulator/leader-loss.h"
#include "analysis/study/simulator/leadership.h"
#include "analysis/study/simulator/run-random-world.h"
#include "analysis/study/simulator/watch-silences.h"

namespace etcdlab
{

const Simulator&
Ns3Simulator()
{
    static const Simulator simulator{
        .run = RunUnwatched,
        .runWithSamples =
            [](const Scenario& scenario) { return RunScenario(scenario, {.samples = true}); },
        .killLeader = RunLeaderLoss,
        .watchLeadership = WatchLeadership,
        .watchLinks = WatchLinks,
        .watchLeader = WatchLeader,
        .checkRandomScenario = RunRandomWorld};
    return simulator;
}

} // namespace etcdlab
