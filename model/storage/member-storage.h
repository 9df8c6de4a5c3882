// SPDX-License-Identifier: GPL-2.0-only
// What outlives a member's process: its disks and what is on them.
#pragma once

#include "model/storage/disk.h"
#include "model/storage/durable-log.h"
#include "model/storage/wal.h"

#include <optional>
#include <utility>

namespace etcdlab
{

/// Bytes of a .snap file. It holds the members in the form of the old v2 store, as a MsgSnap does.
/// Not measured: an estimate for a cluster of three.
inline constexpr std::uint64_t SNAP_FILE_BYTES = 8192;

struct MemberStorage
{
    explicit MemberStorage(Disk memberDisk)
        : disk(std::move(memberDisk))
    {
    }

    Disk& DiskOf(DiskRole role)
    {
        return role == DiskRole::WAL && walDisk ? *walDisk : disk;
    }

    /**
     * Write a snapshot's file, then its record in the log, each with a sync (etcd 3.4.23
     * etcdserver/storage.go: SaveSnap). The second sync also covers all earlier records of the log.
     * The caller must call log.Sync at the time returned.
     *
     * @param fromLeader the snapshot replaces the log, see DurableLog
     * @return when both are on the disk
     */
    Duration SaveSnapshot(Duration now, const raft::SnapshotPtr& snapshot, bool fromLeader);

    Disk disk;
    std::optional<Disk> walDisk;     //!< Unset if the WAL is on `disk`.
    raft::Index consistentIndex = 0; //!< The backend's, when the process last ended.
    Wal wal;                         //!< byte counts
    std::uint64_t walSyncs = 0;      //!< without the backend's syncs, which the disk counts too
    DurableLog log;                  //!< contents
};

} // namespace etcdlab
