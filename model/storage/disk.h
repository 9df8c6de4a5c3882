// SPDX-License-Identifier: GPL-2.0-only
// A member's disk: one request at a time, each costing a sync latency and its bytes.
#pragma once

#include "model/storage/disk-config.h"
#include "model/storage/sync-times.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

namespace etcdlab
{

/**
 * Serves writes in the order they are asked for. It returns the time when each is done, and the
 * caller waits. So it needs neither events nor ns-3.
 */
class Disk
{
  public:
    /// When the last accepted write of a device is done. Disks with the same Queue share a device.
    using Queue = std::shared_ptr<Duration>;

    /// @param random uniform in [0, 1); drawn once per sync, and only if the latency is a range
    /// @param queue the device's, if several members write to it; nullptr: a device of its own
    Disk(DiskConfig config, std::function<double()> random, Queue queue = nullptr);

    /**
     * Write bytes and, if asked to, wait until they are on the medium.
     *
     * @param now the present simulated time
     * @return when the write is done; not before any earlier write
     */
    Duration Write(Duration now, std::uint64_t bytes, bool sync);

    /// From now on, a new write takes `factor` times as long, and a sync `latency` more.
    void SetSlowdown(double factor, Duration latency);

    /**
     * A stuck disk completes nothing. When it recovers, its writes go on from where they stood.
     *
     * While the disk is stuck, Write returns the time as if the disk recovered now. The caller must
     * delay all unfinished writes by the time that the disk is stuck.
     */
    void SetStuck(Duration now, bool stuck);

    bool IsStuck() const
    {
        return m_stuckSince.has_value();
    }

    /// The disk has no room left (ENOSPC), or has room again. The caller must check IsFull: Write
    /// does not.
    void SetFull(bool full)
    {
        m_full = full;
    }

    bool IsFull() const
    {
        return m_full;
    }

    std::uint64_t Syncs() const
    {
        return m_syncs;
    }

    std::uint64_t BytesWritten() const
    {
        return m_bytesWritten;
    }

    /// What those bytes take at its bandwidth, without the syncs.
    double TransferSeconds() const
    {
        const auto rate = static_cast<double>(m_config.bandwidth.bitsPerSecond);
        return rate > 0 ? 8 * static_cast<double>(m_bytesWritten) / rate : 0;
    }

  private:
    Duration SyncLatency();

    DiskConfig m_config;
    std::optional<SyncTimes> m_syncTimes; //!< of the config, if it has them
    std::function<double()> m_random;
    Queue m_freeAt;
    std::uint64_t m_syncs = 0;
    std::uint64_t m_bytesWritten = 0;
    double m_factor = 1;
    Duration m_extraLatency{0};
    std::optional<Duration> m_stuckSince;
    bool m_full = false;
};

} // namespace etcdlab
