// SPDX-License-Identifier: GPL-2.0-only
// Checks that no acknowledged write is lost, no refused one is stored, and all members agree.
#pragma once

#include "analysis/check/history.h"
#include "model/raft/quorum-rule.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace etcdlab::check
{

/// A change of a key, as in a member's store.
struct Change
{
    Revision revision = 0;
    std::string key;
    bool deletion = false;
    std::uint64_t value = 0; //!< 0 for a deletion
    bool operator==(const Change&) const = default;
};

/// A member's data at the end of the run; on disk if it is down.
struct MemberStore
{
    std::string member;
    std::vector<Change> changes; //!< ordered by revision
    bool votes = true;           //!< whether it belongs to the cluster in the end and is no learner
    std::int64_t compacted = 0;  //!< revision up to which history has been forgotten
};

/// The store that has got furthest; nullptr if there is none.
const MemberStore* Furthest(const std::vector<MemberStore>& stores);

struct DurabilityOptions
{
    /// Whether clients may repeat a request that got no answer. Then both may take effect, and
    /// writes that are stored twice are only counted. Otherwise they are a violation.
    bool retriesAllowed = true;

    /// Whether the history has every write. Then an unknown write in a store is a violation.
    bool everyWriteRecorded = true;

    /// The stores began with all changes up to this revision. They are not looked at.
    Revision since = 0;

    /// If set, the cluster is given up, and only its changes up to this revision are kept. Later
    /// writes are lost, which is only counted.
    std::optional<Revision> kept = std::nullopt;

    QuorumRule quorum = {};
};

struct DurabilityResult
{
    std::vector<std::string> violations; //!< one sentence each
    std::uint64_t acknowledged = 0;      //!< answered writes that changed something
    std::uint64_t lost = 0;              //!< of them: not in a majority of the voters' stores
    std::uint64_t duplicated = 0;        //!< how often a value was put again on the same key
    std::uint64_t surfaced =
        0; //!< stored values of puts without an answer, if no other put wrote them

    bool IsOk() const
    {
        return violations.empty();
    }
};

/**
 * Compare all members' stores at the end of a run, also removed members', with clients' answers.
 *
 * - Revisions ascend in each store. Of two stores, one begins with the other (Raft's state machine
 *   safety). This counts from the last compaction of any of them on.
 * - A majority of the voting members' stores has each acknowledged write at its revision.
 * - A write that FAILED is in no store: etcd said that it has no effect.
 * - A put is stored once. Its value identifies it. So the value occurs on its key at least as often
 *   as answered puts wrote it, and at most as often as all puts did.
 */
DurabilityResult CheckDurability(const History& history,
                                 const std::vector<MemberStore>& stores,
                                 const DurabilityOptions& options = {});

} // namespace etcdlab::check
