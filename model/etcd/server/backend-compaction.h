// SPDX-License-Identifier: GPL-2.0-only
// The backend's part of a compaction (etcd 3.4.23 mvcc/kvstore_compaction.go: scheduleCompaction).
#pragma once

#include "model/etcd/server-result.h"
#include "model/etcd/server/backend-writer.h"

#include <ns3/event-id.h>

#include <cstdint>
#include <functional>
#include <vector>

namespace etcdlab
{

/**
 * Scans the versions up to a compaction's revision: 1000 at a time, then a commit and 10 ms of
 * pause. A physical compaction is answered when the last batch is committed, any other one at once.
 */
class BackendCompaction
{
  public:
    using Finish = std::function<void(std::uint64_t id, const ServerResult& result)>;

    /// @param backend must outlive this object
    BackendCompaction(BackendWriter& backend, Finish finish);
    ~BackendCompaction();
    BackendCompaction(const BackendCompaction&) = delete;
    BackendCompaction& operator=(const BackendCompaction&) = delete;

    /// The store has been compacted: so many versions are left to scan (KvStore::Compact).
    void Add(std::uint64_t versions);
    /// Forget what was added. Used after a restart: that work was done before it.
    void Forget();

    /// The compaction has been applied to the store.
    void Begin(std::uint64_t id, bool physical, const ServerResult& result);

    void OnUnlocked();
    void Stop();

    /// Versions scanned so far.
    std::uint64_t Done() const
    {
        return m_done;
    }

  private:
    void Batch();
    void End();

    struct Physical
    {
        std::uint64_t id;
        ServerResult result;
    };

    BackendWriter& m_backend;
    Finish m_finish;
    std::uint64_t m_versions = 0; //!< left to scan
    std::uint64_t m_done = 0;
    bool m_batchDue = false;          //!< the next batch waits for the lock
    std::vector<Physical> m_physical; //!< answered after the last batch
    ns3::EventId m_nextBatch;
};

} // namespace etcdlab
