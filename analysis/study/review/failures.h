// SPDX-License-Identifier: GPL-2.0-only
// The failures that a layout can have, and which combinations of them leave it a quorum and an API.
#pragma once

#include "helper/scenario/scenario.h"

#include <array>
#include <bitset>
#include <set>
#include <string>
#include <vector>

namespace etcdlab::study
{

/// A row of the failure matrix.
struct FailureKind
{
    enum Id
    {
        MEMBER_CRASH,
        MEMBER_HANG,
        NODE_LOSS,
        LINK_CUT,
        SITE_CUT,
        SITE_LOSS,
        REGION_LOSS,
        SINGLES, //!< Their number. The double failures follow.
    };

    std::string name;
    std::string label;
    std::vector<Id> parts;
};

const std::vector<FailureKind>& FailureKinds();

/// The names of the first so many.
std::vector<std::string> FailureNames(std::size_t count = FailureKinds().size());

struct Failure
{
    FailureKind::Id kind;
    std::string fault;  //!< As for --fault, without the time: "site-loss:ams".
    std::string clause; //!< "site ams is lost"
    std::vector<std::string>
        nodes; //!< Those that fail or are cut off, or those at both ends of a link.
    std::set<NodePair> links = {}; //!< Those that go down.
    bool concernsQuorum = false;   //!< Whether it can affect members or the paths between them.
    std::vector<std::string> furtherFaults = {}; //!< Those that begin with `fault`.
};

/// Indices in LayoutFailures::All.
using FailureSet = std::vector<std::size_t>;

/// The nodes in each site that has any. A node that is in no site is a site of its own.
std::map<std::string, std::vector<std::string>> OccupiedSites(const Scenario& scenario);

/// Empty if the site is in none.
std::string RegionOf(const Scenario& scenario, const std::string& site);

class LayoutFailures
{
  public:
    /// @throws InputError if the layout has too many
    explicit LayoutFailures(const Scenario& scenario);

    const std::vector<Failure>& All() const
    {
        return m_all;
    }

    /// A pair counts if both parts concern the quorum, and it is not a node with its own site.
    /// If the layout has no such pair, the parts that lose the quorum on their own take its place.
    std::vector<FailureSet> OfKind(const FailureKind& kind) const;

    /// Whether writes go on whichever member led, once routes have converged: some running member has
    /// two-way paths to enough members to be elected, or every member has them to a commit quorum.
    bool KeepsQuorum(const FailureSet& failures) const;

    /// Whether some API server can write during the failures, at least with some member as the leader.
    bool KeepsApi(const FailureSet& failures) const;

  private:
    /// For each member, those that it reaches. A member that runs reaches itself.
    using Reached = std::array<std::bitset<MAX_CLUSTER_SIZE>, MAX_CLUSTER_SIZE>;

    /// How an API server can reach etcd.
    struct Access
    {
        std::string apiServer;
        std::string via; //!< The node of a proxy, or else that of the API server.
        std::vector<std::string> endpoints;
    };

    /// For each Access, the members that it reaches.
    using Served = std::vector<std::bitset<MAX_CLUSTER_SIZE>>;

    class Paths;

    static std::vector<Access> AccessesOf(const Scenario& scenario);
    Reached ReachedDuring(const FailureSet& failures) const;
    Served ServedDuring(const FailureSet& failures) const;
    Reached ReachedByRule(const FailureSet& failures) const;
    std::bitset<MAX_CLUSTER_SIZE> PossibleLeaders(const Reached& reached) const;

    std::vector<std::string> m_members;
    Routes m_routes;
    QuorumRule m_quorum;
    bool m_isMesh = true; //!< All members have direct links, which are never rerouted.
    std::vector<Failure> m_all;
    std::vector<Reached> m_reached; //!< During each failure alone.
    std::vector<Access> m_accesses;
    bool m_isFullMesh;            //!< No path between any two nodes is ever rerouted.
    std::vector<Served> m_served; //!< During each failure alone.
};

} // namespace etcdlab::study
