// SPDX-License-Identifier: GPL-2.0-only
// The CPU time of each thing that a member does.
#pragma once

#include "model/base/cpu-config.h"

namespace etcdlab
{

/// All times are before CpuPace. A wake-up is paid by a stage that was idle, so a batch shares it.
class CpuCosts
{
  public:
    explicit CpuCosts(const CpuConfig& cpu);

    /// Whether sizes, watchers, commits, TLS and slow phases cost anything. With the profile
    /// `ideal`, only the times that a scenario states apply.
    bool IsDetailed() const
    {
        return m_isDetailed;
    }

    /// A client connection wakes up and does the serial part of a request. Any core then handles it.
    Duration ConnectionWakeup(bool isWrite) const;
    Duration Connection(std::uint64_t bytes, bool tls) const;
    Duration Handler(bool isWrite) const;

    /// @param counted the keys in the range, also those beyond its limit
    Duration Range(std::uint64_t returned,
                   std::uint64_t counted,
                   std::uint64_t bytes,
                   bool tls) const;
    Duration WatchEvents(std::uint64_t events, std::uint64_t bytes) const;

    /// A Raft message passes the Raft loop, a writer and a reader. The last two cost the same.
    Duration Ready() const;
    Duration PeerWakeup() const;
    Duration PeerMessage(std::uint64_t entryBytes, bool tls) const;

    /// Like a wake-up, the system calls of a write are shared by its records.
    Duration WalWrite() const;
    Duration WalRecords(std::uint64_t entries, std::uint64_t bytes) const;
    Duration Apply(std::uint64_t bytes) const;
    Duration BackendCommit(std::uint64_t bytes) const;
    /// To read a database, at a start or after a snapshot has arrived.
    Duration Load(std::uint64_t bytes) const;

  private:
    Duration Detail(double nanoseconds, std::uint64_t count = 1) const;
    Duration Transfer(std::uint64_t bytes, bool tls) const;
    Duration BatchedRequest(bool isWrite) const;

    CpuConfig m_cpu;
    bool m_isDetailed;
};

inline Duration
ScaledWork(Duration work, double factor)
{
    return Duration(static_cast<std::int64_t>(static_cast<double>(work.count()) * factor));
}

} // namespace etcdlab
