// SPDX-License-Identifier: GPL-2.0-only
// The one test of whether a stretch of a run is steady, still changing or overloaded.
//
// Requests that wait for the same things form a queue: those of one API server, to one member, that read
// or that write. So do the watch events of an API server. A queue's backlog shows in the latency of what
// leaves it. So the stretch is cut into thirds, and a queue moves if the median latency of the last third
// is outside the quartiles of the first. One that rises may still level off, because larger batches let a
// member catch up. It is overloaded once it rises steeply without slowing down, or nears etcd's request
// timeout. Timeouts and refusals cap a backlog, so a load that keeps being shed is overloaded too.
#pragma once

#include "analysis/results/outcomes.h"

#include <cstdint>
#include <functional>
#include <span>

namespace etcdlab
{

struct Scenario;

/// The little that a run keeps of every request of its load, whether it is measured or not.
struct SentRequest
{
    Window time;              //!< Its end is Duration::max() while it waits.
    std::size_t queue = 0;    //!< Equal for those that wait for the same things.
    std::uint32_t sender = 0; //!< The number of the API server to which it was offered.
    bool isWrite = false;
    bool succeeded = false;
    bool isShed = false;    //!< It timed out, or etcd refused it as one of too many.
    bool metOutage = false; //!< Whether a fault kept its API server from a leader.

    bool IsBad(Duration deadline) const
    {
        return !succeeded || time.Length() > deadline;
    }
};

/// Of a request that has ended.
SentRequest OutlineOf(const RequestRecord& record, std::uint32_t sender);

/// If queues differ, the last of their trends counts.
enum class Trend
{
    STEADY,
    CHANGING, //!< A backlog drains or creeps up, or the stretch is too short to tell.
    RISING,   //!< It counts as an overload if the run cannot go on.
    OVERLOADED,
};

/// @param requests those of an open loop since it began, by their starts
Trend TrendOfBacklog(const Scenario& scenario,
                     std::span<const SentRequest> requests,
                     Window stretch);

/// A shorter stretch shows nothing of a backlog. It covers several bursts and commits of the backend.
Duration ShortestStretch(const Scenario& scenario);

Window SecondHalf(Window time);

/// Whether a value differs by at most a share between the halves of a stretch.
bool HalvesAreAlike(Window stretch, double within, const std::function<double(Window)>& valueIn);

/// Of the requests that ended in this time, or 0 if there are none.
double MeanLatencyMs(std::span<const SentRequest> requests, Window time);

} // namespace etcdlab
