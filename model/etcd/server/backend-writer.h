// SPDX-License-Identifier: GPL-2.0-only
// When a member's backend commits, and what waits meanwhile (etcd 3.4.23 mvcc/backend/backend.go).
#pragma once

#include "model/simulator/timer.h"
#include "model/storage/backend.h"
#include "model/storage/disk.h"

#include <functional>
#include <optional>

namespace etcdlab
{

/**
 * Commits every batch_interval, or sooner if the batch is full: writes the pages and syncs, then
 * the meta page and syncs. If the WAL is on the same disk, their syncs wait for each other.
 *
 * A commit holds the lock from begin to end: meanwhile nothing is applied and no read begins.
 */
class BackendWriter
{
  public:
    /// @param disk,config must outlive the writer
    /// @param appliedIndex the server's, which must outlive it too
    /// @param unlocked called at the end of each commit that took time; its argument says how long
    BackendWriter(const BackendConfig& config,
                  bool indexWithEachEntry,
                  Disk& disk,
                  const std::uint64_t& appliedIndex,
                  std::function<void(Duration)> unlocked);
    ~BackendWriter();

    BackendWriter(const BackendWriter&) = delete;
    BackendWriter& operator=(const BackendWriter&) = delete;

    /// @param work gives a core the pages of a commit, and returns when it is done.
    void SetWork(std::function<Duration(std::uint64_t bytes)> work)
    {
        m_work = std::move(work);
    }

    /// The process starts. @param phase until the timer first fires; differs between members
    void Start(Duration phase);

    /// The process ends.
    void Stop();

    /// An entry has been applied (Backend::Applied); may begin a commit.
    void Applied(std::uint64_t changes, std::uint64_t bytes);

    /// Commit now if anything is pending (backend.go: ForceCommit). Not allowed while locked.
    void Commit();

    /// Rewrite the file (backend.go: defrag): holds the lock for so long, after a commit under way.
    void Defragment(Duration takes);

    /// The disk is stuck, or has recovered (Disk::SetStuck).
    void OnDiskStuck();
    void OnDiskRecovered();

    /// The index of the last entry that a finished commit has (etcdserver/cindex); 0 before the first.
    std::uint64_t ConsistentIndex() const
    {
        return m_consistentIndex;
    }

    bool IsLocked() const
    {
        return m_locked;
    }

    bool IsDefragmenting() const
    {
        return m_rewrite || (m_locked && m_next == &BackendWriter::Unlock);
    }

    const Backend& GetBackend() const
    {
        return m_backend;
    }

  private:
    void AwaitCommit();
    void AfterWrite(Duration time, void (BackendWriter::*next)());
    void WritePages();
    void WriteMeta();
    void End();
    void Rewrite();
    void Unlock();

    const BackendConfig& m_config;
    Backend m_backend;
    Disk& m_disk;
    const std::uint64_t& m_appliedIndex;
    std::uint64_t m_consistentIndex = 0;
    std::function<void(Duration)> m_unlocked;
    std::function<Duration(std::uint64_t)> m_work; //!< may be unset
    std::uint64_t m_bytes = 0;                     //!< of the present commit
    Duration m_due{0}; //!< when the timer fires; in the past if nothing was pending then
    Duration m_begin{0};
    bool m_locked = false;
    std::optional<Duration> m_rewrite;              //!< a defragmentation that waits for a commit
    Timer m_timer{[this] { Commit(); }};            //!< runs only while something is pending
    Timer m_writing{[this] { (this->*m_next)(); }}; //!< the end of the present write
    void (BackendWriter::*m_next)() = nullptr;      //!< what follows the present write
    std::optional<Duration> m_remaining; //!< time left of the write, while the disk is stuck
};

} // namespace etcdlab
