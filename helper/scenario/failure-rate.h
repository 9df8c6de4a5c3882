// SPDX-License-Identifier: GPL-2.0-only
// How often something fails, and for how long.
#pragma once

#include "model/base/knob.h"
#include "model/base/units.h"

#include <optional>

namespace etcdlab
{

/// There are no defaults, because etcdlab cannot know them.
struct FailureRate
{
    std::optional<double> perYear;
    std::optional<Duration> repair;
    bool operator==(const FailureRate&) const = default;
};

template <class Visitor>
void
Describe(Visitor& v, FailureRate& c)
{
    v.Field("per_year",
            c.perYear,
            {.help = "Failures per year of each member, node, link, site or region. It is required",
             .max = 1e4});
    v.Field("repair",
            c.repair,
            {.help = "Mean time until it works again. It is required",
             .min = 1e9,
             .max = 365 * 86400e9});
}

} // namespace etcdlab
