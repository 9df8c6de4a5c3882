// SPDX-License-Identifier: GPL-2.0-only
#include "analysis/study/topology/site-layouts.h"

#include "analysis/study/topology/choose-sites.h"

#include <boost/random/mersenne_twister.hpp>
#include <boost/random/uniform_01.hpp>
#include <boost/random/uniform_int_distribution.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numbers>
#include <set>

namespace etcdlab::study
{

namespace
{

constexpr double EARTH_RADIUS_KM = 6371; // IUGG's mean radius
/// Coarse enough to hide the differences between mathematical libraries.
constexpr Duration GEOGRAPHY_RESOLUTION = std::chrono::microseconds(10);
/// A sample gives up after so many draws in a row that it cannot use, as in a table with few RTTs.
constexpr std::size_t MAX_USELESS_DRAWS = 100'000;

bool
HasAllRtts(const RttMatrix& matrix, const SiteLayout& layout)
{
    const auto reachesMembers = [&](std::size_t site) {
        return std::ranges::none_of(layout.members, [&](std::size_t member) {
            return matrix.rtt[site][member] == UNKNOWN_RTT;
        });
    };
    return std::ranges::all_of(layout.members, reachesMembers) &&
           std::ranges::all_of(layout.apiServers, reachesMembers);
}

/// All sets of so many different sites, in lexicographic order.
std::vector<ChosenSites>
SetsOfSites(std::size_t sites, std::size_t size)
{
    std::vector<char> isChosen(size, 1);
    isChosen.resize(sites);
    std::vector<ChosenSites> sets;
    do
    {
        auto& set = sets.emplace_back();
        for (std::size_t site = 0; site < sites; ++site)
        {
            if (isChosen[site] != 0)
            {
                set.push_back(site);
            }
        }
    } while (std::ranges::prev_permutation(isChosen).found);
    return sets;
}

/// So many different numbers below `count`, in ascending order.
ChosenSites
DrawDistinct(std::size_t count, std::size_t size, boost::random::mt19937_64& random)
{
    boost::random::uniform_int_distribution<std::size_t> any(0, count - 1);
    std::set<std::size_t> drawn;
    while (drawn.size() < size)
    {
        drawn.insert(any(random));
    }
    return {drawn.begin(), drawn.end()};
}

/// Each multiset of sites is equally likely, because it corresponds to one set of larger numbers.
ChosenSites
DrawWithRepetition(std::size_t sites, std::size_t size, boost::random::mt19937_64& random)
{
    auto drawn = DrawDistinct(sites + size - 1, size, random);
    for (std::size_t i = 0; i < size; ++i)
    {
        drawn[i] -= i;
    }
    return drawn;
}

/// @param rtts from each member, and then from each API server, to each member
TopologyShape
ShapeOfRtts(std::size_t sites, std::vector<std::vector<Duration>> rtts)
{
    const auto members = rtts.front().size();
    TopologyShape shape{sites};
    for (std::size_t node = 0; node < rtts.size(); ++node)
    {
        auto& own = rtts[node];
        std::ranges::sort(own);
        if (node < members)
        {
            shape.longestRtt = std::max(shape.longestRtt, own.back());
            shape.quorumRtt += own[QuorumRule().Others(members)];
            continue;
        }
        for (const auto rtt : own)
        {
            shape.apiRtt += rtt;
        }
    }
    shape.quorumRtt /= static_cast<std::int64_t>(members);
    shape.apiRtt /= static_cast<std::int64_t>(members * (rtts.size() - members));
    return shape;
}

} // namespace

double
CountLayouts(const RttMatrix& matrix, const LayoutQuestion& question)
{
    const auto sites = matrix.sites.size();
    auto count = static_cast<double>(CountChoices(sites, {.members = question.members}));
    for (std::size_t i = 0; i < question.apiServers; ++i)
    {
        count = count * static_cast<double>(sites - i) / static_cast<double>(i + 1);
    }
    return count;
}

std::vector<SiteLayout>
AllLayouts(const RttMatrix& matrix, const LayoutQuestion& question)
{
    const auto servers = question.apiServers > 0
                             ? SetsOfSites(matrix.sites.size(), question.apiServers)
                             : std::vector<std::vector<std::size_t>>{question.fixedApiServers};
    const PlacementQuestion all{.members = question.members,
                                .most = std::numeric_limits<std::size_t>::max()};
    std::vector<SiteLayout> layouts;
    for (const auto& members : ChooseSites(matrix, all))
    {
        for (const auto& apiServers : servers)
        {
            if (HasAllRtts(matrix, {members, apiServers}))
            {
                layouts.push_back({members, apiServers});
            }
        }
    }
    return layouts;
}

std::vector<SiteLayout>
SampleLayouts(const RttMatrix& matrix,
              const LayoutQuestion& question,
              std::size_t samples,
              std::uint64_t seed)
{
    const auto sites = matrix.sites.size();
    const auto most = MostAtOneSite(sites, {.members = question.members});
    boost::random::mt19937_64 random(seed);
    std::set<SiteLayout> seen;
    std::vector<SiteLayout> layouts;
    for (std::size_t useless = 0; layouts.size() < samples && useless < MAX_USELESS_DRAWS;)
    {
        SiteLayout layout{DrawWithRepetition(sites, question.members, random),
                          question.fixedApiServers};
        if (question.apiServers > 0)
        {
            layout.apiServers = DrawDistinct(sites, question.apiServers, random);
        }
        const bool isSpread = std::ranges::all_of(layout.members, [&](std::size_t site) {
            return static_cast<std::size_t>(std::ranges::count(layout.members, site)) <= most;
        });
        ++useless;
        if (isSpread && HasAllRtts(matrix, layout) && seen.insert(layout).second)
        {
            layouts.push_back(layout);
            useless = 0;
        }
    }
    return layouts;
}

RttMatrix
RandomGeography(const GeographyConfig& config, std::size_t sites, std::uint64_t seed)
{
    boost::random::mt19937_64 random(seed);
    boost::random::uniform_01<double> uniform;
    // On a sphere, equal heights have equal areas. So the area is a cap, and the height is uniform.
    const double rim = std::cos(config.diameterKm / 2 / EARTH_RADIUS_KM);
    RttMatrix matrix;
    std::vector<std::array<double, 3>> places;
    for (std::size_t i = 0; i < sites; ++i)
    {
        const double height = 1 - uniform(random) * (1 - rim);
        const double angle = 2 * std::numbers::pi * uniform(random);
        const double radius = std::sqrt(1 - height * height);
        places.push_back({radius * std::cos(angle), radius * std::sin(angle), height});
        matrix.sites.push_back("s" + std::to_string(i + 1));
    }
    for (const auto& from : places)
    {
        auto& row = matrix.rtt.emplace_back();
        for (const auto& to : places)
        {
            const double chord = std::hypot(from[0] - to[0], from[1] - to[1], from[2] - to[2]);
            const double km = 2 * EARTH_RADIUS_KM * std::asin(std::min(1.0, chord / 2));
            const auto steps = std::llround(km / 100 * config.rttPer100Km / GEOGRAPHY_RESOLUTION);
            row.push_back(SAME_SITE_RTT + steps * GEOGRAPHY_RESOLUTION);
        }
    }
    return matrix;
}

TopologyShape
ShapeOf(const RttMatrix& matrix, const SiteLayout& layout)
{
    const auto& members = layout.members;
    std::vector<std::vector<Duration>> rtts;
    const auto add = [&](std::size_t site) -> auto&
    {
        auto& row = rtts.emplace_back();
        for (const auto member : members)
        {
            row.push_back(matrix.rtt[site][member]);
        }
        return row;
    };
    const auto addMembers = [&] {
        for (std::size_t i = 0; i < members.size(); ++i)
        {
            add(members[i])[i] = Duration{0};
        }
    };
    addMembers();
    std::ranges::for_each(layout.apiServers, add);
    if (layout.apiServers.empty())
    {
        addMembers();
    }
    std::set<std::size_t> sites(members.begin(), members.end());
    sites.insert(layout.apiServers.begin(), layout.apiServers.end());
    return ShapeOfRtts(sites.size(), rtts);
}

TopologyShape
ShapeOf(const Scenario& scenario)
{
    const RoundTrips trips(scenario);
    const auto& topology = scenario.topology;
    std::vector<std::vector<Duration>> rtts;
    std::set<std::string> sites;
    for (const auto& nodes : {topology.members, scenario.ClientNodes()})
    {
        for (const auto& node : nodes)
        {
            sites.insert(topology.SiteOf(node).empty() ? node : topology.SiteOf(node));
            auto& row = rtts.emplace_back();
            for (const auto& member : topology.members)
            {
                row.push_back(trips.Between(node, member));
            }
        }
    }
    return ShapeOfRtts(sites.size(), rtts);
}

} // namespace etcdlab::study
