// SPDX-License-Identifier: GPL-2.0-only
#include "model/storage/member-storage.h"

#include <algorithm>

namespace etcdlab
{

Duration
MemberStorage::SaveSnapshot(Duration now, const raft::SnapshotPtr& snapshot, bool fromLeader)
{
    const auto fileDone = disk.Write(now, SNAP_FILE_BYTES, true);
    wal.AppendSnapshot(snapshot->term, snapshot->index);
    if (fromLeader)
    {
        log.WriteLeadersSnapshot(snapshot);
    }
    else
    {
        log.WriteSnapshot(snapshot);
    }
    return std::max(fileDone, DiskOf(DiskRole::WAL).Write(now, wal.Flush(true), true));
}

} // namespace etcdlab
