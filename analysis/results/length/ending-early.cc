// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/ending-early.h"

namespace etcdlab
{

std::size_t
RequestsInRound(const Scenario& scenario)
{
    const auto endpoints = scenario.Endpoints();
    if (endpoints == "proxy" && !scenario.proxy->OnApiServers())
    {
        return scenario.ProxyNodes().size();
    }
    return endpoints == "all" ? scenario.topology.members.size() : 1;
}

Scenario
EndingEarly(Scenario scenario)
{
    if (scenario.automatic)
    {
        scenario.automatic->count = false; // it would also wait for the p99
    }
    if (!scenario.until && !scenario.kubernetes && scenario.faults.empty() &&
        !scenario.randomFaults && !scenario.LeavesLatencyToChance() &&
        scenario.workload.count % RequestsInRound(scenario) == 0)
    {
        constexpr Share UNSEEN{0.0005}; // in three digits
        scenario.until = UntilConfig{.within = UNSEEN};
    }
    return scenario;
}

} // namespace etcdlab
