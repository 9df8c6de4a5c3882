// SPDX-License-Identifier: GPL-2.0-only
// Who is in a cluster, by the pages of some members or all.
#pragma once

#include "analysis/real/import/imported-cluster.h"

#include <map>
#include <string>
#include <vector>

namespace etcdlab
{

struct ClusterMembers
{
    std::map<std::string, std::string> names; //!< by id
    std::vector<std::string> missing;         //!< names of those without a page: their ids
    std::vector<std::string> silent; //!< ids of former or dead members: no one has a connection
    std::string leader;              //!< empty: nobody leads, or no page tells
};

ClusterMembers FindMembers(const std::vector<ClusterEvidence::Member>& pages);

} // namespace etcdlab
