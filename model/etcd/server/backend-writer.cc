// SPDX-License-Identifier: GPL-2.0-only
#include "model/etcd/server/backend-writer.h"

#include "model/simulator/clock.h"

#include <utility>

namespace etcdlab
{

BackendWriter::BackendWriter(const BackendConfig& config,
                             bool indexWithEachEntry,
                             Disk& disk,
                             const std::uint64_t& appliedIndex,
                             std::function<void(Duration)> unlocked)
    : m_config(config),
      m_backend(config, indexWithEachEntry),
      m_disk(disk),
      m_appliedIndex(appliedIndex),
      m_unlocked(std::move(unlocked))
{
}

BackendWriter::~BackendWriter()
{
    Stop();
}

void
BackendWriter::Start(Duration phase)
{
    m_due = Now() + phase;
}

void
BackendWriter::Stop()
{
    m_timer.Cancel();
    m_writing.Cancel();
}

void
BackendWriter::Applied(std::uint64_t changes, std::uint64_t bytes)
{
    m_backend.Applied(changes, bytes);
    if (m_backend.LimitReached())
    {
        Commit();
    }
    else if (!m_timer.IsSet())
    {
        AwaitCommit();
    }
}

void
BackendWriter::AwaitCommit()
{
    const auto now = Now();
    if (m_due <= now) // it has fired since, and found nothing
    {
        m_due += ((now - m_due) / m_config.batchInterval + 1) * m_config.batchInterval;
    }
    m_timer.Set(m_due);
}

void
BackendWriter::Commit()
{
    m_timer.Cancel();
    if (!m_backend.HasPending())
    {
        return;
    }
    m_locked = true;
    m_begin = Now();
    m_bytes = m_backend.BeginCommit();
    m_work ? AfterWrite(m_work(m_bytes) - m_begin, &BackendWriter::WritePages) : WritePages();
}

void
BackendWriter::WritePages()
{
    const auto now = Now();
    AfterWrite(m_disk.Write(now, m_bytes, true) - now, &BackendWriter::WriteMeta);
}

void
BackendWriter::AfterWrite(Duration time, void (BackendWriter::*next)())
{
    m_next = next;
    if (m_disk.IsStuck())
    {
        m_remaining = time;
    }
    else if (time <= Duration{0})
    {
        (this->*next)();
    }
    else
    {
        m_writing.Set(Now() + time);
    }
}

void
BackendWriter::OnDiskStuck()
{
    if (m_writing.IsSet())
    {
        m_remaining = m_writing.TimeLeft();
        m_writing.Cancel();
    }
}

void
BackendWriter::OnDiskRecovered()
{
    if (m_remaining)
    {
        AfterWrite(*std::exchange(m_remaining, std::nullopt), m_next);
    }
}

void
BackendWriter::WriteMeta()
{
    const auto now = Now();
    const auto done = m_disk.Write(now, BACKEND_PAGE_BYTES, true);
    AfterWrite(done - now, &BackendWriter::End);
}

void
BackendWriter::End()
{
    m_backend.EndCommit(Now() - m_begin);
    m_consistentIndex = m_appliedIndex;
    m_rewrite ? Rewrite() : Unlock();
}

void
BackendWriter::Defragment(Duration takes)
{
    m_rewrite = takes;
    if (!m_locked)
    {
        m_timer.Cancel();
        m_locked = true;
        m_begin = Now();
        Rewrite();
    }
}

void
BackendWriter::Rewrite()
{
    AfterWrite(*std::exchange(m_rewrite, std::nullopt), &BackendWriter::Unlock);
}

void
BackendWriter::Unlock()
{
    const auto now = Now();
    m_locked = false;
    m_due = now + m_config.batchInterval;
    if (now > m_begin)
    {
        m_unlocked(now - m_begin);
    }
    if (m_backend.HasPending() && !m_locked && !m_timer.IsSet())
    {
        AwaitCommit(); // what a defragmentation found
    }
}

} // namespace etcdlab
