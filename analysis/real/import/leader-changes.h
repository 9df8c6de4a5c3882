// SPDX-License-Identifier: GPL-2.0-only
// How often a cluster's leader changed, by its members' etcd_server_leader_changes_seen_total.
//
// The counters can disagree, because one restarts with its process, and also rises when its member loses
// the leader and finds the same one again. The result is the lowest count among the members that started
// first, without the first leader of each process. Without start times, it is the count that a majority
// reaches. A member that counts far more has a problem of its own.
#pragma once

#include "analysis/real/import/evidence.h"

namespace etcdlab::real
{

struct CountedLeaderChanges
{
    /// The changes that a member counted in addition to those of the cluster.
    struct Surplus
    {
        std::string member; //!< See LabelOf.
        double changes = 0;
        bool isOwnProblem = false; //!< Whether there are so many that it keeps losing the leader.
    };

    std::optional<double> ofCluster = {}; //!< Unset if no member has the counter.
    double seconds = 0;                   //!< That the counters cover; 0: unknown.
    std::vector<Surplus> surpluses = {};
    /// The member whose counter alone covers the period, if no other one confirms its count.
    std::string unconfirmed = {};

    /// Whether any member has a problem of its own.
    bool HasOwnProblem() const;
};

CountedLeaderChanges CountLeaderChanges(const std::vector<ClusterEvidence::Member>& members);

} // namespace etcdlab::real
