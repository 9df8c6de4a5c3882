// SPDX-License-Identifier: GPL-2.0-only
// Combines the results of all checks of a run.
#pragma once

#include "analysis/check/durability.h"
#include "analysis/check/linearizability.h"
#include "analysis/check/watch-check.h"

#include <string>
#include <vector>

namespace etcdlab::check
{

/// A broken promise.
struct Finding
{
    std::string rule; //!< "raft", "linearizability", "durability" or "watch"
    std::string what; //!< one line; for a history, a table follows
    bool operator==(const Finding&) const = default;
};

/// The results of a run's checks. It has passed only without violations and undecided keys.
struct Judgement
{
    std::vector<Finding> violations;
    std::vector<std::string> undecided; //!< keys for which the search for an order gave up
    DurabilityResult durability;
    std::uint64_t unseen =
        0; //!< changes that watches missed because the store's revision went back
};

/**
 * Compare what clients and watchers saw with the members' stores at the end.
 *
 * @param stores of all voting members, after all faults, when members had time to catch up
 * @param watches all watches of the run. They are compared with the longest store
 */
Judgement Judge(const History& history,
                const std::vector<MemberStore>& stores,
                const std::vector<WatchLog>& watches = {},
                const DurabilityOptions& options = {});

} // namespace etcdlab::check
