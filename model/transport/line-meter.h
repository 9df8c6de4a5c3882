// SPDX-License-Identifier: GPL-2.0-only
// Measures one direction of a line over time.
#pragma once

#include "model/base/ring.h"
#include "model/transport/line-config.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

namespace etcdlab
{

/// Of one class of traffic in some time.
struct LineCount
{
    Duration busy{0};          //!< The time that the line spent sending.
    double bytes = 0;          //!< Of IP packets. One that is sent across two intervals is split.
    std::uint64_t packets = 0; //!< Those whose transmission ended.
    std::uint64_t dropped = 0; //!< By the queue.
    double waitedMs = 0;       //!< In the queue, summed over `packets`.
    Duration longestWait{0};

    void Add(const LineCount& other)
    {
        busy += other.busy;
        bytes += other.bytes;
        packets += other.packets;
        dropped += other.dropped;
        waitedMs += other.waitedMs;
        longestWait = std::max(longestWait, other.longestWait);
    }
};

/// What one direction of a line carried, in consecutive intervals.
struct LineHistory
{
    using Counts = std::array<LineCount, TRAFFIC_CLASS_NAMES.size()>; //!< By TrafficClass.

    Duration begin{0};
    Duration end{0};
    Duration interval{0};            //!< The last one may be shorter.
    std::vector<Counts> counts = {}; //!< Empty if the line carried nothing.
};

class LineMeter
{
  public:
    /// Packets that are sent back to back.
    struct Transmission
    {
        TrafficClass traffic;
        std::uint32_t packets;
        double bytes;
        Duration waited; //!< By each packet.
        Duration start;
        Duration end;
    };

    /// The transmission may lie in the future, but it follows the previous one.
    void Send(const Transmission& transmission, Duration now);
    void Drop(TrafficClass traffic, std::uint32_t packets, Duration now);

    /// Forget everything before now.
    void Restart(Duration now);

    /// From the start, or from the last call of Restart.
    LineHistory HistoryUntil(Duration now) const;

  private:
    /// A long run gets longer intervals, so that it has at most so many.
    static constexpr std::size_t MOST_INTERVALS = 600;
    static constexpr Duration SHORTEST_INTERVAL = std::chrono::milliseconds(100);

    /// Count what has been sent until now.
    void Settle(Duration now);
    bool CountIfOver(const Transmission& sent, Duration now);
    Duration EndOfIntervalAt(Duration time) const;
    LineHistory::Counts& CountsAt(Duration time);
    LineHistory::Counts& ExtendTo(Duration time);

    Ring<Transmission> m_unfinished;
    LineHistory m_history{.interval = SHORTEST_INTERVAL};
};

} // namespace etcdlab
