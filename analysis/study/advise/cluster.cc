// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/advise/cluster.h"

#include "analysis/closed-form/scenario-form.h"
#include "helper/scenario/round-trips.h"
#include "model/raft/quorum-rule.h"

#include <algorithm>
#include <set>

namespace etcdlab::study
{

namespace
{

/// How many of these nodes do not stand in the site.
std::size_t
CountOutside(const Scenario& scenario,
             const std::vector<std::string>& nodes,
             const std::string& site)
{
    return static_cast<std::size_t>(
        std::count_if(nodes.begin(), nodes.end(), [&](const auto& node) {
            return scenario.topology.SiteOf(node) != site;
        }));
}

} // namespace

std::string
Alternative::Called(const std::string& site) const
{
    const auto found = called.find(site);
    return found == called.end() ? site : found->second;
}

std::string
Alternative::PlaceOf(const std::string& node) const
{
    const auto site = scenario.topology.SiteOf(node);
    return site.empty() ? node : Called(site);
}

void
MakeMembersSites(Scenario& scenario)
{
    std::map<std::string, std::vector<std::string>> sites;
    for (const auto& member : scenario.topology.members)
    {
        const auto site = scenario.topology.SiteOf(member);
        sites[site.empty() ? member : site + " (" + member + ")"] = {member};
    }
    scenario.topology.sites = sites;
}

std::vector<std::string>
SitesOf(const Scenario& scenario)
{
    std::set<std::string> sites;
    for (const auto& nodes : {scenario.topology.members, scenario.ClientNodes()})
    {
        for (const auto& node : nodes)
        {
            sites.insert(scenario.topology.SiteOf(node));
        }
    }
    sites.erase("");
    return {sites.begin(), sites.end()};
}

bool
TakesQuorum(const Scenario& scenario, const std::string& site)
{
    const auto& members = scenario.topology.members;
    return !scenario.Quorum().IsMet(CountOutside(scenario, members, site), members.size());
}

std::string
TakenWith(const Scenario& scenario, const std::string& site)
{
    const auto& members = scenario.topology.members;
    std::string taken;
    if (TakesQuorum(scenario, site))
    {
        const auto left = CountOutside(scenario, members, site);
        taken = std::to_string(members.size() - left) + " of " + std::to_string(members.size()) +
                " members";
    }
    if (CountOutside(scenario, scenario.ClientNodes(), site) == 0)
    {
        taken += (taken.empty() ? "" : " and ") + std::string("all API servers");
    }
    return taken;
}

std::vector<SiteLeader>
LeadersBySite(const Scenario& scenario)
{
    if (!scenario.leader.empty())
    {
        return {{scenario.leader}};
    }
    std::vector<SiteLeader> leaders;
    std::map<std::string, std::size_t> indices; // by site
    for (const auto& member : scenario.topology.members)
    {
        const auto [found, isNew] =
            indices.emplace(scenario.topology.SiteOf(member), leaders.size());
        if (isNew)
        {
            leaders.push_back({member});
        }
        else
        {
            ++leaders[found->second].weight;
        }
    }
    return leaders;
}

TimerFacts
TimersOf(const Scenario& scenario)
{
    const auto largest = RoundTrips(scenario).Largest();
    const auto& topology = scenario.topology;
    const auto heartbeat = GuideHeartbeat(largest.rtt);
    return {heartbeat,
            10 * heartbeat,
            largest.rtt,
            largest.first.empty()
                ? ""
                : topology.SiteOf(largest.first) + " and " + topology.SiteOf(largest.second)};
}

Estimate
EstimateOf(const Scenario& scenario, const std::string& operation)
{
    Estimate estimate;
    for (const auto& site : SitesOf(scenario))
    {
        estimate.fatal += TakenWith(scenario, site).empty() ? 0 : 1;
    }
    try
    {
        double sum = 0;
        double all = 0;
        for (const auto& [leader, weight] : LeadersBySite(scenario))
        {
            const auto form =
                MakeScenarioForm(scenario, {.leader = leader, .operation = operation});
            sum += weight * form.MeanMilliseconds(operation);
            all += weight;
        }
        estimate.mean = sum / all;
    }
    catch (const std::invalid_argument&)
    {
        // There is no closed form for it.
    }
    return estimate;
}

} // namespace etcdlab::study
