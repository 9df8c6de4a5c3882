// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/outages/fault-warnings.h"

#include "analysis/results/numbers/headline.h"
#include "analysis/results/outages/outages.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

/// Empty if nothing shows that more would have happened.
std::string
WhatWasUnderWay(const Scenario& scenario, const RunResult& result)
{
    const auto& facts = result.facts;
    const auto begun = std::ranges::count_if(facts.faults, [&facts](const LoggedFault& fault) {
        return fault.index && fault.record.start <= facts.simulatedTime;
    });
    if (const auto left = scenario.faults.size() - static_cast<std::size_t>(begun); left > 0)
    {
        return "before " + SpokenCount(left, "fault") + " had started";
    }
    if (ClusterOutages(facts.outcomes.value()).lowerBound)
    {
        return "during an outage";
    }
    if (const auto& cluster = result.kubernetes)
    {
        if (!std::ranges::all_of(cluster->lostLocks, &kube::LostLock::regained))
        {
            return "before a leader-election lease had a new holder";
        }
        if (cluster->history.silentWorkers + cluster->history.strandedPods > 0)
        {
            return "before the node controller had dealt with the lost workers";
        }
    }
    return "";
}

} // namespace

Warning
UnsettledWarning(const std::string& reason, const std::string& remedy)
{
    return {UNSETTLED_CODE, reason + ", so its outages and bad seconds are not known; " + remedy};
}

std::optional<Warning>
EarlyEndWarning(const Scenario& scenario, const RunResult& result)
{
    const auto what = WhatWasUnderWay(scenario, result);
    if (what.empty())
    {
        return std::nullopt;
    }
    return UnsettledWarning("the load ended " + what, "let it go on for longer");
}

} // namespace etcdlab
