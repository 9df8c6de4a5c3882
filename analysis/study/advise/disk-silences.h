// SPDX-License-Identifier: GPL-2.0-only
// How a leader's disk silences it, from the times of its syncs.
#pragma once

#include "analysis/study/advise/false-elections.h"
#include "model/storage/disk-config.h"

namespace etcdlab
{

/// How often a disk syncs, a second.
struct SyncRates
{
    double log = 0;
    double others = 0; //!< of the database, and of other members on the same machine
};

/// How long the given share of a disk's syncs take at most. @param share 0 to 1
Duration SyncTimeOf(const DiskConfig& disk, double share);

/**
 * A leader sends nothing while it syncs its log (model/etcd/server/raft-node.h). So each sync of the log is a
 * silence. A write that comes during another sync waits for its end first, and both together are one.
 *
 * Rare syncs need not be waited for: each of them counts as often as the disk has it.
 *
 * @param shortest shorter silences are left out
 */
SilenceWatch SilencesOfDisk(const DiskConfig& disk, const SyncRates& syncs, Duration shortest);

} // namespace etcdlab
