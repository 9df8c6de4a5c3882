// SPDX-License-Identifier: GPL-2.0-only
// What MessageStream does about losses: fast retransmission, timeouts, keepalive, and giving up.
#include "model/simulator/clock.h"
#include "model/transport/message/message-stream.h"

#include <algorithm>
#include <utility>

namespace etcdlab
{

/// Split a burst into runs of segments that arrive and runs that are lost.
void
MessageStream::Lose(const MessageBurstPtr& burst, const MessageLink::Passage& passage)
{
    const auto now = Now();
    const auto count = burst->packets;
    auto next = passage.lost.begin();
    for (std::uint32_t place = 0; place < count;)
    {
        const bool lost = next != passage.lost.end() && *next == place;
        auto last = place;
        while (last < count && (next != passage.lost.end() && *next == last) == lost)
        {
            next += lost ? 1 : 0;
            ++last;
        }
        const auto piece = last == count ? burst : burst->TakeFront(last - place, m_segment);
        lost ? KeepLost(piece) : ScheduleAt(m_path.target, passage.arrival - now, *piece);
        place = last;
    }
}

void
MessageStream::KeepLost(const MessageBurstPtr& burst)
{
    if (m_dead)
    {
        return;
    }
    if (!burst->repetition)
    {
        burst->hop = 0;
        burst->from = nullptr; // The stream owns the burst, which must not own the stream.
        m_unnoticed.emplace(burst->again ? m_next : burst->start, burst);
    }
    ArmTimer();
    if (m_peer != nullptr)
    {
        m_peer->ArmTimer(); // the acknowledgement that the burst carried is lost, too
    }
}

/// Send again what is known to be lost, as the window allows. @param force at least one segment
void
MessageStream::Resend(bool force)
{
    for (auto each = m_lost.begin(); each != m_lost.end();)
    {
        const auto burst = each->second;
        const auto flight = Flight();
        const auto room = m_window.Bytes() > flight ? m_window.Bytes() - flight : 0;
        const auto fitting = burst->end - burst->start <= room ? burst->packets : room / m_segment;
        const auto allowed = std::max<std::uint64_t>(fitting, force || flight == 0 ? 1 : 0);
        if (allowed == 0 || (m_timeouts > 0 && !force)) // One segment follows each timeout.
        {
            m_blocked = true;
            return;
        }
        force = false;
        JoinNext(each);
        burst->from = shared_from_this();
        const auto count =
            static_cast<std::uint32_t>(std::min<std::uint64_t>(burst->packets, allowed));
        const auto piece = count == burst->packets ? burst : burst->TakeFront(count, m_segment);
        m_lostBytes -= piece->end - piece->start;
        each = m_lost.erase(each);
        if (piece != burst)
        {
            burst->from = nullptr;
            each = m_lost.emplace(burst->start, burst).first;
        }
        piece->again = true;
        m_lastSent = Now();
        Forward(*piece);
    }
}

/// TCP sends small lost segments again as one (Linux net/ipv4/tcp_output.c:
/// tcp_retrans_try_collapse).
void
MessageStream::JoinNext(LostBursts::iterator first)
{
    const auto burst = first->second;
    auto next = std::next(first);
    while (next != m_lost.end() && next->first == burst->end &&
           next->second->end - burst->start <= m_segment)
    {
        burst->end = next->second->end;
        burst->fin = next->second->fin;
        burst->chunk.Append(std::move(next->second->chunk));
        next = m_lost.erase(next);
    }
}

/// Take note of the losses that the data before a place show. @return whether there are any
bool
MessageStream::NoticeLosses(std::uint64_t upTo)
{
    const auto shown = std::ranges::subrange(m_unnoticed.begin(), m_unnoticed.lower_bound(upTo));
    if (shown.empty())
    {
        return false;
    }
    for (const auto& [place, burst] : shown)
    {
        m_lost.emplace(burst->start, burst);
        m_lostBytes += burst->end - burst->start;
    }
    m_unnoticed.erase(shown.begin(), shown.end());
    return true;
}

/// Acknowledgements of segments behind a hole have come.
void
MessageStream::HolesReported(std::uint64_t upTo)
{
    if (m_dead)
    {
        return;
    }
    Settle(Now());
    if (!NoticeLosses(upTo))
    {
        return;
    }
    if (m_acknowledged >= m_recoveryEnd)
    {
        m_recoveryEnd = m_next;
        m_fastRecovery = true;
        m_window.Lost();
    }
    Resend(true);
    TrySend();
}

/// Something was lost: start the retransmission timer. If its event comes earlier already, that one
/// starts it anew.
void
MessageStream::ArmTimer()
{
    if (m_dead || m_acknowledged == m_next)
    {
        return;
    }
    const auto now = Now();
    const auto at = std::max(Deadline(), now);
    if (m_timer >= Duration(0) && m_timer <= at)
    {
        return;
    }
    m_timer = at;
    RunAfter(at - now, [self = shared_from_this(), at] {
        if (self->m_timer == at && !self->m_dead)
        {
            self->m_timer = Duration(-1);
            self->TimerExpired();
        }
    });
}

Duration
MessageStream::Deadline() const
{
    return m_timeouts == 0
               ? m_progress + m_timeout.Get()
               : m_context->Wheel().BackoffExpiry(m_progress, m_timeout.Get(), m_timeouts);
}

void
MessageStream::TimerExpired()
{
    const auto now = Now();
    Settle(now);
    if (m_acknowledged == m_next)
    {
        return;
    }
    if (Deadline() <= now)
    {
        TimedOut();
    }
    ArmTimer();
}

void
MessageStream::TimedOut()
{
    if (m_timeouts == m_context->config.dataRetries)
    {
        End(StreamEnd::RESET);
        return;
    }
    if (m_userTimeout > Duration(0) && !std::exchange(m_userTiming, true))
    {
        // The clock starts when the data were sent, which was one timeout ago.
        const auto left = std::max(m_userTimeout - (Deadline() - m_progress), Duration(0));
        RunAfter(left, [self = shared_from_this(), at = m_acknowledged] {
            self->m_userTiming = false;
            if (!self->m_dead)
            {
                self->CheckUserTimeout(at);
            }
        });
    }
    ++m_timeouts;
    m_progress = Now();
    m_window.TimedOut();
    m_recoveryEnd = m_next;
    m_fastRecovery = false;
    NoticeLosses(m_next + 1);
    if (m_lost.empty() || m_lost.begin()->first > m_acknowledged)
    {
        m_blocked = m_blocked || !m_lost.empty(); // its acknowledgement releases what is lost
        Repeat();
    }
    else
    {
        Resend(true);
        TrySend();
    }
}

/// The first segment seems to have arrived, but not its acknowledgement: send it again.
void
MessageStream::Repeat()
{
    const MessageBurstPtr burst = new MessageBurst(shared_from_this(), Chunk());
    burst->start = m_acknowledged;
    burst->end = m_acknowledged;
    burst->repetition = true;
    Forward(*burst);
}

void
MessageStream::CheckUserTimeout(std::uint64_t unacknowledged)
{
    Settle(Now());
    if (!m_dead && m_acknowledged == unacknowledged && m_acknowledged < m_next)
    {
        End(StreamEnd::RESET);
    }
}

void
MessageStream::StartKeepalive()
{
    m_lastHeard = Now();
    m_keepalive = std::make_unique<TcpKeepalive>(
        m_keepaliveIdle,
        m_context->Wheel(),
        TcpKeepalive::Socket{.lastHeard = [this] { return m_lastHeard; },
                             .probe = [this] { Probe(); },
                             .giveUp = [this] { End(StreamEnd::RESET); }});
}

/// The other node acknowledges the probe, or resets the connection if it has forgotten it.
void
MessageStream::Probe()
{
    const auto respond = [self = shared_from_this()] {
        const bool isKnown = self->m_peer != nullptr && !self->m_peer->m_dead;
        SendPacket(self->m_context->wan,
                   *self->m_path.back,
                   {1, isKnown ? TCP_HEADERS : REFUSAL_PACKET, self->m_traffic},
                   [self, isKnown] {
                       self->m_lastHeard = Now();
                       if (!isKnown)
                       {
                           self->WasReset();
                       }
                   });
    };
    SendPacket(m_context->wan, m_path, {1, TCP_HEADERS, m_traffic}, respond);
}

} // namespace etcdlab
