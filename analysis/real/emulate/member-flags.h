// SPDX-License-Identifier: GPL-2.0-only
// A member's settings as etcd's flags.
#pragma once

#include "model/etcd/member-config.h"

#include <string>
#include <vector>

namespace etcdlab::real
{

struct MemberFlags
{
    std::vector<std::string> flags;
    std::vector<std::string> without; //!< changed settings for which its version has no flag
};

/// As the member's version spells them. Names, addresses and directories are not among them.
MemberFlags FlagsOf(const MemberConfig& config);

} // namespace etcdlab::real
