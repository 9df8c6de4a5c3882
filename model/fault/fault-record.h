// SPDX-License-Identifier: GPL-2.0-only
// A record of each fault in a run.
#pragma once

#include "model/base/units.h"

#include <optional>
#include <string>
#include <vector>

namespace etcdlab
{

/// One fault that has struck, in simulated time.
struct FaultRecord
{
    std::string type;
    std::string target; //!< for people, "leader" resolved; empty: there was nothing to strike
    Duration start{0};
    std::optional<Duration> end; //!< when it healed or was answered; unset if neither
    /// The answer to a change of members, "ok" or an error. Empty if there was none.
    std::string result = {};
    /// The nodes or processes that it acted on; of a partition, the group with the fewest members.
    std::vector<std::string> targets = {};
    bool operator==(const FaultRecord&) const = default;
};

using FaultLog = std::vector<FaultRecord>; //!< by start

} // namespace etcdlab
