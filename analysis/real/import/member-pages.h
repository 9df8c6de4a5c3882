// SPDX-License-Identifier: GPL-2.0-only
// Members from files with their /metrics.
#pragma once

#include "analysis/real/import/imported-cluster.h"

#include <string>
#include <vector>

namespace etcdlab
{

/// A name that scenarios take, out of any text.
std::string NodeName(std::string text);

/**
 * Read one or two pages of each member. Of two pages the difference counts.
 *
 * A member is called as its file; if files of several members are called the same, as the folder in
 * which they stand.
 *
 * @param seconds between two pages, or since the start; 0: the pages tell
 * @throws InputError if a file is no page, a member has more than two, or the pages do not tell how
 *         much time they cover
 */
std::vector<ClusterEvidence::Member> ReadMemberPages(const std::vector<std::string>& files,
                                                     double seconds);

} // namespace etcdlab
