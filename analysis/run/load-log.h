// SPDX-License-Identifier: GPL-2.0-only
// Keeps the outline of every request since the warm-up began, whether it is measured or not.
#pragma once

#include "analysis/results/backlog.h"
#include "analysis/run/timeline-observer.h"

#include <map>
#include <unordered_map>
#include <vector>

namespace etcdlab
{

/// With Kubernetes, the load is that of the API's probe. Make it before the world runs.
class LoadLog
{
  public:
    /// Both must outlive it.
    LoadLog(World& world, const TimelineObserver& timelines);
    LoadLog(const LoadLog&) = delete;
    LoadLog& operator=(const LoadLog&) = delete;

    /// Take the probes that have ended since the last call.
    void Update();

    /// At the end of the run: Update, and forget the requests that may still meet their deadline.
    void Finish();

    /// By their starts.
    const std::vector<SentRequest>& Requests() const
    {
        return m_requests;
    }

    std::span<const SentRequest> SentIn(Window time) const;

    /// Of every request that was sent before this time, it is known whether it is bad.
    Duration KnownUntil() const;

    /// Whether a request that was sent in this time is bad.
    bool HasBadRequest(Window time) const;

    /// Of the requests and the watch events.
    Trend TrendIn(Window stretch) const;

    /// Log no further requests.
    void Close()
    {
        m_isOpen = false;
    }

  private:
    void TakeEnd(const RequestRecord& record);
    bool IsCutOff(const std::string& apiServer, Duration time) const;

    const World& m_world;
    const TimelineObserver& m_timelines;
    Duration m_deadline;
    std::vector<SentRequest> m_requests;
    std::unordered_map<const void*, std::size_t> m_waiting; //!< Their places, by call.
    bool m_isOpen = true;
    std::map<std::size_t, std::size_t> m_taken; //!< How much of each API server's log it has seen.
};

} // namespace etcdlab
