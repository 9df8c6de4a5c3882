// SPDX-License-Identifier: GPL-2.0-only
// The values of a timeline, and their means over connections and over time.
#pragma once

#include "analysis/results/timelines.h"

#include <map>
#include <optional>
#include <vector>

namespace etcdlab
{

/// The value of a timeline at one moment.
struct Reach
{
    double share = 1;
    OutageReason reason = OutageReason::NO_QUORUM; //!< It counts only if the share is below 1.
    bool mayRecover = false; //!< Whether the share can still rise without a change of the faults.
    bool isStalled = false;  //!< Whether it can rise without an event that observers hear of.
    /// Set while only some endpoints of a user's balancer work. The share is then that of one write,
    /// which was sent at this time.
    std::optional<Duration> sampledAt = {};
    bool operator==(const Reach&) const = default;

    /// Of connections that have equal weights. @param parts not empty
    static Reach MeanOf(const std::vector<Reach>& parts);
};

/// Each value holds until the next.
using ReachHistory = std::map<Duration, Reach>;

/// Replaces samples by their mean for as long as the balancer keeps returning to endpoints that do not work.
ReachHistory WithSamplesAveraged(ReachHistory history);

} // namespace etcdlab
