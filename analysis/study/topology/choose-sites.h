// SPDX-License-Identifier: GPL-2.0-only
// Chooses sites for members by round trips alone, out of millions of choices.
#pragma once

#include "analysis/study/topology/placements.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace etcdlab::study
{

/**
 * The best choices: those that the loss of the fewest sites stops, then those with the fastest
 * writes. A write's time is the closed form's without disks and processors, as the mean over all
 * members as leaders:
 *
 *     d(c,m) + d(m,L) + Q(L)    API server c, the member m that it asks, leader L
 *
 * d is a round trip, and Q(L) that to the last follower which makes a quorum. An API server beside
 * each member asks that one, others ask all in turn.
 *
 * The search leaves out a group of choices when the sites that they share already cost more than the
 * worst of the best. So the result is the same as if all were calculated.
 *
 * @return at most question.most, in ascending order; none if too few sites have times between them
 */
std::vector<ChosenSites> ChooseSites(const RttMatrix& matrix, const PlacementQuestion& question);

/// How many members one site may have.
std::size_t MostAtOneSite(std::size_t sites, const PlacementQuestion& question);

/// How many choices there are, with those whose sites have no time between them.
std::uint64_t CountChoices(std::size_t sites, const PlacementQuestion& question);

} // namespace etcdlab::study
