// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/trial/ns3-simulator.h"

#include "analysis/run/run-scenario.h"
#include "analysis/trial/leader-loss.h"
#include "analysis/trial/leadership.h"
#include "analysis/trial/run-random-world.h"
#include "analysis/trial/watch-silences.h"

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
