// SPDX-License-Identifier: GPL-2.0-only
// A doubt about a scenario or a result.
#pragma once

#include <string>

namespace etcdlab
{

struct Warning
{
    std::string code;    //!< Stable: "too-short". analysis/results/warnings/warnings.cc lists them.
    std::string message; //!< For people: a clause without a full stop.
    bool operator==(const Warning&) const = default;
};

} // namespace etcdlab
