// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/results/conditions.h"

#include "analysis/results/summary-visitor.h"
#include "helper/scenario/round-trips.h"

#include <algorithm>

namespace etcdlab
{

namespace
{

Duration
LongestRttToMember(const Scenario& scenario)
{
    const RoundTrips trips(scenario);
    auto longest = trips.Largest().rtt;
    for (const auto& client : scenario.ClientNodes())
    {
        for (const auto& member : scenario.topology.members)
        {
            longest = std::max(longest, trips.Between(client, member));
        }
    }
    return longest;
}

} // namespace

Conditions
ConditionsOf(const Scenario& scenario)
{
    Conditions conditions;
    const auto& workload = scenario.workload;
    if (scenario.kubernetes || workload.type.name == "replay")
    {
        conditions.load = scenario.kubernetes ? "Kubernetes" : "a request trace";
    }
    else if (workload.rate > 0)
    {
        conditions.load = FormatNumber(workload.rate, "/s");
    }
    else
    {
        conditions.isClosedLoop = true;
        conditions.load =
            std::to_string(workload.concurrency) + " in flight" +
            (workload.thinkTime > Duration{0} ? ", think time " + Format(workload.thinkTime) : "");
    }
    if (!scenario.kubernetes)
    {
        conditions.duration = workload.duration;
    }
    else if (scenario.HasScheduledEvents() && !scenario.AutomaticLengths().count)
    {
        conditions.duration = scenario.kubernetes->duration;
    }
    conditions.leaderElected = scenario.leader.empty() && !scenario.leaderPolicy;
    for (const auto& member : scenario.topology.members)
    {
        conditions.electionTimeout =
            std::max(conditions.electionTimeout, scenario.Member(member).electionTimeout);
    }
    if (!scenario.HasOwnNetwork())
    {
        conditions.longestRtt = LongestRttToMember(scenario);
    }
    return conditions;
}

void
Describe(SummaryVisitor& v, Conditions& c)
{
    v.Field({"load", "", "the load of each API server, such as `10/s` or `4 in flight`"}, c.load);
    v.Field({"closed_loop", "", "whether each response triggers the next request"}, c.isClosedLoop);
    v.Field({"duration_ms", "ms", "the measured time, if the scenario fixes it"},
            c.duration,
            OnlyIf(c.duration > Duration{0}));
    v.Field({"leader_elected", "", "whether the scenario left the first leader to chance"},
            c.leaderElected);
    v.Field({"election_timeout_ms", "ms", "the longest election timeout of any member"},
            c.electionTimeout);
    v.Field({"longest_rtt_ms", "ms", "from a member to another one or to an API server, if known"},
            c.longestRtt);
}

} // namespace etcdlab
