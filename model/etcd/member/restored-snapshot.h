// SPDX-License-Identifier: GPL-2.0-only
// What etcdutl snapshot restore makes of a saved snapshot.
#pragma once

#include "model/etcd/peers/peer-streams.h"
#include "model/etcd/store/kv-store.h"
#include "model/raft/types.h"

#include <cstdint>
#include <vector>

namespace etcdlab
{

/**
 * The data of each member of a new cluster: the saved keys and leases, and the new members as if they had been there
 * from the start (etcdutl/snapshot/v3_snapshot.go: saveWALAndSnap).
 *
 * @param saved made by EtcdMember::SaveSnapshot
 * @param raise --bump-revision, with --mark-compacted: add this to the revision, and forget all
 *        older ones (modifyLatestRevision)
 */
raft::SnapshotPtr RestoredSnapshot(const raft::Snapshot& saved,
                                   const std::vector<Peer>& cluster,
                                   std::uint64_t raise);

/// The store in a snapshot that has one.
const KvStore& StoreIn(const raft::Snapshot& snapshot);

} // namespace etcdlab
