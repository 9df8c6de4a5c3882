// SPDX-License-Identifier: GPL-2.0-only
#include "helper/scenario/round-trips.h"

#include "model/raft/quorum-rule.h"

#include <algorithm>

namespace etcdlab
{

RoundTrips::RoundTrips(const Scenario& scenario)
    : m_members(scenario.topology.members),
      m_routes(scenario.AllRoutes()),
      m_quorum(scenario.Quorum())
{
}

Duration
RoundTrips::Between(const std::string& a, const std::string& b) const
{
    return m_routes.Delay(a, b).value_or(Duration{0}) + m_routes.Delay(b, a).value_or(Duration{0});
}

RoundTrip
RoundTrips::Largest() const
{
    RoundTrip largest;
    for (const auto& a : m_members)
    {
        for (const auto& b : m_members)
        {
            if (Between(a, b) > largest.rtt)
            {
                largest = {Between(a, b), a, b};
            }
        }
    }
    return largest;
}

Duration
RoundTrips::ToMajority(const std::string& leader) const
{
    std::vector<Duration> all;
    for (const auto& other : m_members)
    {
        all.push_back(Between(leader, other)); // contains the member itself, with 0
    }
    std::sort(all.begin(), all.end());
    return all[m_quorum.Others(all.size())];
}

std::vector<std::string>
MembersThatCanLead(const Scenario& scenario)
{
    const RoundTrips trips(scenario);
    auto members = scenario.topology.members;
    std::erase_if(members, [&](const std::string& name) {
        const auto& member = scenario.Member(name);
        return trips.ToMajority(name) >= member.electionTimeout - member.heartbeatInterval;
    });
    return members;
}

} // namespace etcdlab
