// SPDX-License-Identifier: GPL-2.0-only
// What can be said of a cluster without simulating it: its sites, and what is lost with each.
#pragma once

#include "analysis/study/advise/advice.h"
#include "helper/scenario/scenario.h"

#include <string>
#include <vector>

namespace etcdlab::study
{

/// A cluster that could be built.
struct Alternative
{
    std::string name;
    Scenario scenario;
    std::string text = {}; //!< the scenario as short JSON; empty: none is at hand
    /// What the table calls the sites that have other names in the scenario.
    std::map<std::string, std::string> called = {};
    /// The scenario's own sites, if MakeMembersSites has replaced them.
    std::optional<std::map<std::string, std::vector<std::string>>> ownSites = {};

    /// A site of the scenario, as people call it.
    std::string Called(const std::string& site) const;
    /// The same for a node's site. A node without one stands for itself.
    std::string PlaceOf(const std::string& node) const;
};

/// Make each member's node a site of its own. Its name tells where it stood: "fra (e1)".
void MakeMembersSites(Scenario& scenario);

/// The sites that have a member or an API server, by name.
std::vector<std::string> SitesOf(const Scenario& scenario);

/// Whether fewer than N/2 + 1 of N members are left without a site (Raft paper, section 5.1).
bool TakesQuorum(const Scenario& scenario, const std::string& site);

/// What is gone with a site, so that writes stop: "2 of 3 members", "all API servers", or both.
/// Empty: writes go on.
std::string TakenWith(const Scenario& scenario, const std::string& site);

/// A member that may lead, and how many members its site has.
struct SiteLeader
{
    std::string member;
    double weight = 1;
};

/// One member for each site that has some: links tell no more of them apart. Only the scenario's
/// leader, if it has one.
std::vector<SiteLeader> LeadersBySite(const Scenario& scenario);

TimerFacts TimersOf(const Scenario& scenario);

/// What is lost with each site, and the closed form of an operation, as the mean over leaders.
Estimate EstimateOf(const Scenario& scenario, const std::string& operation);

} // namespace etcdlab::study
