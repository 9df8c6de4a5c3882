// SPDX-License-Identifier: GPL-2.0-only
// Checks that clients saw one store that handles one request after the other.
//
// Revisions must be consistent with the order of the requests in time. A write that timed out may or may
// not have taken effect, so each key with such a write is searched as Porcupine does it (key-search.h).
#pragma once

#include "analysis/check/key-search.h"

#include <cstdint>
#include <string>
#include <vector>

namespace etcdlab::check
{

struct LinearizabilityOptions
{
    SearchOptions search; //!< for each key

    /// Whether to search keys that the order of revisions has already decided.
    bool searchEveryKey = false;
};

struct LinearizabilityResult
{
    Verdict verdict = Verdict::OK;
    Violation violation;              //!< VIOLATION: the first one, with the shortest history
    std::vector<std::string> unknown; //!< UNKNOWN: the keys for which the search gave up
    std::uint64_t steps = 0;
    std::size_t searchedKeys = 0; //!< the order of revisions decided the others
};

/**
 * Check linearizability in two steps. First the order of revisions is checked over all keys
 * (revision-order.h). Then each key with unanswered writes is searched (key-search.h). This is
 * enough because a store is linearizable if each of its keys is (Herlihy and Wing, 1990). A read of
 * a range counts as a read of each key; the first step checks that these fit together.
 *
 * Without SearchOptions::revisions, the first step is left out and every key is searched.
 *
 * @throws std::invalid_argument as CheckWellFormed
 */
LinearizabilityResult CheckLinearizability(const History& history,
                                           const LinearizabilityOptions& options = {});

/// The text for a run's report: "ok", a violation with its table, or the undecided keys.
std::string Describe(const LinearizabilityResult& result);

} // namespace etcdlab::check
