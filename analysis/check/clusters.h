// SPDX-License-Identifier: GPL-2.0-only
// Judges runs in which an operator has begun another cluster.
#pragma once

#include "analysis/check/judgement.h"

#include <cstddef>
#include <vector>

namespace etcdlab::check
{

/// What is known of one cluster of a run.
struct ClusterLog
{
    /// What its members answered, and requests without an answer that may have reached them.
    History history;
    std::vector<MemberStore> stores; //!< also those of members that have left it, which don't vote
    std::vector<WatchLog> watches;

    // Only of clusters that began with another one's data.
    std::size_t parent = 0; //!< whose data
    MemberStore data;       //!< these data
    Revision kept = 0;      //!< they have all of the parent's changes up to here
    Revision revision = 0;  //!< at which the cluster began; above `kept` if it was raised

    QuorumRule quorum = {};
};

/**
 * Judge each cluster by itself, as Judge does. From one cluster to the next only this is promised:
 * the data with which the next begins have all acknowledged writes up to their revision. Later ones
 * are counted as lost, and are no violation.
 *
 * @param clusters in the order in which they began; the last one is there in the end
 */
Judgement JudgeClusters(const std::vector<ClusterLog>& clusters, bool everyWriteRecorded = true);

} // namespace etcdlab::check
