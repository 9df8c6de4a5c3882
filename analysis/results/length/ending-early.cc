// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/length/ending-early.h"

namespace etcdlab
{

std::size_t
RequestsInRound(const Scenario& scenario)
{
    const auto endpoints = scenario.Endpoints();
    if (endpoints == "proxy")
    {
        const auto& proxy = *scenario.proxy;
        const auto targets =
            (proxy.targets.empty() ? scenario.topology.members : proxy.targets).size();
        const bool reachesAll =
            scenario.ProxySpreadsConnections() && scenario.workload.connections % targets == 0;
        return (proxy.OnApiServers() ? 1 : scenario.ProxyNodes().size()) *
               (reachesAll ? targets : 1);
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
