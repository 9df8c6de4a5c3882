// SPDX-License-Identifier: GPL-2.0-only
// Many topologies for a sweep: all placements over a table of RTTs, a sample of them, or random geographies.
//
// A seed gives the same topologies everywhere, and a larger sample begins with the smaller one.
#pragma once

#include "analysis/study/topology/placements.h"

namespace etcdlab::study
{

/// The sites of a cluster's nodes.
struct SiteLayout
{
    ChosenSites members;
    ChosenSites apiServers; //!< Empty if each member's node has one.

    auto operator<=>(const SiteLayout&) const = default;
};

struct LayoutQuestion
{
    std::size_t members = 3;
    /// How many API servers have sites of their own choosing, each a different one.
    std::size_t apiServers = 0;
    ChosenSites fixedApiServers = {}; //!< Otherwise, their sites.
};

/// How many there are, including those between whose sites the table has no RTT.
double CountLayouts(const RttMatrix& matrix, const LayoutQuestion& question);

/// The members are spread as for `advise`, so that they survive the loss of a site if they can.
std::vector<SiteLayout> AllLayouts(const RttMatrix& matrix, const LayoutQuestion& question);

/// A uniform sample of AllLayouts without repetitions, which does not list them first.
std::vector<SiteLayout> SampleLayouts(const RttMatrix& matrix,
                                      const LayoutQuestion& question,
                                      std::size_t samples,
                                      std::uint64_t seed);

struct GeographyConfig
{
    /// Of the circular area of the Earth in which sites lie. Europe is about so wide.
    double diameterKm = 3000;
    /// Light in fibre needs 1 ms for 100 km and back. Routes are taken to be half as long again as the
    /// great circle, which gives 98 ms from Frankfurt to Virginia, where clouds have about 90 ms.
    Duration rttPer100Km{1'500'000};
};

/// Sites that are spread uniformly over the area. More sites begin with the same ones.
RttMatrix RandomGeography(const GeographyConfig& config, std::size_t sites, std::uint64_t seed);

/// What a sweep records of each topology.
struct TopologyShape
{
    std::size_t sites = 0;
    Duration longestRtt{0}; //!< Between members.
    /// From a leader to the farthest member of its nearest majority, on average over the leaders.
    Duration quorumRtt{0};
    Duration apiRtt{0}; //!< The mean between an API server and a member.
};

TopologyShape ShapeOf(const RttMatrix& matrix, const SiteLayout& layout);

/// A node that is in no site counts as one.
TopologyShape ShapeOf(const Scenario& scenario);

} // namespace etcdlab::study
