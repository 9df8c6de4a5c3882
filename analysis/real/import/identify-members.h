// SPDX-License-Identifier: GPL-2.0-only
// Works out which members a cluster has, and which input is of which member.
#pragma once

#include "analysis/real/import/evidence.h"
#include "model/base/errors.h"

namespace etcdlab::real
{

/// The inputs have logs of clusters that have no member in common.
class SeveralClusters : public InputError
{
  public:
    using InputError::InputError;
};

/**
 * Afterwards, all members in `members` and `listed` have IDs and names of their own, and `logs` use those
 * names. An ID that no input shows begins with "?". If the inputs do not show the cluster's size, it
 * gets three members. If they show no member at all, it is a planned cluster, and stays empty.
 *
 * @throws SeveralClusters
 * @throws InputError with more members than a scenario can have
 */
void IdentifyMembers(ClusterEvidence& evidence);

/// The name of the member with this ID, or else the ID.
std::string NameOfMember(const ClusterEvidence& evidence, std::uint64_t id);

/// What to call a member whose metrics may not show which one it is.
std::string LabelOf(const ClusterEvidence::Member& member);

} // namespace etcdlab::real
