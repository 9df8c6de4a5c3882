// SPDX-License-Identifier: GPL-2.0-only
// How far members are from each other, by their pages.
#pragma once

#include "analysis/real/import/cluster-members.h"

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

struct PeerLinks
{
    std::map<std::string, double> seconds; //!< round trips by "a-b"; empty: nothing was measured
    std::vector<std::string> assumed;      //!< how they were estimated
};

PeerLinks MeasuredPeerLinks(const std::vector<ClusterEvidence::Member>& pages,
                            const ClusterMembers& members);

} // namespace etcdlab
