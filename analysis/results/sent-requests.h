// SPDX-License-Identifier: GPL-2.0-only
// The little that a run keeps of every request of its load, and the trend of their backlog.
//
// Requests that wait for the same things form a queue: those of one API server, to one member, that
// read or that write. A queue's backlog shows in the latency of the requests that leave it. So a stretch
// of time is cut into thirds, and a queue is rising or falling if the median latency of the last third
// is outside the quartiles of the first. A queue that rises is overloaded once its requests miss the
// deadline. Until then it may still level off, because larger batches let a member catch up.
#pragma once

#include "analysis/results/outcomes.h"

#include <cstdint>
#include <span>

namespace etcdlab
{

struct SentRequest
{
    Window time;              //!< Its end is Duration::max() while it waits.
    std::uint32_t sender = 0; //!< The number of the API server to which it was offered.
    std::uint32_t queue = 0;
    bool succeeded = false;
    bool metOutage = false; //!< Whether its API server could not reach a leader when it was sent.

    bool IsBad(Duration deadline) const
    {
        return !succeeded || time.Length() > deadline;
    }
};

enum class Trend
{
    STEADY,
    OVERLOADED, //!< A queue is rising beyond the deadline, or keeps failing without an outage.
    CHANGING,
};

/// Of the requests that ended in a stretch of time. If queues differ, the last of their trends counts.
Trend TrendOfBacklog(std::span<const SentRequest> requests, Window stretch, Duration deadline);

} // namespace etcdlab
