// SPDX-License-Identifier: GPL-2.0-only
// Changes of a cluster's members, as an operator asks for them. No ns-3.
#pragma once

#include "model/base/units.h"

#include <string>

namespace etcdlab
{

enum class MemberOperation
{
    ADD,         //!< MemberAdd: a voter
    ADD_LEARNER, //!< MemberAdd with is_learner
    PROMOTE,     //!< MemberPromote: a learner that has caught up becomes a voter
    REMOVE       //!< MemberRemove
};

/// A member's name decides its id and address (see MemberId). So a removed name cannot be added
/// again. In etcd it can: its ids also depend on the time.
struct MemberRequest
{
    MemberOperation operation = MemberOperation::ADD;
    std::string name;
    Duration startAfter{0}; //!< From the addition of a member to the start of its process.
};

} // namespace etcdlab
