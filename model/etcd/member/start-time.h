// SPDX-License-Identifier: GPL-2.0-only
// How long a restarted etcd needs before it takes part in its cluster again.
#pragma once

#include "model/base/cpu-config.h"
#include "model/etcd/store/kv-store.h"
#include "model/storage/member-storage.h"

namespace etcdlab
{

/// What a start has to read.
struct StartLoad
{
    std::uint64_t entries = 0; //!< in the log, after its last snapshot
    std::uint64_t logBytes = 0;
    std::uint64_t versions = 0; //!< of all keys, in the store
    std::uint64_t storeBytes = 0;
};

StartLoad LoadOf(const DurableLog& log, const KvStore& store);

/// The processor time of a start: the process itself, its log, and the index of its keys.
Duration StartWork(const StartLoad& load);

/**
 * When a process that is started now listens to its peers. etcd first creates the buckets of its
 * backend, with a commit for each, then reads the log and the store.
 *
 * An ideal disk and an ideal processor cost no time.
 */
Duration StartedAt(Duration now,
                   const CpuConfig& cpu,
                   MemberStorage& storage,
                   const KvStore& store);

} // namespace etcdlab
