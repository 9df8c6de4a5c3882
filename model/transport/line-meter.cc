// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/line-meter.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

void
LineMeter::Send(const Transmission& transmission, Duration now)
{
    Settle(now);
    m_unfinished.push_back(transmission);
}

void
LineMeter::Drop(TrafficClass traffic, std::uint32_t packets, Duration now)
{
    CountsAt(now)[static_cast<std::size_t>(traffic)].dropped += packets;
}

void
LineMeter::Restart(Duration now)
{
    Settle(now);
    m_history = {.begin = now, .interval = SHORTEST_INTERVAL};
}

LineHistory
LineMeter::HistoryUntil(Duration now) const
{
    auto meter = *this;
    meter.Settle(now);
    if (!meter.m_history.counts.empty())
    {
        meter.CountsAt(std::max(now - Duration(1), m_history.begin));
    }
    meter.m_history.end = now;
    return std::move(meter.m_history);
}

void
LineMeter::Settle(Duration now)
{
    while (!m_unfinished.empty() && m_unfinished.front().start < now)
    {
        auto& next = m_unfinished.front();
        auto& count = CountsAt(next.start)[static_cast<std::size_t>(next.traffic)];
        const auto left = m_history.interval - (next.start - m_history.begin) % m_history.interval;
        const auto until = std::min({next.end, now, next.start + left});
        const auto busy = until - next.start;
        if (until == next.end)
        {
            const double waited = Milliseconds(next.waited) * next.packets;
            count.Add({busy, next.bytes, next.packets, 0, waited, next.waited});
            m_unfinished.pop_front();
            continue;
        }
        const double bytes = next.bytes * ToSeconds(busy) / ToSeconds(next.end - next.start);
        count.Add({busy, bytes});
        next.bytes -= bytes;
        next.start = until;
    }
}

inline LineHistory::Counts&
LineMeter::CountsAt(Duration time)
{
    const auto index = static_cast<std::size_t>((time - m_history.begin) / m_history.interval);
    return index < m_history.counts.size() ? m_history.counts[index] : ExtendTo(time);
}

LineHistory::Counts&
LineMeter::ExtendTo(Duration time)
{
    auto& counts = m_history.counts;
    const auto index = [&] {
        return static_cast<std::size_t>((time - m_history.begin) / m_history.interval);
    };
    while (index() >= MOST_INTERVALS)
    {
        const auto finer = std::exchange(counts, {});
        counts.resize((finer.size() + 1) / 2);
        for (std::size_t i = 0; i < finer.size(); ++i)
        {
            for (std::size_t traffic = 0; traffic < finer[i].size(); ++traffic)
            {
                counts[i / 2][traffic].Add(finer[i][traffic]);
            }
        }
        m_history.interval *= 2;
    }
    counts.resize(std::max(counts.size(), index() + 1));
    return counts[index()];
}

} // namespace etcdlab
