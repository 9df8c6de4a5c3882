// SPDX-License-Identifier: GPL-2.0-only
#include "model/transport/line-meter.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

void
LineMeter::Send(const Transmission& transmission, Duration now)
{
    if (m_unfinished.size() == 1 && CountIfOver(m_unfinished.front(), now)) // as on an idle line
    {
        m_unfinished.front() = transmission;
        return;
    }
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

/// @return false if a part of it lies in the future, or in the next interval
inline bool
LineMeter::CountIfOver(const Transmission& sent, Duration now)
{
    if (sent.start >= now || sent.end > std::min(now, EndOfIntervalAt(sent.start)))
    {
        return false;
    }
    const double waited = Milliseconds(sent.waited) * sent.packets;
    CountsAt(sent.start)[static_cast<std::size_t>(sent.traffic)].Add(
        {sent.end - sent.start, sent.bytes, sent.packets, 0, waited, sent.waited});
    return true;
}

void
LineMeter::Settle(Duration now)
{
    while (!m_unfinished.empty() && m_unfinished.front().start < now)
    {
        auto& next = m_unfinished.front();
        auto& count = CountsAt(next.start)[static_cast<std::size_t>(next.traffic)];
        if (CountIfOver(next, now))
        {
            m_unfinished.pop_front();
            continue;
        }
        const auto until = std::min(now, EndOfIntervalAt(next.start));
        const auto busy = until - next.start;
        const double bytes = next.bytes * ToSeconds(busy) / ToSeconds(next.end - next.start);
        count.Add({busy, bytes});
        next.bytes -= bytes;
        next.start = until;
    }
}

inline Duration
LineMeter::EndOfIntervalAt(Duration time) const
{
    return time + m_history.interval - (time - m_history.begin) % m_history.interval;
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
