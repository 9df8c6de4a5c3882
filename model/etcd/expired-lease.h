// SPDX-License-Identifier: GPL-2.0-only
// The record of an etcd lease that expired.
#pragma once

#include "model/base/units.h"

#include <cstdint>
#include <string>

namespace etcdlab
{

struct ExpiredLease
{
    Duration time{0};       //!< When the leader had revoked it.
    std::uint64_t keys = 0; //!< That were deleted with it.
    std::string firstKey = {};

    bool operator==(const ExpiredLease&) const = default;
};

} // namespace etcdlab
