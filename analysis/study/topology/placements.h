// SPDX-License-Identifier: GPL-2.0-only
// Makes the clusters that can be built at some sites.
#pragma once

#include "analysis/input/rtt/rtt-matrix.h"
#include "model/raft/quorum-rule.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// A different name for each site. Most stay as they are; "Washington, D.C." loses its last point.
std::vector<std::string> SiteNamesInScenarios(std::vector<std::string> sites);

/// The heartbeat interval that etcd's tuning guide asks for: a round trip, in whole milliseconds, and at
/// least the default. The election timeout is ten times as long.
Duration GuideHeartbeat(Duration longestRtt);

/// What has to go on working.
enum class Survives
{
    MEMBER, //!< the cluster, when one member is lost
    SITE    //!< the cluster, when one site is lost
};

/// More members than anybody runs: each write waits for a majority of them.
inline constexpr std::size_t MOST_MEMBERS = 9;

/// The sites of a cluster's members in ascending order: {0, 2, 2} has two members at site 2.
using ChosenSites = std::vector<std::size_t>;

struct PlacementQuestion
{
    std::size_t members = 3; //!< at most MOST_MEMBERS
    /// The API servers' sites. Empty: one beside each member.
    std::vector<std::size_t> apiServers = {};
    Survives survives = Survives::SITE;
    double pricePerGb = 0;   //!< of traffic between sites, US dollars; 0: not known
    std::size_t most = 1000; //!< placements to make
    /// "stacked": each API server runs on a member's node, and uses that member. "external": they
    /// have nodes of their own, and use all members. Empty: what such a cluster does, see MakePlacements
    std::string topology = {};
    std::optional<std::size_t> with = {}; //!< a site that must have a member
    /// Of the `most`, make only so many: those that survive most losses of sites, then those with
    /// the fastest writes by round trips alone, with majorities. 0: all
    std::size_t best = 0;
    QuorumRule quorum = {};
    ChosenSites only = {}; //!< The one placement to make. Empty: they are searched for.
};

/// "fra, ams x2"
std::string NameOfSites(const RttMatrix& matrix, const ChosenSites& chosen);

/// A cluster with its members at some of the sites.
struct Placement
{
    std::string name;     //!< "fra, ams x2"
    std::string scenario; //!< JSON, without a leader; see SiteNamesInScenarios
};

/**
 * Make the best clusters that can be built, by the round trips between their sites (see ChooseSites).
 * Up to question.most of them, these are all.
 *
 * To survive the loss of a site, no site may have so many members that the others are no quorum. If
 * there are too few sites for that, members are spread as evenly as possible.
 *
 * If every API server has a member at its site, and most members stand at such sites, then API servers
 * run on members' nodes, as kubeadm, k3s and rke2 set them up. Otherwise etcd is external.
 *
 * Timers follow etcd's tuning guide: the heartbeat interval is the longest round trip between
 * members, and the election timeout is ten times that. Neither is below its default.
 *
 * @throws std::invalid_argument if too few sites have times between them, or members for the API servers
 */
std::vector<Placement> MakePlacements(const RttMatrix& matrix, const PlacementQuestion& question);

/// The scenario of one placement, as MakePlacements writes it.
/// @param matrix with SiteNamesInScenarios
/// @param apiServers the sites of API servers with nodes of their own; empty: they are stacked
std::string PlacedScenario(const RttMatrix& matrix,
                           const ChosenSites& members,
                           const ChosenSites& apiServers);

/// How many placements there are to choose from, whatever question.most and question.best say.
std::uint64_t CountPlacements(const RttMatrix& matrix, const PlacementQuestion& question);

} // namespace etcdlab::study
